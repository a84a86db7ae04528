using Mainstay.Agents.Fencing;
using Mainstay.Api;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds out whether two nodes that lose each other would both be fenced.</summary>
internal static class FenceRaceRule
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<NodeFencingView> fencing)
    {
        var members = fencing.Where(view => cluster.Members.Exists(node => node.Name == view.Node)).ToList();
        if (members.Count < 2 || !DoBothSidesFence(cluster)) yield break;
        if (HasDefaultDelay(cluster) || EffectivePriorityDelayMs(cluster) > 0) yield break;

        var racing = members.Select(view => (View: view, Delay: FixedDelayOf(cluster, view)))
            .Where(target => target.Delay is not null)
            .GroupBy(target => target.Delay!.Value, target => target.View)
            .FirstOrDefault(group => group.Count() > 1);
        if (racing is null) yield break;

        var nodes = Message.Join(ListStyle.And, racing.Select(view => view.Node));
        var summary = Message.Of(
            "health-fence-race", $"If the network splits, {nodes:nodes} can fence each other at the same time.");
        var evidence = Message.Of(
            "health-fence-race-delay",
            $"Each side keeps running without the other, and each waits {racing.Key.TotalSeconds:seconds} s before it fences.");
        var first = racing.First();
        var longer = (int)racing.Key.TotalSeconds + 10;
        yield return new HealthFinding("fence-race", HealthSeverity.Warning, HealthArea.Fencing, summary)
        {
            Evidence = PriorityDelayMs(cluster) > 0 ? [evidence, DescribeEqualPriorities()] : [evidence],
            Command = HealthRules.Command("mainstay stonith update", first.Means[0])
                + " pcmk_delay_base=" + ShellScript.Quote($"{first.Node}:{longer}s"),
        };
    }

    /// <summary>Whether Mainstay's own delay decides which of two nodes is fenced.</summary>
    public static bool UsesDefaultDelay(ClusterFacts cluster) => HasDefaultDelay(cluster) && DoBothSidesFence(cluster);

    /// <summary>The property delays the fencing of the node with the highest priority. It does nothing if all are equal.</summary>
    public static long EffectivePriorityDelayMs(ClusterFacts cluster) =>
        cluster.Members.DistinctBy(node => node.Priority).Count() > 1 ? PriorityDelayMs(cluster) : 0;

    private static bool DoBothSidesFence(ClusterFacts cluster)
    {
        if (cluster.State.Options.QuorumPolicy == QuorumPolicy.Ignore) return true;

        // A quorum device gives its vote to one side only, and so does a third node that is still on the ring.
        return cluster.Members.Count == 2
            && cluster.Ring.Votes is { Members.Count: 2 } votes
            && cluster.Members.TrueForAll(node => votes.HasQuorumWithout([node.Name], withDevice: false));
    }

    // A larger cluster does not get this delay, even if only two of its nodes are online.
    private static bool HasDefaultDelay(ClusterFacts cluster) =>
        cluster.State.Nodes.Count(node => node.Kind == NodeKind.Cluster) == 2 && !TwoNodeDelay.IsReplaced(cluster.Cib);

    private static long PriorityDelayMs(ClusterFacts cluster) =>
        Mainstay.Cib.Interval.Parse(cluster.State.Options.Text("priority-fencing-delay", "0"));

    private static Message DescribeEqualPriorities() => Message.Of(
        "health-fence-race-priorities", "priority-fencing-delay has no effect, because the nodes' resources have the same priority.");

    /// <returns>The shortest delay, because any device may be first. It is null if all delays are random.</returns>
    private static TimeSpan? FixedDelayOf(ClusterFacts cluster, NodeFencingView target)
    {
        var devices = cluster.Means.Devices.Where(device => target.Means.Contains(device.Id, StringComparer.Ordinal));
        if (FencingTopology.LevelsFor(cluster.Cib, target.Node).Count > 0)
        {
            // The devices of a level act one after the other.
            devices = devices.Where(device => device.Id == target.Means[0]);
        }

        TimeSpan? shortest = null;
        foreach (var device in devices)
        {
            var (delay, maximum) = FenceDevice.Parse(device.Id, device.Agent, device.Parameters, []).DelayFor(target.Node);
            if (maximum > delay) continue;
            if (ushort.TryParse(device.Parameters.GetValueOrDefault("delay"), out var seconds))
            {
                delay += TimeSpan.FromSeconds(seconds);
            }

            if (shortest is null || delay < shortest) shortest = delay;
        }

        return shortest;
    }
}
