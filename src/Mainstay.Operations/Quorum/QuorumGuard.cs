using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Quorum;

/// <summary>
/// Decides whether a change would cost the cluster its quorum. Each method returns null if the change is safe, the caller's
/// error if the quorum would be lost, and an error with the cause if the votes are unknown.
/// </summary>
public static class QuorumGuard
{
    /// <summary>Checks whether the nodes that stay would lose the quorum that they have.</summary>
    public static Report? CheckLeaving(Peers peers, IReadOnlyList<string> leaving, Report loss)
    {
        // A mistake in corosync.conf must not keep a node from being stopped.
        var members = Peers.Try(peers.Local.Paths.Name, _ => peers.Local.Paths.ReadConf()).Value?.NodeNames;
        if (members is { Count: > 0 } && leaving.ToHashSet(StringComparer.Ordinal).SetEquals(members)) return null;

        var answers = Ask(peers, leaving);
        var names = answers.Select(answer => answer.Value?.Node ?? answer.Name).ToHashSet(StringComparer.Ordinal);
        return Judge(answers, ring => NeedsVotesOf(ring, names), loss);
    }

    /// <summary>Checks whether members would lose their quorum as soon as a longer list of nodes is in force.</summary>
    public static Report? CheckGrowth(Peers peers, IReadOnlyList<string> members, CorosyncConf conf, Report loss) =>
        Judge(Ask(peers, members), ring => ring.Votes.Values.Sum() + ring.DeviceVotes < VotesNeeded(conf), loss);

    /// <summary>Checks whether members would lose their quorum without the quorum device.</summary>
    public static Report? CheckDeviceStop(Peers peers, IReadOnlyList<string> members, Report loss) =>
        Judge(Ask(peers, members), ring => ring.DeviceVotes > ring.Spare, loss);

    /// <summary>The error about hosts that may be in a ring with quorum, and have not reported its votes, or null.</summary>
    internal static Report? FindUnknown(List<PeerAnswer<QuorumReport?>> answers)
    {
        // A ring with quorum accounts for every silent host, because that host is either in it or does not count for it.
        var rings = answers.Select(answer => answer.Value).OfType<QuorumReport>().ToList();
        var causes = answers
            .Where(answer => !rings.Exists(ring => ring.IsQuorate || ring.Votes.ContainsKey(answer.Name)))
            .Select(answer => answer.Problem)
            .OfType<Message>()
            .ToList();
        if (causes.Count == 0) return null;
        return Report.Error(
            "quorum-effect-unknown",
            $"Unable to determine whether this will cause a loss of the quorum ({Message.Join(ListStyle.Clauses, causes):causes})");
    }

    private static List<PeerAnswer<QuorumReport?>> Ask(Peers peers, IReadOnlyList<string> hosts) =>
        Peers.Each(hosts, host => QuorumReport.Ask(peers, host));

    private static Report? Judge(List<PeerAnswer<QuorumReport?>> answers, Func<QuorumReport, bool> isLost, Report loss) =>
        answers.Exists(answer => answer.Value is { IsQuorate: true } ring && isLost(ring)) ? loss : FindUnknown(answers);

    private static int VotesNeeded(CorosyncConf conf)
    {
        if (conf.Find("quorum")?["two_node"] == "1") return 1;
        var total = conf.Nodes.Sum(node => int.TryParse(node["quorum_votes"], out var votes) ? votes : 1);
        if (conf.Device is { } device)
        {
            total += int.TryParse(device["votes"], out var given) ? given : conf.Nodes.Count - 1;
        }

        return (total / 2) + 1;
    }

    private static bool NeedsVotesOf(QuorumReport ring, HashSet<string> leaving)
    {
        // If the whole ring leaves, no node stays that could lose the quorum.
        if (leaving.IsSupersetOf(ring.Votes.Keys)) return false;
        return ring.Votes.Where(node => leaving.Contains(node.Key)).Sum(node => node.Value) > ring.Spare;
    }
}
