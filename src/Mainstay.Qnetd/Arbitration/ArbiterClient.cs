using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Arbitration;

/// <summary>A connection, and what the node behind it has told.</summary>
internal sealed class ArbiterClient(long connection, string address)
{
    /// <summary>Longer than any arbiter runs.</summary>
    public const long ForeverMs = long.MaxValue / 4;

    public long Connection => connection;

    public string Address => address;

    public string? ClusterName { get; set; }

    /// <summary>Null until it is admitted.</summary>
    public ArbitratedCluster? Cluster { get; set; }

    public bool IsSecure { get; set; }

    public long HeardAt { get; set; }

    public uint NodeId { get; set; }

    public uint HeartbeatMs { get; set; }

    public bool KeepsActive { get; set; }

    public QnetRing Ring { get; set; }

    public ulong? ConfigVersion { get; set; }

    /// <summary>Ascending, as <see cref="Members"/>.</summary>
    public uint[] Configured { get; set; } = [];

    public uint[] Members { get; set; } = [];

    /// <summary>The later one of the next two.</summary>
    public QnetHeuristics Heuristics { get; set; }

    public QnetHeuristics MembershipHeuristics { get; set; }

    public QnetHeuristics RegularHeuristics { get; set; }

    /// <summary>What the algorithm has decided: ack, nack, or that it has to wait.</summary>
    public QnetVote Verdict { get; set; }

    /// <summary>Whether the verdict has been sent.</summary>
    public bool IsTold { get; set; }

    /// <summary>No verdict but the refusal of a latecomer has been made on this connection.</summary>
    public bool IsNewcomer { get; set; } = true;

    /// <summary>Whether it may be casting the vote: it was given it for these members, and has not confirmed a refusal since.</summary>
    public bool MayCast { get; set; }

    /// <summary>Of the last vote that it was sent unasked.</summary>
    public uint Sequence { get; set; }

    /// <summary>That vote was a refusal, and is not confirmed yet.</summary>
    public bool OwesConfirmation { get; set; }

    public QnetVote LastSent { get; private set; }

    public QnetVote LastDecisive { get; private set; }

    /// <summary>What it adds to its side.</summary>
    public int Score => Heuristics switch { QnetHeuristics.Pass => 2, QnetHeuristics.Fail => 0, _ => 1 };

    /// <summary>
    /// How long its vote can outlive the last word heard: the reference's client notices a silent arbiter after two heartbeats, and the
    /// ring
    /// a silent client after 1.25. With 2nodelms a client keeps its vote.
    /// </summary>
    public long VoteLastsMs => Cluster?.Algorithm == QnetAlgorithm.TwoNodeLms ? ForeverMs : HeartbeatMs * 13L / 4;

    public bool Sees(uint node) => Array.BinarySearch(Members, node) >= 0;

    public QnetVote NoteSent(QnetVote vote)
    {
        if (vote is QnetVote.Ack or QnetVote.Nack) LastDecisive = vote;
        return LastSent = vote;
    }
}
