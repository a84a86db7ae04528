using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Health;
using Mainstay.Operations.Objects;

namespace Mainstay.Operations.Changes;

/// <summary>Finds valid settings that take a protection away, and that no plan and no health finding shows.</summary>
internal static class RiskySettings
{
    private static readonly string[] s_localFileSystems = ["ext2", "ext3", "ext4", "xfs", "btrfs", "vfat", "f2fs", "auto"];

    /// <summary>The risks that a change adds.</summary>
    public static IEnumerable<ApiReport> Find(ClusterFacts before, ClusterFacts after) =>
    [
        .. FindHarmfulClones(before.Cib.Xml, after.Cib.Xml).Select(risk => Risk("error", risk)),
        .. OfProperties(after).Except(OfProperties(before)).Select(risk => Risk("warning", risk)),
        .. LoosenedConstraints(before.Cib.Xml, after.Cib.Xml).Select(risk => Risk("warning", risk)),
        .. UnblockedStops(before, after).Select(risk => Risk("warning", risk)),
    ];

    /// <summary>The addresses and local file systems that a change lets run on several nodes at once.</summary>
    public static IEnumerable<Message> FindHarmfulClones(XDocument before, XDocument after) =>
        HarmfulClones(after).Except(HarmfulClones(before));

    private static ApiReport Risk(string severity, Message risk) => ApiReport.Of(severity, "risky-setting", risk);

    private static IEnumerable<Message> HarmfulClones(XDocument cib)
    {
        foreach (var clone in CibTree.TopResources(cib).Where(CibTree.IsClone))
        {
            var meta = PairSets.Meta(clone).Read();
            if (meta?.GetValueOrDefault("clone-max") is "0" or "1") continue;

            // The instances of a unique clone share an address on purpose, or have one each.
            var isUnique = CibBoolean.Parse(meta?.GetValueOrDefault("globally-unique")) == true;
            foreach (var primitive in CibTree.Primitives(clone).Select(member => member.Effective().ToXml()))
            {
                var id = CibTree.Id(primitive);
                var type = PairSets.Parameters(primitive).Read()?.GetValueOrDefault("fstype");
                if (primitive.Text("type") == "Filesystem" && s_localFileSystems.Contains(type, StringComparer.Ordinal))
                {
                    yield return Message.Of(
                        "clone-mounts-local-file-system",
                        $"{id:resource} would mount its {type:type} file system on several nodes at once. "
                        + $"On a shared disk, that destroys the data.");
                }
                else if (!isUnique && primitive.Text("type") is "IPaddr" or "IPaddr2" or "IPv6addr" or "Address")
                {
                    yield return Message.Of(
                        "clone-repeats-address",
                        $"{id:resource} would put the same address on several nodes at once. "
                        + $"Keep the address outside the clone.");
                }
            }
        }
    }

    private static IEnumerable<Message> OfProperties(ClusterFacts cluster)
    {
        var options = cluster.State.Options;
        yield return options.Values!.Boolean("enable-acl")
            ? Message.Of(
                "safety-acls-on",
                "Every user without an ACL role loses access at once, even if signed in. root and hacluster keep it.")
            : Message.Of("safety-acls-off", "The access control lists will no longer restrict any user.");
        if (options.Text("no-quorum-policy", "").Equals("ignore", StringComparison.OrdinalIgnoreCase))
        {
            yield return Message.Of(
                "safety-quorum-ignored", "After a split of the network, both sides would try to run the services.");
        }

        if (!options.Values.Boolean("startup-fencing"))
        {
            yield return Message.Of(
                "safety-no-startup-fencing", "A starting cluster would assume that an unseen node runs nothing.");
        }
    }

    private static IEnumerable<Message> UnblockedStops(ClusterFacts before, ClusterFacts after)
    {
        if (!after.Means.IsEnabled) return [];
        var blocking = Primitives(before).Where(primitive => OnFailOfStop(primitive) == "block").Select(primitive => primitive.Id);
        var fencing = Primitives(after).Where(primitive => OnFailOfStop(primitive) is null).Select(primitive => primitive.Id);
        return blocking.Intersect(fencing, StringComparer.Ordinal).Select(id => Message.Of(
            "safety-stop-unblocked", $"The stop of {id:resource} will lose on-fail=block, so its failure can get the node fenced."));

        static IEnumerable<EffectiveResource> Primitives(ClusterFacts cluster) =>
            EffectiveResource.Primitives(cluster.Cib.Section("resources"));

        static string? OnFailOfStop(EffectiveResource primitive) =>
            primitive.Operations.FirstOrDefault(operation => operation.Text("name") == "stop")?.Text("on-fail");
    }

    private static IEnumerable<Message> LoosenedConstraints(XDocument before, XDocument after)
    {
        var changes = new ObjectChanges(before, after);
        foreach (var constraint in changes.Altered.Where(element => IsMandatory(changes.Old(element)!)))
        {
            var id = CibTree.Id(constraint);
            if (!IsMandatory(constraint))
            {
                yield return Message.Of("safety-constraint-loosened", $"The constraint {id:id} will become optional.");
            }
            else if (DemandsOf(changes.Old(constraint)!).Except(DemandsOf(constraint)).Any())
            {
                yield return Message.Of(
                    "safety-constraint-redirected", $"The mandatory constraint {id:id} will no longer demand what it demands now.");
            }
        }
    }

    private static IEnumerable<(string Part, string? Value)> DemandsOf(XElement constraint) =>
    [
        ("first", constraint.Text("first") ?? constraint.Text("with-rsc")),
        ("then", constraint.Text("then") ?? constraint.Text("rsc")),
        ("sign", constraint.Text("score") is ['-', ..] ? "-" : "+"),
        .. constraint.Descendants("resource_ref").Select(member => ("member", member.Text("id"))),
    ];

    private static bool IsMandatory(XElement element) => element.Name.LocalName switch
    {
        "rsc_order" => element.Text("kind") is { } kind ? kind == "Mandatory" : element.Text("score") != "0",
        "rsc_colocation" => element.Text("score") is "INFINITY" or "+INFINITY" or "-INFINITY",
        _ => false,
    };
}
