using System.Diagnostics;
using System.Globalization;

namespace Mainstay.Cli.Commands.Native.Monitor;

/// <summary>
/// <c>crm_mon --daemonize</c> and <c>--pid-file</c>. The agent <c>ocf:pacemaker:ClusterMon</c> needs the command to
/// return, and the file to name the daemon by then.
/// </summary>
internal static class MonitorDaemon
{
    /// <summary>Set for the process that goes on in the background.</summary>
    private const string BackgroundVariable = "MAINSTAY_CRM_MON_BACKGROUND";

    /// <summary>Does the work here, or with <c>--daemonize</c> starts a process for it and returns.</summary>
    public static int Run(ToolContext context, IReadOnlyList<string> args, GivenOptions options, Func<int> work)
    {
        var pidFile = options["pid-file"];
        if (context.Environment(BackgroundVariable) is null)
        {
            // A daemon has nobody to tell, so what can be wrong is found out before it starts.
            if (pidFile is not null) RefuseSecondDaemon(pidFile);
            if (options["output-to"] is { } page and not "-") CheckWritable(page);
            if (pidFile is not null) CheckWritable(pidFile);
            var isDetached = options.Has("daemonize");
            var pid = isDetached ? StartInBackground(args) : Environment.ProcessId;
            if (pidFile is not null) File.WriteAllText(pidFile, pid.ToString(CultureInfo.InvariantCulture) + "\n");
            if (isDetached) return NativeExit.Ok;
        }

        try
        {
            return work();
        }
        finally
        {
            if (pidFile is not null && PidIn(pidFile) == Environment.ProcessId) File.Delete(pidFile);
        }
    }

    private static void RefuseSecondDaemon(string pidFile)
    {
        // The number in an old file may belong to another program by now.
        if (PidIn(pidFile) is not { } pid || pid == Environment.ProcessId) return;
        if (!TextOf($"/proc/{pid}/cmdline").Contains("\0crm_mon\0", StringComparison.Ordinal)) return;
        throw CommandFailure.Of(
            "native-pid-file-taken",
            $"{pidFile:file} belongs to process {pid:pid}: end that crm_mon, or name another file");
    }

    private static int? PidIn(string pidFile) =>
        int.TryParse(TextOf(pidFile), CultureInfo.InvariantCulture, out var pid) ? pid : null;

    private static string TextOf(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private static void CheckWritable(string path)
    {
        try
        {
            File.Open(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite).Dispose();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Of(
                "file-unwritable",
                $"cannot write {path:file}: {error.Message:reason}",
                exitCode: NativeExit.CannotCreate);
        }
    }

    /// <summary>A .NET process cannot fork, so a shell starts the program anew in a session of its own.</summary>
    private static int StartInBackground(IReadOnlyList<string> args)
    {
        const string Script = "setsid \"$0\" \"$@\" </dev/null >/dev/null 2>&1 & echo $!";
        var program = Environment.ProcessPath ?? "mainstay";
        var start = new ProcessStartInfo("/bin/sh", ["-c", Script, program, "crm_mon", .. args])
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        };
        start.Environment[BackgroundVariable] = "1";
        using var shell = ProcessRunner.StartWithoutLimit(start);
        var answer = shell.StandardOutput.ReadLine();
        shell.WaitForExit();
        return int.TryParse(answer, CultureInfo.InvariantCulture, out var pid)
            ? pid
            : throw CommandFailure.Of(
                "native-background-failed", "/bin/sh could not start a process in the background");
    }
}
