using System.Net.Sockets;
using System.Text;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Systemd;

/// <summary>
/// Answers a <c>systemctl</c> that is aimed at a server's blocked unit. systemd passes no words from a unit to its caller, so the
/// hook writes to the caller's error output. It cancels the caller's job to make the command fail.
/// </summary>
internal sealed class UnitHook(string database, string unit)
{
    private static readonly string[] s_packageManagers = ["rpm", "dnf", "yum", "microdnf", "zypp", "Zypp", "packagekitd"];

    private readonly KeeperFiles _files = new(LocalDatabase.RunRoot, database);

    public static int Run(string action, string database, string unit)
    {
        try
        {
            var hook = new UnitHook(database, unit);
            if (!File.Exists(hook._files.Started) || !new DistributionUnit(unit).IsBlocked) return 0;
            return action == "reload" ? hook.Reload() : hook.Refuse();
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            Console.Error.WriteLine(error.Message);
            return 1;
        }
    }

    /// <summary>Whether a command line of systemctl has a verb that contains one of some words, and names one of some units.</summary>
    public static bool Asks(IReadOnlyList<string> command, string[] verbs, IReadOnlyList<string> units) =>
        command.Count > 0 && Path.GetFileName(command[0]) == "systemctl"
        && command.Any(word => verbs.Any(verb => word.Contains(verb, StringComparison.Ordinal)))
        && command.Skip(1).Any(word => units.Any(name => Matches(word, name) || Matches($"{word}.service", name)));

    private static bool Matches(string pattern, string name) =>
        System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);

    private static bool BelongsToPackage(int pid)
    {
        var variables = ProcessTable.StartEnvironment(pid);
        if (variables.Any(variable => variable.StartsWith("DPKG_MAINTSCRIPT_", StringComparison.Ordinal))) return true;

        // RPM gives its scripts no such variable.
        for (var parent = ProcessTable.Read(pid)?.Parent ?? 0; parent > 1; parent = ProcessTable.Read(parent)?.Parent ?? 0)
        {
            // An interpreter comes before the name of dnf.
            var names = ProcessTable.CommandLine(parent).Take(3).Select(word => Path.GetFileName(word)).ToList();
            var isScript = names is [var first, ..] && first.Contains("python", StringComparison.Ordinal);
            var programs = names.Take(isScript ? 3 : 1);
            if (programs.Any(name => s_packageManagers.Any(start => name.StartsWith(start, StringComparison.Ordinal)))) return true;
        }

        return false;
    }

    private static void Tell(List<ProcessIdentity> callers, string text)
    {
        Console.WriteLine(text);
        foreach (var caller in callers)
        {
            try
            {
                var writer = KeeperTool.Prepare("sh", "-c", """cat >>"$1" """, "sh", $"/proc/{caller.Pid}/fd/2");
                KeeperTool.Run(writer, $"{text}\n", TimeSpan.FromSeconds(2));
            }
            catch (Exception error) when (KeeperException.IsExpected(error))
            {
                // A socket cannot be opened a second time. The journal has the text too.
            }
        }
    }

    private static void CancelJobs(List<string> units)
    {
        var jobs = Systemctl.Show(["Job"], [.. units]).Select(one => one["Job"]).Where(job => job is not ("" or "0")).ToList();
        if (jobs.Count > 0) Systemctl.Run(["cancel", .. jobs]);
    }

    /// <summary>Only root's processes count. Another user could lead the hook's words into any file.</summary>
    private static List<ProcessIdentity> Callers(List<string> units, params string[] verbs)
    {
        var names = Systemctl.Show(["Names"], [.. units]).SelectMany(one => one.Words("Names")).ToList();
        return HostProcesses.Find(pid => Asks(ProcessTable.CommandLine(pid), verbs, names) && HostProcesses.UserOf(pid) == 0);
    }

    /// <summary>The script of a package goes on undisturbed. The status shows afterwards that a restart is due.</summary>
    private int Refuse()
    {
        var units = UnitListeners.Watched(unit);
        var callers = Callers(units, "stop", "restart", "disable", "mask").FindAll(caller => !BelongsToPackage(caller.Pid));
        if (callers.Count == 0) return 0;
        Tell(callers, $"""
            Mainstay runs this server as the database {database}, so systemctl does not stop or restart it.
            To restart it, run 'mainstay database restart {database}'. To stop it, run 'mainstay resource disable {database}-clone'.
            """);
        CancelJobs(units);

        // The next command must find the guard again.
        Systemctl.Run("start", "--no-block", "--", UnitListeners.GuardOf(database));
        return 0;
    }

    private int Reload()
    {
        var failure = AskKeeper();
        var units = UnitListeners.Watched(unit);
        var callers = Callers(units, "reload").FindAll(caller => !BelongsToPackage(caller.Pid));
        if (failure.Length == 0)
        {
            Tell(callers, $"""
                Mainstay runs this server as the database {database}, and has reloaded it on this node. Its unit stays inactive.
                To reload it on all nodes, run 'mainstay database reload {database}'.
                """);
            return 0;
        }

        Tell(callers, $"Mainstay runs this server as the database {database}, and could not reload it: {failure}");
        if (callers.Count > 0) CancelJobs(units);
        return 1;
    }

    /// <summary>Only the keeper has the password. Returns the reason for a failure, or an empty text.</summary>
    private string AskKeeper()
    {
        const string Silent = "its keeper does not answer";
        try
        {
            using var socket = KeeperFiles.NewSocket();
            socket.ReceiveTimeout = 60_000;
            socket.Connect(new UnixDomainSocketEndPoint(_files.SocketPath));
            socket.Send(Encoding.UTF8.GetBytes($"{KeeperFiles.ReloadRequest}\n"));
            using var reader = new StreamReader(new NetworkStream(socket));
            return reader.ReadLine() ?? Silent;
        }
        catch (Exception error) when (error is SocketException or IOException)
        {
            return Silent;
        }
    }
}
