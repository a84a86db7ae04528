namespace Mainstay.Operations;

/// <summary>The votes as a host tells them, in the text of the quorum tool (spec/pcsd-protocol.md section 3.3).</summary>
/// <param name="Spare">By how many votes the quorum is exceeded; negative without quorum.</param>
/// <param name="Votes">Of the members of its ring, by name.</param>
/// <param name="DeviceVotes">What a quorum device adds now.</param>
public sealed record QuorumReport(int Spare, Dictionary<string, int> Votes, int DeviceVotes)
{
    /// <summary>Asks a host; null where its ring does not run.</summary>
    public static QuorumReport? Ask(Peers peers, string host)
    {
        var (total, needed, isQuorate, votes) = (0, 0, false, new Dictionary<string, int>(StringComparer.Ordinal));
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

        return votes.Count == 0 ? null : new QuorumReport(isQuorate ? Math.Max(0, total - needed) : -1, votes, total - votes.Values.Sum());
    }

    /// <summary>Whether nodes that stay would lose the quorum that they have.</summary>
    public static bool IsLostWithout(Peers peers, IReadOnlyList<string> leaving) => Peers.Each(leaving, name => Ask(peers, name))
        .Exists(answer => answer.Value is { Spare: >= 0 } report && !report.Votes.Keys.All(leaving.Contains)
            && report.Votes.Where(node => leaving.Contains(node.Key, StringComparer.Ordinal)).Sum(node => node.Value) > report.Spare);

    /// <summary>Whether members would lose the quorum that they have as soon as a longer list of nodes is in force.</summary>
    public static bool IsLostUnder(Peers peers, IReadOnlyList<string> members, CorosyncConf conf)
    {
        var ofNodes = conf.Nodes.Sum(node => int.TryParse(node["quorum_votes"], out var votes) ? votes : 1);
        var ofDevice = conf.Device is not { } device ? 0 : int.TryParse(device["votes"], out var given) ? given : conf.Nodes.Count - 1;
        var needed = conf.Find("quorum")?["two_node"] == "1" ? 1 : ((ofNodes + ofDevice) / 2) + 1;
        return Peers.Each(members, name => Ask(peers, name))
            .Exists(answer => answer.Value is { Spare: >= 0 } report && report.Votes.Values.Sum() + report.DeviceVotes < needed);
    }
}
