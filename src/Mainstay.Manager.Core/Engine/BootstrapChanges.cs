using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// The changes that a manager makes to the configuration by itself (spec/manager.md sections 12 and 13).
/// </summary>
internal static class BootstrapChanges
{
    /// <summary>The version tools show as that of the DC.</summary>
    public static string Version { get; } = VersionOf(FlightStart.PresentVersion);

    private const string Program = "mainstay-manager";

    /// <summary>Returns the changes that the configuration still needs, if any.</summary>
    /// <param name="state">The state.</param>
    /// <param name="identity">The coordinator.</param>
    /// <param name="release">The coordinator's release, such as <c>0.3.0</c>.</param>
    public static List<CibChange> For(ReplicatedState state, ManagerIdentity identity, string release)
    {
        var changes = new List<CibChange>();
        var nodes = new XElement(state.Configuration.Section("nodes") ?? new XElement("nodes"));
        var isAligned = NodeEntries.Align(nodes, state.Directory);
        if (StartState.Apply(nodes, state) || isAligned)
        {
            changes.Add(new CibChange
            {
                Operation = "replace",
                Scope = "nodes",
                Client = Program,
                IfVersion = state.Version.ToString(),
                Xml = CibWriter.Print(nodes, CibPrintStyle.Compact),
            });
        }

        foreach (var id in state.Data.MemberOrder.Order())
        {
            if (NodeChange(nodes, id, state.NodeName(id)) is { } change) changes.Add(change);
        }

        if (OptionsChange(state, identity, release) is { } options) changes.Add(options);
        return changes;
    }

    public static string VersionOf(string release) => release + "-mainstay";

    private static CibChange? NodeChange(XElement nodes, uint id, string name)
    {
        var text = id.ToString(CultureInfo.InvariantCulture);
        var present = nodes.Elements("node").FirstOrDefault(node => node.Id() == text);
        if (present is not null && string.Equals(present.Value("uname"), name, StringComparison.Ordinal)) return null;
        var element = new XElement("node", new XAttribute("id", text), new XAttribute("uname", name));
        return Modify("nodes", element);
    }

    private static CibChange? OptionsChange(ReplicatedState state, ManagerIdentity identity, string release)
    {
        const string set = NvSets.BootstrapOptionsId;
        var section = state.Configuration.Section("crm_config");
        var values = section?.Elements("cluster_property_set").FirstOrDefault(element => element.Id() == set);
        List<(string Name, string Value)> wanted =
        [
            ("dc-version", VersionOf(release)),
            ("cluster-infrastructure", "corosync"),
        ];
        var hasWatchdog = SelfFencing.HasWatchdog(state);
        if (hasWatchdog is not null || values?.Elements("nvpair").Any(pair => pair.Value("name") == "have-watchdog") != true)
        {
            wanted.Insert(0, ("have-watchdog", hasWatchdog == true ? "true" : "false"));
        }

        var hasName = section?.Descendants("nvpair").Any(pair => pair.Value("name") == "cluster-name") == true;
        if (identity.ClusterName.Length > 0 && !hasName) wanted.Add(("cluster-name", identity.ClusterName));

        // These options are set only once, so that an administrator can delete them.
        if (identity.UsesWatchdog && IsFirstWrite(state, section, "stonith-watchdog-timeout", "fencing-watchdog-timeout"))
        {
            wanted.Add(("stonith-watchdog-timeout", "-1"));
            if (identity.UsesLeases && IsFirstWrite(state, section, ClusterOptions.OutageTolerance))
            {
                wanted.Add((ClusterOptions.OutageTolerance, $"{WatchdogWait.UsualOutageSeconds(state.Directory.Count)}s"));
            }
        }

        if (identity.UsesQuarantine && IsFirstWrite(state, section, ClusterOptions.QuarantineTime))
        {
            wanted.Add((ClusterOptions.QuarantineTime, $"{NodeQuarantine.UsualSeconds / 3600}h"));
        }

        var missing = wanted.FindAll(option =>
            values?.Elements("nvpair").Any(pair => pair.Value("name") == option.Name && pair.Value("value") == option.Value) != true);
        if (missing.Count == 0) return null;
        var pairs = missing.Select(option => new XElement(
            "nvpair",
            new XAttribute("id", IdOf(option.Name) ?? $"{set}-{option.Name}"),
            new XAttribute("name", option.Name),
            new XAttribute("value", option.Value)));
        return Modify("crm_config", new XElement("cluster_property_set", new XAttribute("id", set), pairs));

        string? IdOf(string name) => values?.Elements("nvpair").FirstOrDefault(pair => pair.Value("name") == name)?.Id();
    }

    /// <summary>On the first node of a new cluster, an administrator's properties come before the manager's own.</summary>
    private static bool IsFirstWrite(ReplicatedState state, XElement? section, params string?[] option)
    {
        var names = section?.Descendants("nvpair").Select(pair => pair.Value("name")).ToList() ?? [];
        if (!state.IsProvisional) return names.Count == 0;
        return !names.Exists(name => name == "dc-version" || option.Contains(name, StringComparer.Ordinal));
    }

    private static CibChange Modify(string scope, XElement element) => new()
    {
        Operation = "modify",
        Scope = scope,
        AllowCreate = true,
        Client = Program,
        Xml = CibWriter.Print(element, CibPrintStyle.Compact),
    };
}
