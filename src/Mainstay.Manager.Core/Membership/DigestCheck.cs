using System.Globalization;

namespace Mainstay.Manager.Core;

/// <summary>
/// Compares this node's state with the coordinator's, by digests that all members take at the same position.
/// </summary>
internal sealed class DigestCheck(IReplicaContext replica, RollCall rollCall)
{
    private long _digestRound;
    private string _ownDigest = "";
    private (ReplicatedState? State, long Position) _ownDigestOf;

    /// <summary>The last round in which this node has found a difference.</summary>
    private string _digestNonce = "";

    /// <summary>The coordinator has asked for the digests.</summary>
    public void Report(DigestCommand command, ReplicatedState state, CoreOutbox outbox)
    {
        _digestRound = command.Round;
        if (_ownDigestOf != (state, state.Data.Position))
        {
            _ownDigestOf = (state, state.Data.Position);
            _ownDigest = state.ComputeDigest();
        }

        var report =
            new DigestReportCommand(command.Round, replica.Identity.NodeId, _ownDigest) { Time = replica.Now.WallMs };
        replica.Send(report, outbox);
    }

    /// <summary>
    /// Returns true, once in a round, if the report shows that this node's state differs from the coordinator's.
    /// </summary>
    public bool FindsDifference(DigestReportCommand report)
    {
        if (replica.Mode != ReplicaMode.Member || report.Round != _digestRound) return false;
        if (replica.State?.Coordinator != report.NodeId) return false;

        // Another protocol version keeps different fields in its state, so the digests are not comparable.
        if ((rollCall.ProtocolOf(report.NodeId) ?? 0) != replica.Protocol) return false;
        if (string.Equals(report.Digest, _ownDigest, StringComparison.Ordinal)) return false;
        var nonce = report.Round.ToString(CultureInfo.InvariantCulture);
        if (_digestNonce == nonce) return false;
        _digestNonce = nonce;
        return true;
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(ref _digestNonce);
        checkpoint.Keep(ref _digestRound);
        checkpoint.Keep(ref _ownDigest);
    }
}
