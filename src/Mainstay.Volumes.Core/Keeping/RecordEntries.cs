namespace Mainstay.Volumes.Core.Keeping;

/// <summary>Rules 1, 2 and 9: the records that the keeper of a proven copy writes.</summary>
internal sealed class RecordEntries
{
    private const int GenerationsMax = 16;

    /// <summary>How far the recorded numbers may lag. With a number every 10 s, the record changes once a minute.</summary>
    private const int CountLag = 6;

    private CopyCount? _peer;

    /// <summary>Remembers the highest number of the peer, whose report vanishes with its node.</summary>
    public void Watch(VolumeSight sight)
    {
        if (sight.Peer.Report is not { Token: not null } report) return;

        // A copy that went back in time counts on from there after a forced promotion.
        var isServing = sight.Record?.Owner == sight.Peer.Node && report is { IsPrimary: true, Score: not null };
        _peer = new(sight.Peer.Node, isServing ? report.Count : Math.Max(report.Count, SeenOf(sight.Peer.Node)));
    }

    public bool HasPeerGoneBack(VolumeSight sight, VolumeRecord record) =>
        sight.Peer.Report is { Token: not null } report && report.Count < PeerCount(sight, record);

    /// <summary>Whether the record lacks this copy's token, generation or number.</summary>
    public bool IsOutdated(VolumeSight sight, VolumeRecord record) =>
        record.TokenOf(sight.Node) != sight.Token
        || (sight.Drbd.Generation?.Current is { } current && (record.Generations is not [.., var last] || last != current))
        || sight.Count >= record.CountOf(sight.Node) + CountLag
        || (HasPeerGoneBack(sight, record) && record.CountOf(sight.Peer.Node) < SeenOf(sight.Peer.Node));

    /// <summary>The record with this node as its owner.</summary>
    /// <param name="sight">What the keeper sees.</param>
    /// <param name="record">The present record.</param>
    /// <param name="mode">The new mode.</param>
    /// <param name="peerToken">The token with which a mirror lists the peer; null keeps the listed one.</param>
    public VolumeRecord Own(VolumeSight sight, VolumeRecord record, VolumeMode mode, string? peerToken = null)
    {
        var peer = sight.Peer.Node;
        var isMirrored = mode == VolumeMode.Mirrored;
        var own = new ListedCopy(sight.Node, sight.Token);
        return record with
        {
            Mode = mode,
            Owner = sight.Node,
            Primary = sight.Drbd.IsPrimary ? sight.Node : null,
            Listed = isMirrored ? [own, new(peer, peerToken ?? record.TokenOf(peer) ?? "")] : [own],
            Generations = With(record.Generations, sight.Drbd.Generation?.Current),
            Counts = [new(sight.Node, sight.Count), new(peer, PeerCount(sight, record))],
            MirroredUntil = isMirrored ? null : record.Mode == VolumeMode.Mirrored ? sight.Time : record.MirroredUntil,
            Successor = isMirrored && record.Successor == peer ? peer : null,
            Verified = record.Verified ?? (isMirrored ? new(sight.Time, DifferentBytes: 0, IsRepaired: false) : null),
        };
    }

    public static IReadOnlyList<string> With(IReadOnlyList<string> generations, string? newest)
    {
        if (newest is null) return generations;
        var earlier = generations.Where(generation => generation != newest && generation != CopyProof.NextGeneration);
        return [.. earlier.TakeLast(GenerationsMax - 1), newest];
    }

    private long SeenOf(string node) => _peer?.Node == node ? _peer.Count : 0;

    private long PeerCount(VolumeSight sight, VolumeRecord record) => Math.Max(SeenOf(sight.Peer.Node), record.CountOf(sight.Peer.Node));
}
