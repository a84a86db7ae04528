using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds the members whose fencing no drill has proven.</summary>
internal static class ProofRules
{
    /// <summary>The code of a drill that has fenced a node, and has not passed.</summary>
    public const string DrillFailed = "drill-failed";

    public static IEnumerable<HealthFinding> Find(
        ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts, IReadOnlyList<NodeFencingView> fencing)
    {
        if (!cluster.Means.IsEnabled) yield break;
        var proofs = cluster.State.Nodes.Where(node => node.Kind == NodeKind.Cluster)
            .Select(node => (Node: node.Name, Proof: FencingProof.Read(cluster.Cib, cluster.Means, node.Name)))
            .ToList();
        foreach (var (node, proof) in proofs.Where(entry => entry.Proof.UnfinishedSince is not null))
        {
            if (UnfinishedWorkRules.IsDrilling(cluster, hosts, node)) continue;
            var summary = Message.Of(
                "health-drill-failed", $"The last drill of {node:node} has not passed, so its fencing may fail or hit another host.");
            yield return Finding(DrillFailed, Critical, summary, node) with { Node = node, Since = proof.UnfinishedSince * 1000 };
        }

        if (cluster.Status is null) yield break;
        proofs.RemoveAll(entry => !fencing.Any(view => view.Node == entry.Node && view.CanBeFenced != false));
        if (Names(proof => proof is { PassedAt: null, UnfinishedSince: null, IsOutdated: false }) is [var first, ..] unproven)
        {
            var summary = Message.Of("health-fencing-unproven", $"No drill has proven the fencing of {List(unproven):nodes}.");
            yield return Finding("fencing-unproven", Notice, summary, first);
        }

        if (Names(proof => proof.IsOutdated) is [_, ..] outdated)
        {
            var summary = Message.Of(
                "health-proof-outdated", $"The fence devices of {List(outdated):nodes} have changed since the last drill.");
            yield return Finding("fencing-unproven", Notice, summary, outdated[0]) with { Subject = "changed" };
        }

        foreach (var (node, proof) in proofs)
        {
            if (proof.Scope?.DescribeGap(node) is not { } gap) continue;
            yield return Finding("fencing-unproven", Notice, gap, node) with { Node = node };
        }

        if (Names(proof => proof.LacksSettings) is [_, ..] old)
        {
            var summary = Message.Of(
                "health-proof-old",
                $"An earlier release has drilled {List(old):nodes}, so it is unknown whether the fence devices have changed since.");
            yield return Finding("fencing-proof-old", Notice, summary, old[0]);
        }

        List<string> Names(Func<FencingProof, bool> isChosen) =>
            [.. proofs.Where(entry => isChosen(entry.Proof)).Select(entry => entry.Node)];
    }

    private static Message List(List<string> nodes) => Message.Join(ListStyle.And, nodes);

    private static HealthFinding Finding(string code, HealthSeverity severity, Message summary, string node) =>
        new(code, severity, HealthArea.Fencing, summary) { Command = HealthRules.Command("mainstay drill", node) };
}
