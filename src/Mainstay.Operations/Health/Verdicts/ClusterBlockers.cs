using Mainstay.Api;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>Finds what keeps the whole cluster from recovering, whether a service waits for that or not.</summary>
internal sealed class ClusterBlockers(ClusterFacts cluster, PartitionRules partition)
{
    private ClusterState State => cluster.State;

    /// <summary>The causes that stop every recovery, so that no other cause matters yet. The root comes first.</summary>
    public List<Blocker> OfAllServices =>
        field ??= [.. new[] { OfQuorum(), OfPlanning(), OfMaintenance(), OfAllStopped() }.OfType<Blocker>()];

    /// <summary>The fencings that starts wait for, by their nodes. A cluster without any means of fencing has no node here.</summary>
    public List<(ClusterNode? Node, Blocker Blocker)> Fencings => field ??= FindFencings();

    /// <summary>Whether the cluster has lost a node that it has not fenced.</summary>
    public bool HasLostNode => LostNodes.Count > 0;

    private List<ClusterNode> LostNodes =>
        field ??= [.. State.Nodes.Where(node => node is { Unclean: true, Online: false, IsBundleNode: false })];

    private WayOut AddDevice() =>
        new(WayOutKind.AddDevice, Message.Of("emergency-way-add", "Add a fence device"), FencingRules.CommandToAddMeans(cluster));

    private WayOut? EnableDevice()
    {
        if (FencingRules.StepToEnableDevice(cluster) is not { Arguments: [var id] } step) return null;
        return Ways.Run(Message.Of("emergency-way-enable-device", $"Enable the disabled fence device {id:device}"), step) with
        {
            Resource = id,
        };
    }

    private Blocker? OfQuorum() => State.HasQuorum
        ? null
        : new Blocker(BlockerKind.Quorum, partition.DescribeLostQuorum() ?? PartitionRules.NoQuorumSummary, partition.WaysToQuorum());

    private Blocker? OfPlanning()
    {
        if (cluster.Status?.PlanningProblem is not { } problem) return null;
        var summary = Message.Of("emergency-way-verify", "Look for the mistake in the configuration");
        var way = Ways.Run(summary, ChangeStep.Of("cluster verify").With("full"));
        return new Blocker(BlockerKind.Planning, ProblemMessages.Describe(problem), [way]);
    }

    private Blocker? OfMaintenance()
    {
        if (!State.Options.MaintenanceMode) return null;
        var summary = Message.Of("blocker-maintenance", "The cluster is in maintenance, so it fences and recovers nothing.");
        if (HasLostNode)
        {
            var names = LostNodes.ConvertAll(node => node.Name);
            var lost = Message.Of("blocker-nodes-lost", $"{HealthRules.Few(names):nodes} {(names.Count == 1 ? "is" : "are"):_} lost.");
            summary = Message.Of("emergency-two-parts", $"{lost:first} {summary:second}");
        }

        var end = Ways.Run(
            Message.Of("emergency-way-end-maintenance", "End the maintenance"), ChangeStep.Of("property set", "maintenance-mode=false"));
        var departed = ClusterRules.FindDepartedNode(State);
        return new Blocker(BlockerKind.Maintenance, summary, departed is null ? [end] : [Ways.Start(departed), end]);
    }

    private Blocker? OfAllStopped()
    {
        if (!State.Options.Values!.Boolean("stop-all-resources")) return null;
        var way = Ways.Run(
            Message.Of("emergency-way-run-all", "Let the services run again"), ChangeStep.Of("property set", "stop-all-resources=false"));
        return new Blocker(BlockerKind.AllStopped, ClusterRules.AllStoppedSummary, [way]);
    }

    private List<(ClusterNode?, Blocker)> FindFencings()
    {
        var unclean = State.Nodes.Where(node => node.Unclean).ToList();
        if (FencingRules.LacksAllMeans(cluster))
        {
            return [(null, Fencing(FencingRules.NoDeviceSummary, [AddDevice(), .. unclean.SelectMany(WaysAroundFencing)]))];
        }

        var failing = (cluster.Status?.FencingProblems ?? []).Where(problem => problem.Action != "on")
            .Select(problem => State.FindNode(problem.Node))
            .OfType<ClusterNode>()
            .Distinct()
            .ToList();
        return
        [
            .. failing.Select(node => (node, Fencing(DescribeFailedFencing(node), WaysToFence(node)))),
            .. unclean.Except(failing).Select(node => (node, OfUnclean(node))),
        ];
    }

    private static Blocker Fencing(Message summary, List<WayOut> ways) => new(BlockerKind.Fencing, summary, ways);

    private Blocker OfUnclean(ClusterNode node)
    {
        var cause = NodeRules.DescribeUnclean(node);
        var explain = Ways.ExplainNode(node.Name);

        // A confirmation would overtake a fencing that is about to succeed.
        return cluster.Fencing.Any(entry => entry.Target == node.Name && entry.State == "pending")
            ? Fencing(Message.Of("emergency-fencing-pending", $"{cause:cause} The fencing is under way."), [explain])
            : Fencing(cause, [explain, .. WaysAroundFencing(node)]);
    }

    private static Message DescribeFailedFencing(ClusterNode node) => node.Online
        ? Message.Of("emergency-up-unfenceable", $"{node:node} still runs and must be fenced, but its fencing fails.")
        : Message.Of("emergency-lost-unfenceable", $"{node:node} is lost and cannot be fenced.");

    private List<WayOut> WaysToFence(ClusterNode node)
    {
        var devices = cluster.Means.Devices.Where(device => device.IsMeans && device.Covers(node.Name) != false).ToList();
        var lastTried = cluster.Fencing.Where(entry => entry.Target == node.Name && entry.Device is not null)
            .MaxBy(entry => entry.Requested)?.Device;
        if ((devices.Find(device => device.Id == lastTried) ?? devices.FirstOrDefault())?.Id is not { } id)
        {
            return [EnableDevice() ?? AddDevice(), .. WaysAroundFencing(node)];
        }

        var test = Message.Of("emergency-way-test", $"Test the fence device {id:device}");
        var edit = Message.Of("emergency-way-edit", $"Correct the settings of {id:device}");
        return
        [
            new(WayOutKind.TestDevice, test, HealthRules.Command("mainstay stonith test", id)) { Resource = id },
            new(WayOutKind.EditDevice, edit, HealthRules.Command("mainstay stonith update", id) + " NAME=VALUE") { Resource = id },
            .. WaysAroundFencing(node),
        ];
    }

    private IEnumerable<WayOut> WaysAroundFencing(ClusterNode node)
    {
        if (partition.IsKnownToRun(node.Name)) return [partition.WayToRejoin(node.Name)];
        if (!node.Online)
        {
            var summary = Message.Of("emergency-way-confirm", $"Only if you have made sure that {node:node} is off, confirm that");
            var command = HealthRules.Command("mainstay stonith confirm", node.Name);
            return [new WayOut(WayOutKind.ConfirmOff, summary, command) { Node = node.Name, IsDangerous = true }];
        }

        return State.FailedOperations.Where(failure => failure.Node == node && failure.Task == "stop")
            .Select(failure => ResourceStatus.BaseId(failure.ResourceId))
            .Distinct(StringComparer.Ordinal)
            .Select(Ways.StopByHand);
    }
}
