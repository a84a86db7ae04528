using Mainstay.Operations.Local;
using Mainstay.Ring.Client;

namespace Mainstay.Operations.Quorum;

/// <summary>Why a node lacks the vote of the arbiter.</summary>
public enum ArbiterStand
{
    /// <summary>The quorum device cannot be asked.</summary>
    Unknown,

    /// <summary>The quorum device does not run, or has no connection.</summary>
    Unreachable,

    /// <summary>The arbiter is connected, and is not known to have chosen another side.</summary>
    Withholds,

    /// <summary>The arbiter is connected, and has chosen another side of a split.</summary>
    VotesForOthers,
}

/// <summary>The arbiter of a node that lacks its vote.</summary>
/// <param name="Host">The arbiter's host, as corosync.conf names it.</param>
/// <param name="Stand">Why the vote is missing.</param>
public sealed record MissingArbiter(string Host, ArbiterStand Stand)
{
    /// <summary>Asks this host's quorum device. The result is null if the cluster has none, or if it votes for this node.</summary>
    public static MissingArbiter? Find(OperationContext context, QuorumFacts facts)
    {
        if (facts.Own is not { DeviceVotes: > 0 } own || own.Flags.HasFlag(RingVoteFlags.DeviceCastsVote)) return null;
        if (LiveVotes.ArbiterHost(context) is not { } host) return null;
        var paths = HostPaths.Of(context.Environment);
        var stand = ArbiterLink.IsConnected(paths) switch
        {
            null => ArbiterStand.Unknown,
            false => ArbiterStand.Unreachable,
            true => ArbiterLink.IsOutvoted(paths) ? ArbiterStand.VotesForOthers : ArbiterStand.Withholds,
        };
        return new MissingArbiter(host, stand);
    }

    /// <summary>Why the vote is missing, as a clause.</summary>
    public Message Describe() => Stand switch
    {
        ArbiterStand.Unreachable => Message.Of("arbiter-unreachable", $"it has no connection to the arbiter {Host:host}"),
        ArbiterStand.Withholds => Message.Of("arbiter-withholds", $"the arbiter {Host:host} withholds its vote"),
        ArbiterStand.VotesForOthers => Message.Of(
            "arbiter-votes-for-others", $"the arbiter {Host:host} has given its vote to the other side"),
        _ => Message.Of("arbiter-vote-missing", $"it lacks the vote of the arbiter {Host:host}"),
    };
}
