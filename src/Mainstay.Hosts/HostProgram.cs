using System.ComponentModel;
using System.Diagnostics;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts;

/// <summary>What a program of the host has answered.</summary>
/// <param name="Code">Its exit code.</param>
/// <param name="Output">Standard output.</param>
/// <param name="Error">Standard error.</param>
public sealed record HostProgram(int Code, string Output, string Error)
{
    /// <summary>The variable that makes a tool print the status for a caller who may not read secrets.</summary>
    public const string HideSecretsVariable = "MAINSTAY_HIDE_SECRETS";

    // The usual program needs a second. The limit leaves room for a host that is badly overloaded.
    private static readonly TimeSpan s_usualLimit = TimeSpan.FromMinutes(10);

    /// <summary>A program beside this one or in the search path; null where there is none.</summary>
    public static string? Find(string name) =>
        $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}:/usr/sbin:/usr/bin:/bin"
        .Split(':', StringSplitOptions.RemoveEmptyEntries).Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);

    /// <summary>How a program is started, with pipes. It works on the running cluster, whatever copy the caller has chosen.</summary>
    public static ProcessStartInfo Prepare(string name, IEnumerable<string> arguments, HostPaths? paths)
    {
        var start = new ProcessStartInfo(Find(name) ?? throw new HostException(Message.Of(
            "program-not-installed", $"'{name:program}' is not installed on this host")), arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var variable in new[] { "CIB_file", "CIB_shadow", "MAINSTAY_API", "NOTIFY_SOCKET" }) start.Environment.Remove(variable);
        foreach (var (variable, value) in paths?.Variables ?? []) start.Environment[variable] = value;
        return start;
    }

    /// <summary>Runs a program to its end. It is killed after ten minutes, unless the caller gives another limit.</summary>
    /// <exception cref="HostException">It did not start or end. An exit code for that could be mistaken for its answer.</exception>
    public static HostProgram Run(
        string name,
        IEnumerable<string> arguments,
        HostPaths? paths = null,
        string input = "",
        Principal? caller = null,
        TimeSpan? limit = null,
        CancellationToken? cancellation = null)
    {
        var timeout = limit ?? s_usualLimit;
        try
        {
            var start = Prepare(name, arguments, paths);
            if (caller?.CibUser is { } user) start.Environment["CIB_user"] = user;
            if (caller is { SeesSecrets: false }) start.Environment[HideSecretsVariable] = "1";
            var exit = new ProcessRunner(start, timeout) { Input = input }.Run(cancellation ?? CancellationToken.None);
            return new HostProgram(exit.ExitCode, exit.Output, exit.Error);
        }
        catch (TimeoutException)
        {
            throw new HostException(Message.Of(
                "program-timed-out",
                $"'{name:program}' was killed because it had not ended after {timeout.TotalSeconds:seconds} s: "
                + $"check the load and the disks of this host"));
        }
        catch (Exception error) when (error is Win32Exception or IOException)
        {
            throw new HostException(Message.Of(
                "program-not-started", $"cannot run '{name:program}': {error.Message:reason}"));
        }
    }

    /// <summary>The output of a program that has to succeed.</summary>
    public static string Require(string name, params string[] arguments) => Require(s_usualLimit, name, arguments);

    /// <summary>The same for a program that needs another time limit.</summary>
    public static string Require(TimeSpan limit, string name, params string[] arguments) =>
        Run(name, arguments, limit: limit).OrFail($"'{name} {string.Join(' ', arguments)}'");

    /// <summary>The output, or a failure in the program's words.</summary>
    public string OrFail(string what) => Code == 0 ? Output : throw new HostException(Message.Of(
        "program-failed", $"{what:what} failed: {(Error + Output).Trim():output}"));
}
