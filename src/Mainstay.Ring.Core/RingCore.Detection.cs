using System.Text;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Core.Detection;
using Mainstay.Ring.Core.Services;
using Mainstay.Totem;

namespace Mainstay.Ring.Core;

/// <content>
/// Tracks which nodes run Mainstay and detects failures early (docs/reference/ring.md, "Failure detection"). Each
/// Mainstay node joins the process group <c>mainstay/ring</c>, so all members agree on that set. Corosync nodes see the
/// group but are not affected by it.
/// </content>
public sealed partial class RingCore
{
    private static readonly byte[] s_ownGroup = Encoding.ASCII.GetBytes("mainstay/ring");

    private readonly PeerWatch _watch = new();
    private readonly FormationWatch _formation = new();
    private readonly IPeerContact? _contact;
    private bool _isAnnounced;

    /// <summary>
    /// Whether all members are known to run Mainstay, which enables the extensions to Corosync's protocol.
    /// </summary>
    public bool IsUniform { get; private set; }

    /// <summary>The longest time that a node can be silent and be certain to remain a member.</summary>
    public TimeSpan ToleratedPause => IsProbing ? _options.PeerPatience : _options.Totem.Token - _options.Totem.Hold;

    /// <summary>The longest time from the failure of a host until the others give it up, if none of them pauses.</summary>
    public TimeSpan DetectionTime =>
        IsProbing ? _options.Totem.LateAfter + _options.PeerPatience : _options.Totem.Token + _options.Totem.Consensus;

    /// <summary>The usual time for the token's way round the ring. Only the representative knows it; the others return zero.</summary>
    public TimeSpan RotationTime => _totem.InstalledRing.Representative == Self ? _totem.Statistics.Tokens.MedianAbsence : TimeSpan.Zero;

    private bool IsProbing => IsUniform && _contact is not null;

    /// <summary>Nodes that disturbed the ring too often and are not let in for a while, ascending.</summary>
    public IReadOnlyList<HeldOutNode> HeldOutAt(Instant now) => IsUniform ? _totem.HeldOutAt(now) : [];

    private Instant WatchDeadline
    {
        get
        {
            if (_contact is null || _left) return Instant.Never;
            var peers = _watch.NextDeadline(_totem.Statistics.LastTokenReceived);
            var formation = _formation.NextDeadline(IsUniform && _totem.IsForming);
            return formation < peers ? formation : peers;
        }
    }

    private void WatchPeers(Instant now, RingOutbox outbox)
    {
        if (_contact is null || WatchDeadline > now) return;
        _watch.HandleTimeout(now, _totem.Statistics.LastTokenReceived, _contact, _totem.IsForming);
        while (_watch.TryTakeProbe(out var node)) outbox.Add(new RingOutput { Kind = RingOutputKind.ProbePeer, Number = node.Value });
        WatchFormation(now, _contact, outbox);
        GiveUpGone(now, outbox);
        while (_watch.TryTakeStalled(out var stalled))
        {
            if (_totem.HandlePeerStalled(now, stalled, outbox.Network))
            {
                outbox.Log(LogPriority.Notice, $"the ring had to wait for node {stalled}");
            }
        }
    }

    private void WatchFormation(Instant now, IPeerContact contact, RingOutbox outbox)
    {
        if (_formation.NextDeadline(IsUniform && _totem.IsForming) > now) return;
        var lossy = _formation.HandleTimeout(now, _totem.Attendants, _totem.InstalledRing, contact);
        while (_formation.TryTakeProbe(out var node)) outbox.Add(new RingOutput { Kind = RingOutputKind.ProbePeer, Number = node.Value });
        if (lossy != NodeId.None && _totem.HandlePeerStalled(now, lossy, outbox.Network))
        {
            outbox.Log(LogPriority.Notice, $"node {lossy} is considered lost: it loses too many packets to form a ring");
        }
    }

    private void GiveUpGone(Instant now, RingOutbox outbox)
    {
        while (_watch.TryTakeGone(out var gone))
        {
            if (!_totem.HandlePeerGone(now, gone, outbox.Network)) continue;
            var silenceMs = _options.PeerPatience.TotalMilliseconds;
            outbox.Log(LogPriority.Notice, $"node {gone} is considered lost: it has not answered probes for {silenceMs:0} ms");
        }
    }

    /// <summary>Updates the watched peers after the membership or the group of Mainstay nodes has changed.</summary>
    private void UpdatePeers()
    {
        if (_options.ProcessId == 0) return;

        // A node that left and returned may no longer run Mainstay. The group reflects that only after synchronisation.
        NodeId[] own = _groups.Find(s_ownGroup) is { } group
            ? [.. group.Members.Where(m => !_groups.LostNodes.Contains(m.NodeId)).Select(m => new NodeId(m.NodeId)).Distinct()]
            : [];
        _totem.SetMainstayNodes(own);
        IsUniform = _totem.Membership.Length > 0 && _totem.Membership.All(m => m == Self || own.Contains(m));
        _watch.SetPeers(IsUniform ? _totem.Membership.Where(m => m != Self) : []);
    }

    private void AnnounceSelf(Instant now, RingOutbox outbox)
    {
        if (_isAnnounced || _options.ProcessId == 0 || !IsOpen) return;
        _isAnnounced = SendProcess(now, s_ownGroup, _options.ProcessId, ProcessReason.Join, outbox);
        if (_isAnnounced) Drain(now, outbox);
    }
}
