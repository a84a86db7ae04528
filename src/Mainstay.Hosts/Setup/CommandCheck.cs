using System.ComponentModel;

namespace Mainstay.Hosts.Setup;

/// <summary>Runs an administrator's shell command on this host until it succeeds.</summary>
/// <param name="Command">The command.</param>
/// <param name="Address">The service's IP address, which the command gets as <c>MAINSTAY_ADDRESS</c>; null for loopback.</param>
/// <param name="Seconds">How long the check keeps trying.</param>
public sealed record CommandCheck(string Command, string? Address, int Seconds)
{
    /// <summary>Begins a value of <c>--check</c> that is a command.</summary>
    public const string Prefix = "command:";

    private const int NotExecutable = 126;
    private const int NotFound = 127;
    private const int ReasonLengthMax = 200;

    /// <summary>The command in a value of <c>--check</c>, or null if that is none. An absolute path needs no prefix.</summary>
    public static string? Parse(string text)
    {
        if (text.StartsWith('/')) return text;
        return text.StartsWith(Prefix, StringComparison.Ordinal) && text[Prefix.Length..].Trim() is [_, ..] command ? command : null;
    }

    /// <summary>Runs the check. The verdict is unknown if the shell cannot find or run a program.</summary>
    public Task<UrlVerdict> RunAsync(TimeProvider clock) => RepeatedQuestion.AskAsync(RunOnceAsync, Seconds, clock);

    private async Task<UrlVerdict> RunOnceAsync(CancellationToken cancellation)
    {
        // The command can hold a password, which must not appear among the arguments of the shell.
        var start = HostProgram.Prepare("sh", ["-c", "eval \"$MAINSTAY_CHECK\""], paths: null);
        start.WorkingDirectory = "/";
        start.Environment.Clear();
        start.Environment["PATH"] = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
        start.Environment["HOME"] = "/root";
        start.Environment["MAINSTAY_CHECK"] = Command;
        start.Environment["MAINSTAY_ADDRESS"] = Address is [_, ..] ? Address : "127.0.0.1";
        try
        {
            var exit = await new ProcessRunner(start, ProcessRunner.NoLimit).RunAsync(cancellation);
            if (exit.ExitCode == 0) return new UrlVerdict(Problem: null);
            var line = exit.Error.Trim().Split('\n')[^1];
            var words = line.Length == 0 ? "" : $": {line[..Math.Min(line.Length, ReasonLengthMax)]}";
            return new UrlVerdict($"exit code {exit.ExitCode}{words}") { IsUnknown = exit.ExitCode is NotExecutable or NotFound };
        }
        catch (Win32Exception error)
        {
            return new UrlVerdict(error.Message) { IsUnknown = true };
        }
    }
}
