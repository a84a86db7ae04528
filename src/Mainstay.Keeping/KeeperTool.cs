using System.Diagnostics;
using Mainstay.Agents;

namespace Mainstay.Keeping;

/// <summary>Runs programs without this process's environment, which has the password.</summary>
internal static class KeeperTool
{
    private const string SearchPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static readonly TimeSpan s_usualLimit = TimeSpan.FromSeconds(30);

    public static bool Exists(string program) => SearchPath.Split(':').Any(folder => File.Exists(Path.Join(folder, program)));

    public static ProcessStartInfo Prepare(params IReadOnlyList<string> command)
    {
        var start = new ProcessStartInfo(command[0], command.Skip(1))
        {
            WorkingDirectory = "/",
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        start.Environment["PATH"] = SearchPath;
        return start;
    }

    /// <summary>Returns the output of a program that has to succeed. A caller that can cancel it sets no time limit.</summary>
    public static string Run(ProcessStartInfo start, string input = "", TimeSpan? limit = null, CancellationToken? cancellation = null)
    {
        var runner = new ProcessRunner(start, limit ?? (cancellation is null ? s_usualLimit : ProcessRunner.NoLimit)) { Input = input };
        var exit = runner.Run(cancellation ?? CancellationToken.None);
        return exit.ExitCode == 0 ? exit.Output : throw Failure(exit.ExitCode, exit.Error);
    }

    public static KeeperException Failure(int exitCode, string errorOutput)
    {
        var line = KeeperException.Mask(FailureLine.Choose(errorOutput), password: null);
        return new KeeperException(line.Length > 0
            ? Message.Verbatim(line)
            : Message.Of("database-tool-failed", $"a tool has ended with exit code {exitCode:status}"));
    }
}
