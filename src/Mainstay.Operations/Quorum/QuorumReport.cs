using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Quorum;

/// <summary>
/// The votes as a host tells them, in the text of the quorum tool (spec/pcsd-protocol.md section 3.3).
/// </summary>
/// <param name="Spare">By how many votes the quorum is exceeded; negative without quorum.</param>
/// <param name="Votes">Of the members of its ring, by name.</param>
/// <param name="DeviceVotes">What a quorum device adds now.</param>
public sealed record QuorumReport(int Spare, Dictionary<string, int> Votes, int DeviceVotes)
{
    /// <summary>Asks a host; null where its ring does not run.</summary>
    public static QuorumReport? Ask(Peers peers, string host)
    {
        var total = 0;
        var needed = 0;
        var isQuorate = false;
        var votes = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var line in peers.Call(host, "get_quorum_info").Split('\n'))
        {
            switch (line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                case ["Quorate:", "Yes"]: isQuorate = true; break;
                case ["Total", "votes:", var text] when int.TryParse(text, out var number): total = number; break;
                case ["Quorum:", var text, ..] when int.TryParse(text, out var number): needed = number; break;
                case [[>= '1' and <= '9', ..], var text, _, var name, ..] when int.TryParse(text, out var number):
                    votes[name] = number;
                    break;
            }
        }

        if (votes.Count == 0) return null;
        var spare = isQuorate ? Math.Max(0, total - needed) : -1;
        return new QuorumReport(spare, votes, DeviceVotes: total - votes.Values.Sum());
    }

    /// <summary>Whether nodes that stay would lose the quorum that they have.</summary>
    public static bool IsLostWithout(Peers peers, IReadOnlyList<string> leaving) =>
        AskQuorate(peers, leaving).Any(ring => ring.NeedsVotesOf(leaving));

    /// <summary>Whether members would lose their quorum as soon as a longer list of nodes is in force.</summary>
    public static bool IsLostUnder(Peers peers, IReadOnlyList<string> members, CorosyncConf conf)
    {
        var needed = VotesNeeded(conf);
        return AskQuorate(peers, members).Any(ring => ring.Votes.Values.Sum() + ring.DeviceVotes < needed);
    }

    private static IEnumerable<QuorumReport> AskQuorate(Peers peers, IReadOnlyList<string> hosts) =>
        Peers.Each(hosts, host => Ask(peers, host))
            .Select(answer => answer.Value)
            .OfType<QuorumReport>()
            .Where(ring => ring.Spare >= 0);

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

    private bool NeedsVotesOf(IReadOnlyList<string> leaving)
    {
        // If the whole ring leaves, no node stays that could lose the quorum.
        if (Votes.Keys.All(leaving.Contains)) return false;
        return Votes.Where(node => leaving.Contains(node.Key, StringComparer.Ordinal)).Sum(node => node.Value) > Spare;
    }
}
