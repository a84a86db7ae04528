using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Mainstay.Hosts;

/// <summary>A daemon of this host: run by systemd where that has a unit for it, else as a detached process.</summary>
/// <param name="paths">The host.</param>
/// <param name="name">The unit; for Mainstay's daemons also the program.</param>
public sealed partial class HostService(HostPaths paths, string name)
{
    /// <summary>The daemon of remote and guest nodes.</summary>
    public const string RemoteDaemon = "mainstay-remote";

    private const string Own = "mainstay-";
    private const int SigKill = 9;
    private const int SigTerm = 15;
    private static readonly string[] s_unitFolders =
        ["/etc/systemd/system", "/run/systemd/system", "/lib/systemd/system", "/usr/lib/systemd/system"];

    // The quorum device may need seconds of processor time to unpack its key, and a busy host stretches that many times.
    // The limit stays below the 60 s for which another host waits for the answer.
    private static readonly TimeSpan s_startLimit = TimeSpan.FromSeconds(55);
    private static readonly TimeSpan s_restartLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_stopLimit = TimeSpan.FromMinutes(30);

    /// <summary>The unit.</summary>
    public string Name => name;

    /// <summary>Whether systemd runs it.</summary>
    public bool IsUnit => paths.AreUsual && Directory.Exists("/run/systemd/system")
        && s_unitFolders.Any(folder => File.Exists($"{folder}/{(name.Split('@') is [var template, _] ? template + "@" : name)}.service"));

    /// <summary>Whether it can be started.</summary>
    public bool IsInstalled => IsUnit || (IsOwn && HostProgram.Find(name) is not null);

    /// <summary>Whether it runs, whoever has started it.</summary>
    public bool IsRunning => ProcessId is not null || (IsUnit && HostProgram.Run("systemctl", ["is-active", name]).Code == 0);

    /// <summary>Whether one of Mainstay's daemons is ready for clients.</summary>
    public bool IsAnswering => Listener() is not null;

    /// <summary>Whether it starts at boot; without systemd, when the node agent starts.</summary>
    public bool IsEnabled => IsUnit ? HostProgram.Run("systemctl", ["is-enabled", name]).Code == 0 : File.Exists(EnabledMark);

    /// <summary>Whether it runs a program that has since been replaced on the disk, as by an upgrade.</summary>
    public bool IsOutdated => ProcessId is { } pid
        && new FileInfo($"/proc/{pid}/exe").LinkTarget?.EndsWith(" (deleted)", StringComparison.Ordinal) == true;

    /// <summary>The local socket that one of Mainstay's daemons opens when it is ready.</summary>
    public string SocketPath => name == RemoteDaemon
        ? paths.ManagerSocket
        : Path.Combine(paths.RunDir, name.Replace(Own, "", StringComparison.Ordinal) + ".sock");

    private bool IsOwn => name.StartsWith(Own, StringComparison.Ordinal);

    private string EnabledMark => paths.OfAgent(name + ".enabled");

    private string PidFile => Path.Combine(paths.RunDir, name + ".pid");

    private string LogFile => Path.Combine(paths.RunDir, name + ".log");

    private int? ProcessId => Listener() ?? (int.TryParse(HostFile.ReadText(PidFile), out var pid) && IsDaemon(pid) ? pid : null);

    /// <summary>The variables of the running daemon. It is null if none runs, or if this user may not read them.</summary>
    public IReadOnlyDictionary<string, string>? ReadEnvironment()
    {
        try
        {
            if (ProcessId is not { } pid) return null;
            var variables = new Dictionary<string, string>(StringComparer.Ordinal);
            foreach (var entry in File.ReadAllText($"/proc/{pid}/environ").Split('\0'))
            {
                if (entry.Split('=', 2) is [var variable, var value]) variables.TryAdd(variable, value);
            }

            return variables;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or HostException)
        {
            return null;
        }
    }

    /// <summary>Starts it unless it runs, and waits until it answers.</summary>
    public void Start()
    {
        if (!IsInstalled)
        {
            throw new HostException(Message.Of(
                "service-not-installed", $"{name:service} is not installed as a service of this host"));
        }

        if (IsUnit) RunJob("start");
        else Detach();
        if (!IsOwn || (Waiter.Uninterrupted.Until(s_startLimit, () => Listener() is not null || !IsRunning) && IsRunning)) return;
        var state = IsRunning
            ? Message.Of("service-state-silent", "does not answer")
            : Message.Of("service-state-ended", "has ended");
        var place = IsUnit ? "journalctl -u " + name : LogFile;
        throw new HostException(Message.Of(
            "service-start-failed", $"{name:service} {state:state}: {Log(2).Trim():log} (whole log: {place:place})"));
    }

    /// <summary>Waits a while for a daemon that systemd is starting again after a crash.</summary>
    public void AwaitRestart()
    {
        if (IsUnit) Waiter.Uninterrupted.Until(s_restartLimit, () => IsAnswering || IsUnitDown());
    }

    /// <summary>Ends it in order, and waits for that.</summary>
    public void Stop()
    {
        if (IsUnit) RunJob("stop");
        End(SigTerm);
    }

    /// <summary>Ends it at once. What it has started runs on.</summary>
    public void Kill()
    {
        End(SigKill);

        // Or systemd would start it again.
        Stop();
    }

    /// <summary>Says whether it starts at boot.</summary>
    public void SetEnabled(bool isEnabled)
    {
        if (isEnabled == IsEnabled) return;
        if (IsUnit) SwitchUnit(isEnabled);
        else if (!isEnabled) HostFile.Delete(EnabledMark);
        else if (IsInstalled) HostFile.Write(EnabledMark, "");
        else throw new HostException(Message.Of(
            "service-not-installed", $"{name:service} is not installed as a service of this host"));
    }

    /// <summary>The last lines of its log.</summary>
    public string Log(int lines) => IsUnit
        ? ReadJournal(lines)
        : string.Join('\n', File.Exists(LogFile) ? File.ReadLines(LogFile).TakeLast(lines) : []);

    /// <summary>The lines that options of journalctl select. Their times are exact enough to merge the logs of several hosts.</summary>
    public string SearchJournal(params string[] filters) =>
        HostProgram.Run("journalctl", ["--quiet", "--output=short-iso-precise", "--identifier", name, .. filters]).Output;

    private string ReadJournal(int lines) =>
        HostProgram.Run("journalctl", ["--quiet", "--output=short-iso", $"--lines={lines}", "--identifier", name]).Output;

    // systemd applies the limits of the unit. A stop lasts as long as that of all resources, and a start may wait behind it.
    private void RunJob(string verb) => HostProgram.Require(ProcessRunner.NoLimit, "systemctl", verb, name);

    // systemctl enables Debian's unit of booth, and then fails because of that unit's alias.
    private void SwitchUnit(bool isEnabled)
    {
        var verb = isEnabled ? "enable" : "disable";
        var result = HostProgram.Run("systemctl", [verb, name]);
        if (result.Code != 0 && IsEnabled != isEnabled) result.OrFail($"'systemctl {verb} {name}'");
    }

    /// <summary>In the middle of a restart, a unit is inactive for a moment. It then has a job.</summary>
    private bool IsUnitDown()
    {
        var facts = HostProgram.Run("systemctl", ["show", "--property=ActiveState,Job", name]).Output.Split('\n');
        var isInactive = facts.Any(fact => fact is "ActiveState=inactive" or "ActiveState=failed");
        var hasJob = facts.Any(fact => fact.StartsWith("Job=", StringComparison.Ordinal) && fact != "Job=");
        return isInactive && !hasJob;
    }

    private void Detach()
    {
        using var held = HostFile.Lock(PidFile);
        if (ProcessId is not null) return;
        Directory.CreateDirectory(paths.StateDir);
        string[] node = paths.Node is null ? [] : ["--node", paths.Node];
        string[] options = name is Own + "ring" or Own + "manager"
            ? ["--config", paths.CorosyncConf, "--state-dir", paths.StateDir, "--run-dir", paths.RunDir, "--foreground", .. node]
            : [];
        const string Script = "log=$1; shift; setsid \"$@\" >>\"$log\" 2>&1 </dev/null & echo $!";
        var pid = HostProgram.Run("sh", ["-c", Script, "sh", LogFile, HostProgram.Find(name)!, .. options], paths)
            .OrFail($"starting {name}");
        HostFile.Write(PidFile, pid, HostFile.Open);
    }

    private void End(int signal)
    {
        if (ProcessId is not { } pid) return;
        if (Signal(pid, signal) != 0 && IsDaemon(pid))
        {
            throw new HostException(Message.Of(
                "service-stop-denied", $"{name:service} (pid {pid:pid}) cannot be stopped by this user"));
        }

        if (!Waiter.Uninterrupted.Until(s_stopLimit, () => !IsDaemon(pid)))
        {
            throw new HostException(Message.Of(
                "service-stop-timed-out",
                $"{name:service} (pid {pid:pid}) has not ended after "
                + $"{s_stopLimit.TotalMinutes.ToString("0"):minutes} min; 'cluster kill' ends it at once"));
        }

        HostFile.Delete(PidFile);
    }

    /// <summary>The process behind the socket, as the kernel tells it (SO_PEERCRED).</summary>
    private int? Listener()
    {
        const int SocketLevel = 1, PeerCredentials = 17;
        if (!File.Exists(SocketPath)) return null;
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified) { Blocking = false };
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(SocketPath));
            Span<byte> credentials = stackalloc byte[12];
            socket.GetRawSocketOption(SocketLevel, PeerCredentials, credentials);
            var pid = BitConverter.ToInt32(credentials);

            // The remote daemon serves the manager's socket, and neither must be taken for the other.
            return pid > 0 && IsRemoteDaemon(pid) == (name == RemoteDaemon) ? pid : null;
        }
        catch (SocketException)
        {
            return null;
        }
    }

    private bool IsDaemon(int pid)
    {
        try
        {
            // The line is empty for a moment while a program is loaded, and for good in a process that has ended.
            return File.ReadAllText($"/proc/{pid}/cmdline") is { Length: > 0 } line
                ? line.Contains(name, StringComparison.Ordinal) || (name == RemoteDaemon && IsRemoteDaemon(pid))
                : new FileInfo($"/proc/{pid}/exe").LinkTarget is not null;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private static bool IsRemoteDaemon(int pid)
    {
        try
        {
            var program = File.ReadAllText($"/proc/{pid}/cmdline").Split('\0')[0];
            return Path.GetFileName(program) is RemoteDaemon or "pacemaker-remoted" or "pacemaker_remoted";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Signal(int process, int signal);
}
