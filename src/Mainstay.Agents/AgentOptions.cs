namespace Mainstay.Agents;

/// <summary>Where agents are found and how they are run on this node.</summary>
public sealed record AgentOptions
{
    /// <summary>This node's name; fence agents and self-fencing rules need it.</summary>
    public required string NodeName { get; init; }

    /// <summary>
    /// Root of OCF agents (<c>OCF_ROOT</c>); agents are in <c>resource.d/PROVIDER/TYPE</c> below it. Default: the environment's
    /// <c>OCF_ROOT</c>, else <c>/usr/lib/ocf</c>.
    /// </summary>
    public string OcfRoot { get; init; } = Environment.GetEnvironmentVariable("OCF_ROOT") is { Length: > 0 } root ? root : "/usr/lib/ocf";

    /// <summary>Folder of LSB init scripts.</summary>
    public string InitDirectory { get; init; } = "/etc/init.d";

    /// <summary>Folders of fence agents, first hit wins.</summary>
    public IReadOnlyList<string> FenceDirectories { get; init; } = ["/usr/sbin", "/usr/libexec/mainstay/fence"];

    /// <summary>The working directory of agents. They run in the root directory if it cannot be used.</summary>
    public string WorkingDirectory { get; init; } = "/var/lib/mainstay/cores";

    /// <summary>
    /// The time between SIGTERM and SIGKILL for the process group of an agent that has timed out. With zero, SIGKILL is
    /// sent at once, as in Pacemaker. Fence agents and cancelled monitors are always killed at once.
    /// </summary>
    public TimeSpan KillGrace { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Bytes of standard output and of standard error kept per action; more is read and dropped with a warning.</summary>
    public int OutputLimit { get; init; } = 10 * 1024 * 1024;

    /// <summary>
    /// The file that stores the start parameters of running resources, so that a stop uses the same values. It belongs
    /// in the run directory, which a reboot clears. If it is null, the parameters are kept only in memory.
    /// </summary>
    public string? ParameterFile { get; init; }

    /// <summary>
    /// The folder that records running agents, so that the next manager can adopt them. Only one process may use it at
    /// a time. It belongs in the run directory. If it is null, running agents are not recorded.
    /// </summary>
    public string? AdoptionDirectory { get; init; }

    /// <summary>
    /// The file that lists the services which agents have left running. It belongs in the run directory. If it is set,
    /// this process becomes their parent (child subreaper), and monitors a resource early when one of its processes
    /// ends. If it is null, init becomes their parent, and only the next regular monitor detects an exit.
    /// </summary>
    public string? ServiceFile { get; init; }

    /// <summary>The state directory with the <see cref="SyncMarks"/>. Without one, a start does not wait for a missed sync.</summary>
    public string? SyncStateDirectory { get; init; }

    /// <summary>
    /// Folder for the state of built-in agents (<c>ocf:mainstay:*</c>). Belongs into the run directory: like any service, they
    /// are not running after a
    /// host's reboot.
    /// </summary>
    public string StateDirectory { get; init; } = "/run/mainstay/agents";

    /// <summary>Folder of CIB secrets: <c>RESOURCE/PARAMETER</c> below it holds the value that <c>lrm://</c> stands for.</summary>
    public string SecretsDirectory { get; init; } = SecretFiles.DefaultDirectory;

    /// <summary>The variables that agents inherit in place of this process's own; null for those of this process.</summary>
    public IReadOnlyDictionary<string, string>? InheritedEnvironment { get; init; }

    /// <summary>Variables every agent inherits, on top of the fixed ones (spec/agents.md section 3.4).</summary>
    public IReadOnlyDictionary<string, string> ExtraEnvironment { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>
    /// Shell-style files with variables that every agent inherits. Later files take precedence. Pacemaker's files are
    /// read too, because administrators put proxies and tracing switches for agents there.
    /// </summary>
    public IReadOnlyList<string> EnvironmentFiles { get; init; } =
    [
        "/etc/sysconfig/sbd", "/etc/default/sbd",
        "/etc/sysconfig/pacemaker", "/etc/default/pacemaker",
        "/etc/default/mainstay-agents", "/etc/sysconfig/mainstay-agents",
    ];

    /// <summary>
    /// The <c>mainstay</c> executable and leading arguments with which built-in agents start their services. If it is
    /// null, the variable <c>MAINSTAY_COMMAND</c> is used, or else the executable is searched beside this program and
    /// then in <c>PATH</c>.
    /// </summary>
    public IReadOnlyList<string>? MainstayCommand { get; init; }

    /// <summary>Receives log entries from any thread. It must not block or throw.</summary>
    public Action<AgentLogEntry> Log { get; init; } = static _ => { };

    /// <summary>The clock for timeouts, intervals and waits.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;
}

/// <summary>How important a log entry is.</summary>
public enum AgentLogLevel
{
    /// <summary>Decisions and agents' standard output.</summary>
    Debug,

    /// <summary>Agents' standard error.</summary>
    Information,

    /// <summary>Degraded, for example output beyond the limit.</summary>
    Warning,
}

/// <summary>A line for the log.</summary>
/// <param name="Level">Importance.</param>
/// <param name="Subject">Resource action key, device id or agent it is about.</param>
/// <param name="Message">One line of text.</param>
public readonly record struct AgentLogEntry(AgentLogLevel Level, string Subject, string Message);
