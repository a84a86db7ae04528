using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Resources;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds what is unsafe about remote and guest nodes. <see cref="NodeRules"/> finds those that are offline.</summary>
internal static class RemoteNodeRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster)
    {
        var nodes = RemoteNodeList.Read(cluster.Cib.Section("resources")).Nodes;
        if (nodes.Count == 0) return [];
        var remotes = nodes.Where(node => node.Kind == RemoteNodeKind.Remote).ToList();
        return
        [
            .. FullAccess(cluster),
            .. remotes.Where(node => IsUncovered(cluster, node.Name)).Select(node => Uncovered(node.Name)),
            .. remotes.Where(node => !HasMonitor(node.Definition)).Select(node => Unmonitored(node.Name)),
            .. Secrets(cluster),
        ];
    }

    private static IEnumerable<HealthFinding> FullAccess(ClusterFacts cluster)
    {
        var options = cluster.State.Options.Values!;
        if (options.Choice(ClusterOptions.RemoteNodeAccess) != "full" || options.Boolean("enable-acl")) yield break;
        var summary = Message.Of(
            "health-remote-access-full",
            "Root on any remote or guest node can change the whole configuration, and so run programs on all members.");
        var repair = ChangeStep.Of("property set", "remote-node-access=limited");
        yield return HealthRules.Repairable("remote-access-full", Notice, HealthArea.Node, summary, repair);
    }

    // A node that is online is judged by FencingRules, which also knows the state of the devices.
    private static bool IsUncovered(ClusterFacts cluster, string node) =>
        cluster.Means.IsEnabled
        && cluster.State.FindNode(node) is not { Online: true }
        && cluster.Means.Devices.All(device => !device.IsMeans || device.Covers(node) == false)
        && !(cluster.Means.AllowsWatchdogs && cluster.Means.ResetsItself(node));

    private static HealthFinding Uncovered(string node) => FencingRules.Unfenceable(node, Message.Of(
        "health-remote-uncovered",
        $"No fence device or watchdog covers the remote node {node:node}, so its loss would block failover."));

    private static bool HasMonitor(XElement connection) => OperationRules.MonitorsOf(connection.Effective()).Any();

    private static HealthFinding Unmonitored(string node)
    {
        var summary = Message.Of(
            "health-remote-unmonitored",
            $"The connection to {node:node} has no recurring monitor, so the cluster may not notice the loss of the host.");
        var repair = ChangeStep.Of("resource op add", node, "monitor", "interval=30s");
        return HealthRules.Repairable("connection-unmonitored", Warning, HealthArea.Node, summary, repair) with { Node = node };
    }

    private static IEnumerable<HealthFinding> Secrets(ClusterFacts cluster)
    {
        foreach (var needed in cluster.Prerequisites.Where(needed => needed is { Secret: not null, RemoteNodes.Count: > 0 }))
        {
            var summary = RemoteSecrets.CopyAdvice(needed.Resource, needed.Secret!, needed.RemoteNodes);
            yield return new HealthFinding("secret-not-copied", Notice, HealthArea.Agent, summary)
            {
                Resource = needed.Resource,
                Subject = needed.Key,
                Command = RemoteSecrets.CopyCommand(needed.Resource),
            };
        }
    }
}
