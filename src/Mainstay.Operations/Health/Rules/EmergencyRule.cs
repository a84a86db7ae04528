using Mainstay.Api;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Picks the root cause among the critical findings, and names its consequence and the ways out.</summary>
internal sealed class EmergencyRule(ClusterFacts cluster, PartitionRules partition, IReadOnlyList<HealthFinding> findings)
{
    /// <summary>Each of these can cause those after it.</summary>
    private static readonly string[] s_causes =
    [
        "no-quorum", "planning-fails", "no-fence-device", "fencing-fails", "node-unclean", "resource-blocked", CopyRules.Code,
        DatabaseRules.Waits, DatabaseRules.Blocked, "service-down", "service-unpromoted",
    ];

    private readonly List<HealthFinding> _outages =
        [.. findings.Where(finding => finding.Code is "service-down" or "service-unpromoted" or DatabaseRules.Blocked)];

    private HashSet<string> ServicesWithFailedStart => field ??= FindServicesWithFailedStart();

    /// <summary>The emergency of a node that cannot see the cluster.</summary>
    public static Emergency OfStoppedNode(HealthFinding finding, WayOutKind kind) => new(
        finding.Summary,
        Message.Of("emergency-unseen", "This node cannot tell whether the services run."),
        [ByCommand(finding) with { Kind = kind }],
        [finding.Key]);

    /// <summary>Returns null unless a finding is critical.</summary>
    public Emergency? Find()
    {
        // A service without a failure of its own usually waits for one that has failed.
        var root = findings.Where(finding => finding.Severity == HealthSeverity.Critical)
            .MinBy(finding => (RankOf(finding), finding.Evidence.Count == 0));
        if (root is null) return null;
        var (cause, ways) = root.Code switch
        {
            "no-quorum" => (partition.DescribeLostQuorum() ?? root.Summary, partition.WaysToQuorum()),
            "fencing-fails" when root.Subject != "on" => (DescribeFailedFencing(root.Node!), WaysToFence(root.Node!)),

            // A confirmation would overtake a fencing that is about to succeed.
            "node-unclean" when IsBeingFenced(root.Node!) => (DescribePendingFencing(root), [ByCommand(root)]),
            "node-unclean" => (root.Summary, [ByCommand(root), .. WaysAroundFencing(root.Node!)]),
            "no-fence-device" => (root.Summary, [AddDevice(), .. UncleanNodes().SelectMany(WaysAroundFencing)]),
            "resource-blocked" or "service-down" or "service-unpromoted" => (DescribeOutage(root), WaysToRun(root)),
            CopyRules.Code => (root.Summary, CopyRules.WaysOut(cluster, root)),
            DatabaseRules.Waits => (root.Summary, [ByCommand(root), AcceptLoss(root)]),
            _ => (root.Summary, [ByCommand(root)]),
        };
        var keys = findings.Where(finding => finding == root || FollowsFrom(root, finding)).Select(finding => finding.Key);
        return new Emergency(cause, Consequence(root), ways, [.. keys]);
    }

    private static int RankOf(HealthFinding finding) =>
        Array.IndexOf(s_causes, finding.Code) is >= 0 and var index ? index : s_causes.Length;

    private static WayOut ByCommand(HealthFinding finding) =>
        new(WayOutKind.Command, Message.Of("emergency-way-command", "Look into the cause, or remove it"), finding.Command)
        {
            Node = finding.Node,
            Resource = finding.Resource,
        };

    private static WayOut AcceptLoss(HealthFinding root)
    {
        var summary = Message.Of("emergency-way-accept-loss", "Only if no complete copy will return, promote another one");
        var command = $"{HealthRules.Command("mainstay database promote", root.Subject!)} NODE --accept-data-loss";
        return new WayOut(WayOutKind.Command, summary, command) { Resource = root.Resource, IsDangerous = true };
    }

    private static WayOut AddDevice() =>
        new(WayOutKind.AddDevice, Message.Of("emergency-way-add", "Add a fence device"), "mainstay stonith create NAME AGENT");

    private static WayOut CleanUp(string resource, Message summary) =>
        new(WayOutKind.CleanUp, summary, HealthRules.Command("mainstay resource cleanup", resource)) { Resource = resource };

    private static WayOut StopByHand(string resource)
    {
        var summary = Message.Of("emergency-way-stop", $"Stop {resource:resource} by hand, and then clean it up");
        return CleanUp(resource, summary) with { IsDangerous = true };
    }

    private static Message DescribePendingFencing(HealthFinding root) =>
        Message.Of("emergency-fencing-pending", $"{root.Summary:cause} The fencing is under way.");

    private static Message DescribeOthers(List<string> services) =>
        Message.Of("emergency-other-outages", $"Apart from that, a start of {HealthRules.Few(services):resources} has failed.");

    private Message DescribeOutage(HealthFinding root)
    {
        if (root.Evidence is [var failure, ..]) return Message.Of("emergency-failure", $"The {failure:failure}");
        return root.Code == "service-down" && FindDisabledPartner(root.Resource!) is { } partner
            ? Message.Of("emergency-partner-disabled", $"{root.Resource:resource} has to run with {partner:partner}, which is disabled.")
            : root.Summary;
    }

    private string? FindDisabledPartner(string service)
    {
        static IEnumerable<string> IdsOf(ClusterResource resource) =>
            ResourceStatus.Primitives(resource).Select(ResourceFamily.ConfiguredId);
        var own = cluster.State.Resources.Where(resource => resource.Id == service).SelectMany(IdsOf).ToList();
        var disabled = cluster.State.Resources.Where(resource => ResourceStatus.Primitives(resource).All(ResourceStatus.IsDisabled));
        var relations = new Readiness.ServiceRelations(cluster);
        return disabled.FirstOrDefault(resource => relations.BoundTo(IdsOf(resource)).Overlaps(own))?.Id;
    }

    private bool IsBeingFenced(string node) => cluster.Fencing.Any(entry => entry.Target == node && entry.State == "pending");

    private IEnumerable<string> UncleanNodes() => cluster.State.Nodes.Where(node => node.Unclean).Select(node => node.Name);

    private bool HasOwnCause(HealthFinding root, HealthFinding outage) =>
        root.Code != "no-quorum" && outage.Resource != root.Resource && ServicesWithFailedStart.Contains(outage.Resource!);

    private HashSet<string> FindServicesWithFailedStart()
    {
        var failed = cluster.State.FailedOperations.Where(failure => failure.Task == "start")
            .Select(failure => ResourceStatus.BaseId(failure.ResourceId))
            .ToHashSet(StringComparer.Ordinal);
        var primitives = cluster.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(primitive => primitive.ActiveNodes.Count == 0 && failed.Contains(ResourceFamily.ConfiguredId(primitive)));
        return primitives.Select(primitive => ResourceFamily.TopOf(primitive).Id).ToHashSet(StringComparer.Ordinal);
    }

    private bool FollowsFrom(HealthFinding root, HealthFinding finding)
    {
        if (root.Evidence.Contains(finding.Summary)) return true;
        if (root.Area == HealthArea.Service) return finding.Resource == root.Resource && RankOf(finding) < s_causes.Length;
        if (RankOf(root) == s_causes.Length) return false;
        return finding.Code switch
        {
            "node-unclean" or "node-offline" or PartitionRules.OutsideRing => root.Code == "no-quorum" || finding.Node == root.Node,
            "service-down" or "service-unpromoted" => !HasOwnCause(root, finding),
            _ => finding.Area == HealthArea.Resilience,
        };
    }

    private Message Consequence(HealthFinding root)
    {
        if (root.Code == "no-quorum" && partition.HasQuorumElsewhere)
        {
            return Message.Of("emergency-quorum-elsewhere", "The other side has quorum, so look for the services there.");
        }

        var outages = _outages.ToLookup(outage => HasOwnCause(root, outage), outage => outage.Resource!);
        var services = outages[false].ToList();
        var others = outages[true].ToList();
        if (root.Code == CopyRules.Code && !services.Contains(root.Resource!)) services.Add(root.Resource!);
        if (services.Count > 0)
        {
            var waiting = Message.Of(
                "emergency-services-wait",
                $"{services.Count:count} {(services.Count == 1 ? "service waits" : "services wait"):_} for recovery: "
                + $"{HealthRules.Few(services):resources}.");
            return others.Count == 0 ? waiting : Message.Of("emergency-two-parts", $"{waiting:first} {DescribeOthers(others):second}");
        }

        if (others.Count > 0) return DescribeOthers(others);
        return root.Code == "storage-fails"
            ? Message.Of("emergency-changes-fail", "No service is known to be down, but changes may wait or be refused.")
            : Message.Of("emergency-at-risk", "No service is known to be down, but the next failure may not be recovered safely.");
    }

    private Message DescribeFailedFencing(string node) => cluster.State.FindNode(node) is { Online: true }
        ? Message.Of("emergency-up-unfenceable", $"{node:node} still runs and must be fenced, but its fencing fails.")
        : Message.Of("emergency-lost-unfenceable", $"{node:node} is lost and cannot be fenced.");

    private List<WayOut> WaysToFence(string node)
    {
        var devices = cluster.Means.Devices.Where(device => device.IsMeans && device.Covers(node) != false).ToList();
        var lastTried = cluster.Fencing.Where(entry => entry.Target == node && entry.Device is not null)
            .MaxBy(entry => entry.Requested)?.Device;
        if ((devices.Find(device => device.Id == lastTried) ?? devices.FirstOrDefault())?.Id is not { } id)
        {
            return [AddDevice(), .. WaysAroundFencing(node)];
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

    private IEnumerable<WayOut> WaysAroundFencing(string node)
    {
        if (partition.IsKnownToRun(node)) return [partition.WayToRejoin(node)];
        if (cluster.State.FindNode(node) is not { Online: true })
        {
            var summary = Message.Of("emergency-way-confirm", $"Only if you have made sure that {node:node} is off, confirm that");
            var command = HealthRules.Command("mainstay stonith confirm", node);
            return [new WayOut(WayOutKind.ConfirmOff, summary, command) { Node = node, IsDangerous = true }];
        }

        return cluster.State.FailedOperations.Where(failure => failure.Node.Name == node && failure.Task == "stop")
            .Select(failure => ResourceStatus.BaseId(failure.ResourceId))
            .Distinct(StringComparer.Ordinal)
            .Select(StopByHand);
    }

    private static List<WayOut> WaysToRun(HealthFinding root)
    {
        var id = root.Resource!;
        var summary = Message.Of("emergency-way-explain", $"See why {id:resource} does not run");
        var explain = new WayOut(WayOutKind.Explain, summary, HealthRules.Command("mainstay explain", id)) { Resource = id };
        if (root.Code == "resource-blocked")
        {
            return [explain, StopByHand(id)];
        }

        var retry = CleanUp(id, Message.Of("emergency-way-retry", "Remove the cause, and then let the cluster try again"));
        return root.Evidence.Count > 0 ? [explain, retry] : [explain];
    }
}
