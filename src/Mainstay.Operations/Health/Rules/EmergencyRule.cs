using Mainstay.Api;
using Mainstay.Operations.Health.Verdicts;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Takes the root cause from what blocks the services, and names its consequence and the ways out.</summary>
internal sealed class EmergencyRule(
    PartitionRules partition, ClusterBlockers general, IReadOnlyList<ServiceVerdict> services, IReadOnlyList<HealthFinding> findings)
{
    private const int OtherCausesMax = 2;

    private readonly List<ServiceVerdict> _down = [.. services.Where(service => service.Blockers.Count > 0)];

    /// <summary>The emergency of a node that cannot see the cluster.</summary>
    public static Emergency OfStoppedNode(HealthFinding finding, WayOutKind kind) => new(
        finding.Summary,
        Message.Of("emergency-unseen", "This node cannot tell whether the services run."),
        [Ways.ByCommand(finding) with { Kind = kind }],
        [finding.Key]);

    /// <summary>Returns null unless a finding is critical.</summary>
    public Emergency? Find()
    {
        var critical = findings.Where(finding => finding.Severity == HealthSeverity.Critical).ToList();
        if (critical.Count == 0) return null;

        // The way out of a maintenance would let the cluster choose between the two copies.
        if (critical.Find(finding => finding.Code == "runs-twice") is { } twice) return Of(twice);
        var causes = GeneralCauses().Concat(_down.Select(service => service.Blockers[0]));
        if (causes.Where(cause => cause.Kind != BlockerKind.Starting).MinBy(cause => cause.Kind) is not { } root) return Of(critical[0]);

        var waiting = _down.FindAll(service =>
            service.Blockers[0].Summary == root.Summary || service.Blockers[0].Kind == BlockerKind.Starting);
        var others = _down.Except(waiting).GroupBy(service => service.Blockers[0].Summary).ToList();
        var blockers = waiting.SelectMany(service => service.Blockers)
            .Concat(others.Take(OtherCausesMax).SelectMany(group => group.First().Blockers))
            .Where(blocker => blocker.Kind != BlockerKind.Starting);
        var ways = blockers.Prepend(root).SelectMany(blocker => blocker.WaysOut)
            .DistinctBy(way => way.Command, StringComparer.Ordinal)
            .OrderBy(way => way.IsDangerous);
        var keys = findings.Where(finding => FollowsFrom(root, waiting, finding)).Select(finding => finding.Key);
        return new Emergency(root.Summary, Consequence(root, waiting, others), [.. ways], [.. keys])
        {
            Kind = root.Kind,
        };
    }

    /// <summary>The causes that are an emergency even if all services still run.</summary>
    private IEnumerable<Blocker> GeneralCauses()
    {
        var stopsFencing = general.Fencings.Exists(fencing => fencing.Node is not null);
        return general.OfAllServices
            .Where(blocker => blocker.Kind < BlockerKind.Maintenance || (blocker.Kind == BlockerKind.Maintenance && stopsFencing))
            .Concat(general.Fencings.Select(fencing => fencing.Blocker));
    }

    private Emergency Of(HealthFinding root)
    {
        var consequence = root.Code == "storage-fails" && _down.Count == 0
            ? Message.Of("emergency-changes-fail", "No service is known to be down, but changes may wait or be refused.")
            : DescribeWaiting(_down);
        List<WayOut> ways = root.Code == "resource-blocked"
            ? [Ways.Explain(root.Resource!), Ways.StopByHand(root.Resource!)]
            : [Ways.ByCommand(root)];
        return new Emergency(root.Summary, consequence, ways, [root.Key]);
    }

    private bool FollowsFrom(Blocker root, List<ServiceVerdict> waiting, HealthFinding finding)
    {
        var isOfWaitingService = waiting.Exists(service => service.Includes(finding.Resource));
        var isOfRootNode = root.Kind is BlockerKind.Quorum or BlockerKind.Maintenance
            || general.Fencings.Exists(fencing => fencing.Blocker == root && (fencing.Node is null || fencing.Node.Name == finding.Node));
        return finding.Code switch
        {
            "service-down" or "service-unpromoted" or CopyRules.Code => isOfWaitingService,
            DatabaseRules.Waits or DatabaseRules.Blocked or DatabaseRules.Electing => isOfWaitingService,
            VolumeRules.Waits or VolumeRules.Blocked or VolumeRules.Electing => isOfWaitingService,
            "node-unclean" or "node-offline" or "fencing-fails" or PartitionRules.OutsideRing => isOfRootNode,
            "operation-failed" => root.Summary.Arguments.Any(argument => argument.Message == finding.Summary),
            "no-quorum" => root.Kind == BlockerKind.Quorum,
            "maintenance-mode" => root.Kind == BlockerKind.Maintenance,
            _ => finding.Summary == root.Summary || (finding.Area == HealthArea.Resilience && root.Kind <= BlockerKind.Fencing),
        };
    }

    private Message Consequence(Blocker root, List<ServiceVerdict> waiting, List<IGrouping<Message, ServiceVerdict>> others)
    {
        if (root.Kind == BlockerKind.Quorum && partition.HasQuorumElsewhere)
        {
            return Message.Of("emergency-quorum-elsewhere", "The other side has quorum, so look for the services there.");
        }

        var sentences = others.Take(OtherCausesMax).Select(DescribeOthers).ToList();
        if (waiting.Count > 0 || others.Count == 0) sentences.Insert(0, DescribeWaiting(waiting));
        if (others.Skip(OtherCausesMax).SelectMany(group => group).ToList() is [_, ..] rest)
        {
            sentences.Add(Message.Of("emergency-also-down", $"Also down: {NamesOf(rest):resources}."));
        }

        return Message.Join(ListStyle.Sentences, sentences);
    }

    private static Message NamesOf(IEnumerable<ServiceVerdict> verdicts) => HealthRules.Few([.. verdicts.Select(service => service.Name)]);

    private static Message DescribeOthers(IGrouping<Message, ServiceVerdict> group) => Message.Of(
        "emergency-other-cause",
        $"{NamesOf(group):resources} {(group.Count() == 1 ? "has" : "have"):_} another cause: {Sentence(group.Key):cause}");

    // The sentence of a failure ends with the agent's own words.
    private static Message Sentence(Message cause) => cause.Text.EndsWith('.') ? cause : Message.Of("sentence", $"{cause:text}.");

    private Message DescribeWaiting(List<ServiceVerdict> waiting)
    {
        if (waiting.Count > 0)
        {
            return Message.Of(
                "emergency-services-wait",
                $"{waiting.Count:count} {(waiting.Count == 1 ? "service waits" : "services wait"):_} for recovery: "
                + $"{NamesOf(waiting):resources}.");
        }

        var unknown = services.Where(service => service is { IsSwitchedOff: false, Runs.Answer: not VerdictAnswer.Yes }).ToList();
        return unknown.Count > 0
            ? Message.Of("emergency-services-unknown", $"It is unknown whether these services run: {NamesOf(unknown):resources}.")
            : Message.Of("emergency-at-risk", "No service is known to be down, but the next failure may not be recovered safely.");
    }
}
