using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Arbitration;

/// <summary>
/// Who should have the vote (spec/qdevice-wire.md section 6). When it can be given is <see cref="ArbitratedCluster"/>'s matter.
/// </summary>
internal static class Verdicts
{
    /// <summary>Whether all have one configuration, and each has the ring of those that it sees.</summary>
    public static bool IsStable(List<ArbiterClient> clients) =>
        clients.TrueForAll(one => one.Configured.SequenceEqual(clients[0].Configured)
        && clients.TrueForAll(other => !one.Sees(other.NodeId) || (other.Ring == one.Ring && other.Members.SequenceEqual(one.Members))));

    /// <summary>The winning side of ffsplit; empty for none.</summary>
    /// <param name="clients">Stable ones.</param>
    /// <param name="tie">The tie breaker.</param>
    /// <param name="active">The side that has won before.</param>
    public static uint[] FiftyFifty(List<ArbiterClient> clients, QnetTieBreaker tie, uint[] active)
    {
        var keepsActive = clients.TrueForAll(one => one.KeepsActive);
        return clients.Where(one => 2 * one.Members.Length >= one.Configured.Length).MaxBy(one => (
            2 * one.Members.Length > one.Configured.Length,
            clients.Sum(other => one.Sees(other.NodeId) ? other.Score : 0),
            clients.Count(other => one.Sees(other.NodeId)),
            keepsActive && active.Contains(one.NodeId),
            one.Sees(tie.Among(one.Configured))))?.Members ?? [];
    }

    /// <summary>The verdict of lms on one client.</summary>
    public static QnetVote LastManStanding(ArbiterClient client, List<ArbiterClient> clients, QnetTieBreaker tie)
    {
        if (clients.Exists(other => other.Ring != client.Ring && (client.Sees(other.NodeId) || other.Sees(client.NodeId))))
        {
            return QnetVote.WaitForReply;
        }

        if (IsLate(client, clients)) return QnetVote.Nack;
        client.IsNewcomer = false;
        var sides = clients.GroupBy(one => one.Ring).ToList();
        var winner = Only(side => side.Sum(one => one.Score)) ?? Only(side => side.Count())
            ?? clients.Find(one => one.NodeId == tie.Among(clients.Select(other => other.NodeId)))?.Ring;
        return winner == client.Ring ? QnetVote.Ack : QnetVote.Nack;

        QnetRing? Only(Func<IEnumerable<ArbiterClient>, int> weight)
        {
            var most = sides.Max(weight);
            return sides.FindAll(side => weight(side) == most) is [var best] ? best.Key : null;
        }
    }

    /// <summary>The verdict of 2nodelms on one client.</summary>
    public static QnetVote TwoNodes(ArbiterClient client, List<ArbiterClient> clients, QnetTieBreaker tie)
    {
        if (client.Members.Length == 1 && IsLate(client, clients)) return QnetVote.Nack;
        client.IsNewcomer = false;
        if (client.Members.Length == 2 || clients.Find(one => one != client) is not { } other) return QnetVote.Ack;
        var wins = client.Score == other.Score ? tie.Among([client.NodeId, other.NodeId]) == client.NodeId : client.Score > other.Score;
        return wins ? QnetVote.Ack : QnetVote.Nack;
    }

    private static bool IsLate(ArbiterClient client, List<ArbiterClient> clients) =>
        client.IsNewcomer && clients.Exists(other => other.Ring != client.Ring && other.Verdict == QnetVote.Ack);
}
