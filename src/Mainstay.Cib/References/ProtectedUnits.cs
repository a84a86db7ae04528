using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// The units of a group that <c>protect</c> has made. Its constraint marks such a group. The members come in the order of their
/// start, after the units that they only hold. A stop in the reverse order therefore ends a timer before its job.
/// </summary>
public sealed record ProtectedUnits(string Group, IReadOnlyList<string> Units)
{
    /// <summary>Ends the id of the constraint that allows a group on all members.</summary>
    public const string MembersSuffix = "on-members";

    /// <summary>Ends the id of the constraint that allows a group on some nodes.</summary>
    public const string NodesSuffix = "on-its-nodes";

    /// <summary>Ends the id of the constraint that <c>unprotect</c> adds first.</summary>
    public const string ReleaseSuffix = "being-released";

    /// <summary>The meta attribute of a member that lists the units which its own unit starts, separated by spaces.</summary>
    public const string HeldMeta = "held-units";

    /// <summary>The meta attribute that names a service's last sync, as <c>SERVICE/REVISION</c>. Members inherit it.</summary>
    public const string SyncedMeta = "mainstay-synced";

    /// <summary>The meta attribute of a group that lists the units which an administrator has left out, separated by spaces.</summary>
    public const string ExcludedMeta = "excluded-units";

    /// <summary>The parameter of a monitor that makes it fail if an active unit has no process.</summary>
    public const string NeedsProcess = "needs_process";

    /// <summary>The units that the unit of a member starts, such as the job of a timer. Some of them are members too.</summary>
    public static string[] HeldBy(EffectiveResource member) => Split(member.Meta(HeldMeta));

    /// <summary>Reads a list of units. Their names become names of files, so a word that could be a path is left out.</summary>
    public static string[] Split(string? list) =>
        [.. (list ?? "").Split(' ').Where(word => word is [not ('.' or '-'), ..] && !word.Contains('/', StringComparison.Ordinal))];

    /// <summary>Whether <c>protect</c> has made a group.</summary>
    public static bool IsProtected(XDocument cib, string group) => Limits(cib).Where(IsMark).Any(limit => limit.Value("rsc") == group);

    /// <summary>Whether a monitor of a member fails if its unit has no process.</summary>
    public static bool WatchesProcesses(EffectiveResource member) => member.Operations.Elements(EffectiveResource.ParameterSet)
        .Elements("nvpair")
        .Any(pair => pair.Value("name") == NeedsProcess && CibBoolean.IsTrue(pair.Value("value")));

    /// <summary>The protected services for which the cluster probes a node.</summary>
    public static IEnumerable<ProtectedUnits> On(XDocument cib, string node) =>
        from id in Limits(cib).Where(IsMark).Select(limit => limit.Value("rsc")).OfType<string>().Distinct(StringComparer.Ordinal)
        where IsProbed(cib, id, node)
        from top in Section(cib, "resources").Elements("group")
        where top.Id() == id
        let units = top.Elements("primitive").Select(EffectiveResource.Of).Where(member => member.Class == "systemd")
        where units.Any()
        let types = units.Select(member => member.Type!).ToList()
        let held = units.SelectMany(HeldBy).Except(types.Concat(types.Select(type => $"{type}.service")), StringComparer.Ordinal)
        select new ProtectedUnits(id, [.. held, .. types]);

    /// <summary>The nodes to which a group is limited. The set is empty if it may run on all members.</summary>
    public static HashSet<string?> NodesOf(XDocument cib, string group) =>
    [
        with(StringComparer.Ordinal),
        .. Section(cib, "constraints").Elements().Where(constraint => constraint.Id() == $"{group}-{NodesSuffix}")
            .Descendants("expression").Select(test => test.Value("value")),
    ];

    /// <summary>Whether a group is protected, and the cluster looks for it on a node.</summary>
    public static bool IsProbed(XDocument cib, string group, string node)
    {
        var limits = Limits(cib).Where(limit => limit.Value("rsc") == group).ToList();
        if (Has(ReleaseSuffix) || limits.Exists(limit => limit.Value("node") == node)) return false;
        return Has(MembersSuffix) || (Has(NodesSuffix) && NodesOf(cib, group).Contains(node));

        bool Has(string suffix) => limits.Exists(limit => limit.Id() == $"{group}-{suffix}");
    }

    private static bool IsMark(XElement limit) => limit.Id() is { } id
        && (id.EndsWith(MembersSuffix, StringComparison.Ordinal) || id.EndsWith(NodesSuffix, StringComparison.Ordinal));

    private static IEnumerable<XElement> Limits(XDocument cib) =>
        Section(cib, "constraints").Elements("rsc_location").Where(limit => limit.Value("resource-discovery") == "never");

    private static IEnumerable<XElement> Section(XDocument cib, string name) => cib.Elements().Elements("configuration").Elements(name);
}
