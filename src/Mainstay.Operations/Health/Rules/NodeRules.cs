using Mainstay.Api;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds the nodes that cannot take services.</summary>
internal static class NodeRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster) =>
        cluster.State.Nodes.Select(node => JudgeWithEvidence(cluster.State, node)).OfType<HealthFinding>();

    /// <summary>Whether a resource is the connection of a node that is not online. The node's finding then stands for both.</summary>
    public static bool IsLostConnection(ClusterState state, string resource) =>
        state.FindNode(resource) is { IsRemoteOrGuest: true, IsBundleNode: false, Online: false } node
        && node.Name == resource;

    public static Message DescribeUnclean(ClusterNode node) => node.Online
        ? Message.Of("health-node-up-unclean", $"{node:node} is up, but it must be fenced.")
        : Message.Of("problem-node-unclean", $"{node:node} is lost: its resources wait until it is fenced.");

    private static HealthFinding? JudgeWithEvidence(ClusterState state, ClusterNode node)
    {
        var finding = Judge(state, node);
        if (finding is null || !IsLostConnection(state, node.Name)) return finding;
        var failures = state.FailedOperations.Where(failure => failure.ResourceId == node.Name && !failure.IsMaskableProbe);
        return finding with { Evidence = [.. failures.Select(ServiceRules.Describe)] };
    }

    private static HealthFinding? Judge(ClusterState state, ClusterNode node) => node switch
    {
        { Unclean: true, Online: true } => UpAndUnclean(state, node),
        { Unclean: true } => Finding(node, "node-unclean", Critical, "mainstay explain", DescribeUnclean(node)),
        { IsBundleNode: true } => null,
        { Pending: true } => Finding(node, "node-pending", Warning, "mainstay cluster start", Message.Of(
            "health-node-pending", $"{node:node} is on the ring, but its manager has not joined.")),
        { Online: false } => Finding(node, "node-offline", Warning, StartCommand(node), Message.Of(
            "problem-node-offline", $"{node:node} is offline.")),
        { Maintenance: true } => Finding(node, "node-maintenance", Warning, "mainstay node unmaintenance", Message.Of(
            "health-node-maintenance", $"{node:node} is in maintenance, so its services are not recovered.")),
        { Standby: true } => Finding(node, "node-standby", Notice, "mainstay node unstandby", Message.Of(
            "health-node-standby", $"{node:node} is in standby, so it runs no services.")),
        _ => null,
    };

    private static string StartCommand(ClusterNode node) =>
        node.IsRemoteOrGuest ? "mainstay explain" : "mainstay cluster start";

    private static HealthFinding UpAndUnclean(ClusterState state, ClusterNode node)
    {
        var failures = state.FailedOperations.Where(failure => failure.Node == node && !failure.IsMaskableProbe);
        return Finding(node, "node-unclean", Critical, "mainstay explain", DescribeUnclean(node)) with
        {
            Evidence = [.. failures.Select(ServiceRules.Describe)],
        };
    }

    private static HealthFinding Finding(
        ClusterNode node, string code, HealthSeverity severity, string command, Message summary) =>
        new(code, severity, HealthArea.Node, summary)
        {
            Node = node.Name,
            Command = HealthRules.Command(command, node.Name),
        };
}
