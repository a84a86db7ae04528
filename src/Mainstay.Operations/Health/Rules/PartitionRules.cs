using Mainstay.Api;
using Mainstay.Operations.Quorum;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>
/// Says why this partition lacks nodes or quorum, and what ends that. A missing node is usually off, but that is a guess. It gives way
/// to all that is known of the node, and nobody is asked to vouch for a node that is known to run.
/// </summary>
/// <param name="cluster">The cluster.</param>
/// <param name="surveyed">The nodes that a current survey has found running outside the ring.</param>
internal sealed class PartitionRules(ClusterFacts cluster, IReadOnlyList<OutsideMember> surveyed)
{
    /// <summary>The code of a node that runs the cluster outside this node's ring.</summary>
    public const string OutsideRing = "node-outside-ring";

    private const string StartAll = "mainstay cluster start --all";
    private const string ShowLinks = "corosync-cfgtool -s";

    private readonly List<OutsideMember> _outside =
        [.. surveyed.Where(member => cluster.MissingFromRing.Contains(member.Node, StringComparer.Ordinal))];

    public static Message NoQuorumSummary { get; } =
        Message.Of("problem-no-quorum", "This partition has no quorum: start more nodes, or fix their links.");

    /// <summary>Whether another partition is known to have quorum, so that it may run the services.</summary>
    public bool HasQuorumElsewhere => IsOutvoted || _outside.Exists(member => member.HasQuorum);

    private bool IsOutvoted => cluster.Ring.Arbiter is { Stand: ArbiterStand.VotesForOthers };

    /// <summary>The nodes that are not online, and of which nothing more is known.</summary>
    private List<string> Unreachable =>
    [
        .. cluster.State.Nodes.Where(node => node is { Kind: NodeKind.Cluster, Online: false } && !IsKnownToRun(node.Name))
            .Select(node => node.Name),
    ];

    public IEnumerable<HealthFinding> Find() =>
        cluster.State.HasQuorum ? _outside.Select(OfOutside) : _outside.Select(OfOutside).Prepend(NoQuorum());

    /// <summary>Whether a node that is missing from the ring is known to run the cluster.</summary>
    public bool IsKnownToRun(string node) => _outside.Exists(member => member.Node == node);

    /// <summary>Whether a finding only guesses what another one knows.</summary>
    public bool IsGuess(HealthFinding finding) => finding is { Code: "node-offline", Node: { } node } && IsKnownToRun(node);

    /// <summary>The cause of the lost quorum, or null if no more is known than that it is lost.</summary>
    public Message? DescribeLostQuorum()
    {
        var unreachable = Unreachable;
        if (_outside.Count == 0 && cluster.Ring.Arbiter is null)
        {
            if (unreachable.Count == 0) return null;
            return Message.Of(
                "emergency-no-quorum", $"This partition has no quorum, because it cannot reach {HealthRules.Few(unreachable):nodes}.");
        }

        var reasons = new List<Message>();
        var running = _outside.ConvertAll(member => member.Node);
        if (unreachable.Count > 0) reasons.Add(Message.Of("quorum-cannot-reach", $"it cannot reach {HealthRules.Few(unreachable):nodes}"));
        if (running.Count > 0)
        {
            reasons.Add(Message.Of("quorum-runs-apart", $"the cluster runs apart from it on {HealthRules.Few(running):nodes}"));
        }

        if (cluster.Ring.Arbiter is { } arbiter) reasons.Add(arbiter.Describe());
        var cause = Message.Of(
            "emergency-no-quorum-because", $"This partition has no quorum: {Message.Join(ListStyle.Clauses, reasons):reasons}.");
        return _outside.Find(member => member.Mismatch is not null)?.Mismatch is { } mismatch
            ? Message.Of("emergency-two-parts", $"{cause:first} {mismatch.Describe():second}")
            : cause;
    }

    /// <summary>The ways back to quorum, the safest first.</summary>
    public List<WayOut> WaysToQuorum()
    {
        var ways = _outside.Select(member => WayToRejoin(member.Node)).DistinctBy(way => way.Command, StringComparer.Ordinal).ToList();
        if (IsOutvoted) return ways.Count > 0 ? ways : [RepairLinks(), AskArbiterAgain()];
        if (Unreachable.Count > 0 || (ways.Count == 0 && cluster.Ring.Arbiter is null))
        {
            var start = Message.Of("emergency-way-start", "Switch the missing nodes on or repair their links, and start them");
            ways.Add(new WayOut(WayOutKind.StartNode, start, StartAll));
        }

        if (cluster.Ring.Arbiter is { } arbiter)
        {
            var summary = Message.Of("emergency-way-arbiter", $"Bring the vote of the arbiter {arbiter.Host:host} back");
            ways.Add(new WayOut(WayOutKind.Command, summary, "mainstay quorum device status"));
        }

        if (CommandToGoOnAlone() is { } command)
        {
            var summary = cluster.MissingFromRing.Count > 0
                ? Message.Of("emergency-way-alone", "Only if the missing nodes are off and stay off, continue without them")
                : Message.Of("emergency-way-all-present", "Continue without the missing votes, since all nodes are present");
            ways.Add(new WayOut(WayOutKind.ContinueWithoutQuorum, summary, command) { IsDangerous = true });
        }

        return ways;
    }

    /// <summary>The way to bring a node into the ring for which <see cref="IsKnownToRun"/> holds.</summary>
    public WayOut WayToRejoin(string node)
    {
        if (_outside.Find(member => member.Node == node)?.Mismatch is { } mismatch)
        {
            var summary = Message.Of("emergency-way-same-settings", "Let all rings run with the same settings");
            return new WayOut(WayOutKind.Command, summary, mismatch.Remedy()) { Node = node };
        }

        if (!IsHeldOut(node)) return RepairLinks();
        var heldOut = Message.Of("emergency-way-held-out", $"See why the ring holds {node:node} out, and for how long");
        return new WayOut(WayOutKind.Command, heldOut, "mainstay ring status") { Node = node };
    }

    private static WayOut RepairLinks() =>
        new(WayOutKind.Command, Message.Of("emergency-way-links", "Repair the network between the nodes"), ShowLinks);

    // With lms, the arbiter revises a refusal only when the node asks again.
    private static WayOut AskArbiterAgain() => new(
        WayOutKind.Command,
        Message.Of("emergency-way-ask-again", "If the other side has failed since, ask the arbiter again"),
        "systemctl restart mainstay-qdevice");

    private bool IsHeldOut(string node) => cluster.Ring.HeldOut.Any(held => held.Node == node);

    /// <summary>
    /// Two nodes have no third one that could fence, and the loss of the arbiter with a node is that of a site with its fence devices.
    /// Both need the command that also confirms. Otherwise the cluster gets quorum and fences by itself.
    /// </summary>
    private string? CommandToGoOnAlone()
    {
        if (cluster.Ring.Votes is not { } votes || IsOutvoted || _outside.Count > 0) return null;

        // A partition that has enough votes and still no quorum waits for all nodes.
        var present = votes.Members.Values.Sum();
        var needsUnblock = cluster.HasQuorumDevice || present >= votes.Needed;
        if (needsUnblock) return "mainstay quorum unblock";
        var option = LostNodePower.Switchable(cluster.State, cluster.Means).Count > 0 ? " --switch-off" : "";
        return $"mainstay quorum expected-votes {present}{option}";
    }

    private HealthFinding NoQuorum()
    {
        List<Message> evidence = [.. RingRules.Describe(cluster.Ring.Votes)];
        if (CommandToGoOnAlone() is { } command)
        {
            evidence.Add(Message.Of("health-quorum-alone", $"If the missing nodes are off and will stay off, run '{command:command}'."));
        }

        return new HealthFinding("no-quorum", Critical, HealthArea.Cluster, NoQuorumSummary)
        {
            Evidence = evidence,
            Command = WaysToQuorum()[0].Command,
        };
    }

    private HealthFinding OfOutside(OutsideMember member)
    {
        var summary = member.HasQuorum
            ? Message.Of("health-outside-with-quorum", $"{member.Node:node} runs the cluster with quorum, but is not in this node's ring.")
            : Message.Of("health-outside", $"{member.Node:node} runs the cluster, but is not in this node's ring.");
        if (member.Mismatch is { } mismatch) summary = Message.Of("emergency-two-parts", $"{summary:first} {mismatch.Describe():second}");
        return new HealthFinding(OutsideRing, Warning, HealthArea.Link, summary)
        {
            Node = member.Node,
            Command = WayToRejoin(member.Node).Command,
        };
    }
}
