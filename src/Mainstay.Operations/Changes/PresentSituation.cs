using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Objects;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Changes;

/// <summary>
/// The settings in which an agent or an operator records the present situation. No file can know them, so an export
/// leaves them out and pruning keeps them.
/// </summary>
internal static class PresentSituation
{
    // DRBD makes these constraints to keep outdated data from being promoted.
    private const string DrbdFence = "drbd-fence-by-handler";

    // Another value would resume work that somebody has halted, or change whether watchdogs count as fencing.
    private static readonly string[] s_switches =
        ["maintenance-mode", "stop-all-resources", "stonith-watchdog-timeout", "fencing-watchdog-timeout"];

    private static readonly string[] s_constraintPrefixes =
        ["cli-ban-", "cli-prefer-", DrbdFence, ReservedRecords.ConstraintPrefix];

    /// <summary>Whether an object is the constraint of a move, a ban or DRBD's fence handler.</summary>
    public static bool IsConstraint(XElement element) => element.Attribute("rsc") is not null
        && Array.Exists(
            s_constraintPrefixes, prefix => CibTree.Id(element).StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Whether a property is one that an operator switches on for the moment.</summary>
    public static bool IsSwitch(XElement pair) => s_switches.Contains(PairSets.NameOf(pair), StringComparer.Ordinal);

    /// <summary>Whether a property is a record of Mainstay or of an agent. Agents such as mysql use sets of their own.</summary>
    public static bool IsRecord(XElement pair)
    {
        if (pair.Text("name") is not { } name) return false;
        var isOfAgent = CibTree.Id(pair.Parent!) != PropertyEdits.SetId && ClusterOptions.Find(name) is null;
        return isOfAgent || ReservedRecords.IsProperty(name);
    }

    /// <summary>Removes these settings from a CIB, and the properties that the cluster sets itself.</summary>
    /// <returns>The kind and the name of each setting, except those of the cluster itself.</returns>
    public static List<string> RemoveFrom(XDocument cib)
    {
        var configuration = CibTree.Configuration(cib);
        var properties = configuration.Elements("crm_config").Elements().Elements("nvpair");
        properties.Where(pair => PropertyChecks.ReadOnlyNames.Contains(PairSets.NameOf(pair), StringComparer.Ordinal))
            .Remove();

        // Nothing tells an administrator's node attribute from one in which an agent says who has the newest data.
        var attributeSets = CibTree.Nodes(cib).Elements(PairSyntax.Parameters).ToList();
        var pairs = properties.Where(pair => IsSwitch(pair) || IsRecord(pair)).ToList();
        var constraints = configuration.Elements("constraints").Elements().Where(IsConstraint).ToList();
        List<string> names =
        [
            .. attributeSets.SelectMany(AttributeNames),
            .. pairs.Select(pair => $"property {PairSets.NameOf(pair)}"),
            .. constraints.Select(constraint => $"constraint {CibTree.Id(constraint)}"),
        ];
        attributeSets.Concat(pairs).Concat(constraints).Remove();
        ResourceHolds.RemoveReleases(cib);
        return names;
    }

    /// <summary>The errors about the fence constraints of DRBD that a draft creates or changes.</summary>
    public static List<Report> CheckDrbdFences(XDocument before, XDocument draft, bool isForced)
    {
        var known = DrbdFences(before).ToLookup(CibTree.Id, ObjectSyntax.Meaning, StringComparer.Ordinal);
        var reports = new List<Report>();
        foreach (var fence in DrbdFences(draft))
        {
            var id = CibTree.Id(fence);
            if (known[id].Contains(ObjectSyntax.Meaning(fence), StringComparer.Ordinal)) continue;
            var message = Message.Of(
                "drbd-fence-written",
                $"'{id:id}' belongs to DRBD's fence handler, and an old copy can promote outdated data: leave it out");
            reports.Add(StrictChecks.Overridable(message, isForced));
        }

        return reports;
    }

    private static IEnumerable<XElement> DrbdFences(XDocument cib) =>
        CibTree.Configuration(cib).Elements("constraints").Elements("rsc_location")
            .Where(location => CibTree.Id(location).StartsWith(DrbdFence, StringComparison.Ordinal));

    private static IEnumerable<string> AttributeNames(XElement set) =>
        set.Elements("nvpair").DefaultIfEmpty(set)
            .Select(part => part.Text("name") ?? part.Text("id-ref")).OfType<string>()
            .Select(name => $"attribute {name} of node {set.Parent!.Text("uname")}");
}
