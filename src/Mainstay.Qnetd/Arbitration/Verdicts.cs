using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Arbitration;

/// <summary>
/// Decides which partition should have the vote (spec/qdevice-wire.md section 6). <see cref="ArbitratedCluster"/>
/// decides when it is safe to grant it.
/// </summary>
internal static class Verdicts
{
    /// <summary>
    /// Whether all clients have the same configuration, and each reports the same ring as the clients that it sees.
    /// </summary>
    public static bool IsStable(List<ArbiterClient> clients)
    {
        foreach (var client in clients)
        {
            if (!client.Configured.SequenceEqual(clients[0].Configured)) return false;
            var seen = clients.Where(other => client.Sees(other.NodeId));
            if (seen.Any(other => other.Ring != client.Ring || !other.Members.SequenceEqual(client.Members)))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>The winning side of ffsplit; empty for none.</summary>
    /// <param name="clients">The clients, whose reports must be stable.</param>
    /// <param name="tie">The tie breaker.</param>
    /// <param name="active">The side that has won before.</param>
    public static uint[] FiftyFifty(List<ArbiterClient> clients, QnetTieBreaker tie, uint[] active)
    {
        var keepsActive = clients.TrueForAll(client => client.KeepsActive);
        var candidates = clients.Where(client => 2 * client.Members.Length >= client.Configured.Length);

        // The criteria are compared in this order.
        var winner = candidates.MaxBy(client => (
            HasMajority: 2 * client.Members.Length > client.Configured.Length,
            Score: clients.Sum(other => client.Sees(other.NodeId) ? other.Score : 0),
            Connected: clients.Count(other => client.Sees(other.NodeId)),
            WasActive: keepsActive && active.Contains(client.NodeId),
            HasTieBreaker: client.Sees(tie.Among(client.Configured))));
        return winner?.Members ?? [];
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
        var sides = clients.GroupBy(other => other.Ring).ToList();
        var winner = Only(side => side.Sum(member => member.Score)) ?? Only(side => side.Count())
            ?? clients.Find(candidate => candidate.NodeId == tie.Among(clients.Select(other => other.NodeId)))?.Ring;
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
        if (client.Members.Length == 2 || clients.Find(peer => peer != client) is not { } other) return QnetVote.Ack;
        var wins = client.Score == other.Score ? tie.Among([client.NodeId, other.NodeId]) == client.NodeId : client.Score > other.Score;
        return wins ? QnetVote.Ack : QnetVote.Nack;
    }

    private static bool IsLate(ArbiterClient client, List<ArbiterClient> clients) =>
        client.IsNewcomer && clients.Exists(other => other.Ring != client.Ring && other.Verdict == QnetVote.Ack);
}
