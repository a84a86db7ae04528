using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>A fence device that is not disabled.</summary>
/// <param name="Id">The resource id.</param>
/// <param name="Agent">The fence agent.</param>
/// <param name="Parameters">Its instance attributes.</param>
public sealed record EnabledFenceDevice(string Id, string Agent, IReadOnlyDictionary<string, string> Parameters)
{
    private static readonly char[] Separators = [' ', ',', ';', '\t', '\n'];
    private static readonly char[] MapSeparators = [':', '='];

    /// <summary>Whether it only tests a condition, so that the other devices of its level may act.</summary>
    public bool IsHeuristic => Agent.StartsWith("fence_heuristics", StringComparison.Ordinal);

    /// <summary>Whether it only waits for the message of a crash kernel, which a host without power never sends.</summary>
    public bool AwaitsCrashDump => Agent is "fence_kdump" or "external/kdumpcheck";

    /// <summary>Whether it switches a node off or isolates it.</summary>
    public bool IsMeans => !IsHeuristic && !AwaitsCrashDump;

    /// <summary>
    /// Whether the configuration lets the device fence a node. Null if the device itself must be queried.
    /// </summary>
    public bool? Covers(string node)
    {
        var check = Parameters.GetValueOrDefault("pcmk_host_check");
        if (check == "none") return true;
        var listed = Words("pcmk_host_list").Concat(Words("pcmk_host_map").Select(Node)).ToList();
        var isStatic = check == "static-list" || (check is null && listed.Count > 0);
        return isStatic ? listed.Contains(node, StringComparer.OrdinalIgnoreCase) : null;

        static string Node(string entry) => entry.Split(MapSeparators)[0];
    }

    private string[] Words(string name) =>
        Parameters.GetValueOrDefault(name, "").Split(Separators, StringSplitOptions.RemoveEmptyEntries);
}

/// <summary>The fence devices and node watchdogs that a CIB provides for fencing.</summary>
public sealed class FencingMeans
{
    /// <summary>The name of a node's watchdog in a topology, and of the device that limits it to some nodes.</summary>
    public const string Watchdog = "watchdog";

    private readonly bool _hasWatchdog;
    private readonly EnabledFenceDevice? _watchdogList;
    private readonly Dictionary<string, string> _watchdogs = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Reads a CIB, which is not changed.</summary>
    /// <param name="cib">The CIB; its status may be missing.</param>
    /// <param name="now">The time for rules, seconds since 1970.</param>
    public FencingMeans(CibDocument cib, long now)
    {
        var options = ClusterOptions.Read(cib, new CibDateTime(now));
        IsEnabled = options.Boolean("fencing-enabled");
        _hasWatchdog = options.Boolean("have-watchdog");
        var timeout = options.Text("fencing-watchdog-timeout")?.Trim() ?? "";
        var hasTimeout = timeout.StartsWith('-') || Interval.Parse(timeout) > 0;
        AllowsWatchdogs = hasTimeout && options.Choice("no-quorum-policy") != "ignore";
        var devices = DeviceCatalog.For(cib, node: null, now);
        _watchdogList = devices.Find(device => device is { Id: Watchdog, Agent: "fence_watchdog" });
        Devices = devices.FindAll(device => device.Agent != "fence_watchdog");
        foreach (var node in cib.PackedRoot.Element("status")?.Elements("node_state") ?? [])
        {
            if (node.Value("uname") is { } name && node.Value("watchdog") is { } state) _watchdogs[name] = state;
        }
    }

    /// <summary>Whether the cluster fences at all (<c>fencing-enabled</c>).</summary>
    public bool IsEnabled { get; }

    /// <summary>Whether the cluster properties ask for self-fencing, and do not rule it out.</summary>
    public bool AllowsWatchdogs { get; }

    /// <summary>The devices that are not disabled.</summary>
    public IReadOnlyList<EnabledFenceDevice> Devices { get; }

    /// <summary>
    /// Whether the node resets itself when it is lost. A CIB from Pacemaker has one setting for all nodes.
    /// </summary>
    public bool ResetsItself(string node) =>
        _hasWatchdog
        && _watchdogList?.Covers(node) != false
        && (_watchdogs.Count == 0 || _watchdogs.GetValueOrDefault(node) is "armed" or "closed");
}
