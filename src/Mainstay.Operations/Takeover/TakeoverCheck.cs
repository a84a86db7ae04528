using static Mainstay.Operations.Takeover.TakeoverFinding;

namespace Mainstay.Operations.Takeover;

/// <summary>Lists all that would not work in a takeover. It changes nothing.</summary>
public static class TakeoverCheck
{
    /// <summary>Checks a saved CIB.</summary>
    public static IReadOnlyList<TakeoverFinding> OfFile(TakeoverCib cib, ClusterStack target)
    {
        var findings = TakeoverCibRules.Check(cib, target);
        findings.Add(Unknown(Message.Of(
            "takeover-hosts-unknown",
            "a file does not show packages, agents, corosync.conf, votes, sbd, booth or other users of Corosync: "
            + "run the check on a node too")));
        return Sorted(findings);
    }

    /// <summary>Checks a running cluster and its hosts.</summary>
    public static IReadOnlyList<TakeoverFinding> OfCluster(ITakeoverHosts hosts, ClusterStack target) => Survey(hosts, target).Findings;

    /// <summary>Checks a running cluster, and decides how its ring is changed.</summary>
    internal static (IReadOnlyList<TakeoverFinding> Findings, RingPlan Ring) Survey(ITakeoverHosts hosts, ClusterStack target)
    {
        var findings = new List<TakeoverFinding>();
        var rings = new OrderedDictionary<string, RunningRing>(StringComparer.Ordinal);
        TakeoverCib? cib = null;
        foreach (var node in hosts.Nodes)
        {
            Attempt(findings, () => cib ??= hosts.ReadCib(node));
            Attempt(findings, () =>
            {
                if (!hosts.IsInstalled(node, target)) rings[node] = hosts.ReadRunningRing(node, target);
            });
        }

        var ring = new TakeoverRingRules(rings, cib?.MemberNames() ?? [], findings).Plan(target);
        foreach (var node in hosts.Nodes) Attempt(findings, () => findings.AddRange(OfNode(hosts, node, target, cib, ring)));
        if (cib is not null) findings.AddRange(TakeoverCibRules.Check(cib, target));
        return (Sorted(findings), ring);
    }

    private static IEnumerable<TakeoverFinding> OfNode(
        ITakeoverHosts hosts, string node, ClusterStack target, TakeoverCib? cib, RingPlan ring)
    {
        var findings = hosts.Inspect(node, target, cib, ring).ToList();
        if (hosts.ReadRing(node) != new RingSight(hosts.Nodes.Count, HasAllVotes: true, IsQuorate: true))
        {
            findings.Add(Problem(Message.Of(
                "takeover-votes-missing",
                "the vote of a node or of the quorum device is missing: see 'corosync-quorumtool'")));
        }

        return findings.Select(finding => finding with { Node = node });
    }

    private static void Attempt(List<TakeoverFinding> findings, Action look)
    {
        try
        {
            look();
        }
        catch (CommandFailure failure)
        {
            findings.Add(Unknown(failure.Reason));
        }
    }

    private static List<TakeoverFinding> Sorted(List<TakeoverFinding> findings) =>
        [.. findings.Distinct().OrderBy(finding => finding.Severity)];
}
