using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Quorum;

/// <summary>The votes of the ring that a host is in.</summary>
/// <param name="Node">The name that the host has in <paramref name="Votes"/>. A command may call it by another one.</param>
/// <param name="Spare">By how many votes the quorum is exceeded; negative without quorum.</param>
/// <param name="Votes">The votes of the ring's members, by name.</param>
/// <param name="DeviceVotes">What a quorum device adds now.</param>
public sealed record QuorumReport(string Node, int Spare, Dictionary<string, int> Votes, int DeviceVotes)
{
    /// <summary>Whether the ring has quorum.</summary>
    public bool IsQuorate => Spare >= 0;

    /// <summary>Whether the ring keeps a node out that has disturbed it repeatedly.</summary>
    public bool HoldsNodesOut { get; init; }

    /// <summary>Identifies the settings with which the host's ring daemon runs.</summary>
    public RingFingerprints Fingerprints { get; init; }

    /// <summary>Asks a host. The result is null if the host says that its ring does not run, or counts no votes.</summary>
    /// <exception cref="HostException">The host does not answer, or its answer is unreadable.</exception>
    public static QuorumReport? Ask(Peers peers, string host)
    {
        try
        {
            return Of(host, peers.Ask(host, OwnCalls.Ring.With(NoData.Value)));
        }
        catch (HostException failure) when (failure.Layer is HostLayer.Version or HostLayer.Permission)
        {
            // pcsd and releases before 0.3.0 have only the text. So has a login without the permission 'full'.
            return ParseToolText(host, peers.Call(host, "get_quorum_info"));
        }
    }

    private static QuorumReport? Of(string host, RingSummary ring)
    {
        if (ring.Quorum is not { Quorum: > 0 } totals) return null;
        var votes = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var node in ring.Nodes.Where(node => node.Online)) votes[node.Name] = node.Votes;
        var name = ring.Nodes.FirstOrDefault(node => node.Id == ring.LocalNodeId)?.Name ?? host;
        return Of(name, totals, votes) with
        {
            Fingerprints = RingFingerprints.Of(ring.Counters),
            HoldsNodesOut = ring.HeldOut is { Count: > 0 },
        };
    }

    private static QuorumReport Of(string node, RingSummaryVotes totals, Dictionary<string, int> votes)
    {
        var spare = totals.Quorate ? Math.Max(0, totals.Votes - totals.Quorum) : -1;
        return new QuorumReport(node, spare, votes, DeviceVotes: totals.Votes - votes.Values.Sum());
    }

    /// <summary>Reads the text of the quorum tool (spec/pcsd-protocol.md section 3.3).</summary>
    private static QuorumReport? ParseToolText(string host, string text)
    {
        if (text.Trim() == InspectionCalls.RingIsDown) return null;

        bool? isQuorate = null;
        int? members = null;
        int? total = null;
        int? needed = null;
        var own = host;
        var votes = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var line in text.Split('\n'))
        {
            switch (line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                case ["Quorum", "provider:"]: return null;
                case ["Quorate:", ("Yes" or "No") and var word]: isQuorate = word == "Yes"; break;
                case ["Nodes:", var word] when int.TryParse(word, out var number): members = number; break;
                case ["Total", "votes:", var word] when int.TryParse(word, out var number): total = number; break;
                case ["Quorum:", var word, ..] when int.TryParse(word, out var number): needed = number; break;
                case [[>= '1' and <= '9', ..], var word, _, var name, .. var marks] when int.TryParse(word, out var number):
                    votes[name] = number;
                    if (marks is ["(local)"]) own = name;
                    break;
            }
        }

        if (isQuorate is null || total is null || needed is null || votes.Count != members)
        {
            throw new HostException(Message.Of(
                "quorum-answer-unreadable", "its answer about the votes is unreadable: run 'corosync-quorumtool -s' there"));
        }

        return Of(own, new RingSummaryVotes(isQuorate.Value, total.Value, needed.Value), votes);
    }
}
