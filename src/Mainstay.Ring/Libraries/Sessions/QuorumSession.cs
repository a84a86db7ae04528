using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>A client of libquorum (spec/client-libraries.md section 4).</summary>
internal sealed class QuorumSession(LibraryContext context, IClientChannel client) : LibrarySession(context, client)
{
    private bool _isTracking;

    // Model 1 also reports which nodes have joined and left.
    private uint _model;

    private enum Call
    {
        IsQuorate,
        Track,
        StopTracking,
        AskType,
        SetModel,
    }

    protected override int[] RequestSizes { get; } = [16, 24, 16, 16, 24];

    private bool HasProvider => Context.Daemon.Configuration.Quorum.IsEnabled;

    public override void Announce(MembershipNews news)
    {
        if (!_isTracking || !HasProvider) return;
        if (news.Step == MembershipStep.RingInService) NotifyNodes(Membership.Joined, Membership.Left);
        if (news.Step is MembershipStep.RingInService or MembershipStep.QuorumChanged) NotifyQuorum();
    }

    protected override bool TryServe(Instant now, LibraryRequest request)
    {
        switch ((Call)request.Id)
        {
            case Call.IsQuorate:
                // While a ring forms, the last answer may already be wrong.
                return Node.IsSynchronised && Respond(Packet.Begin(0, 32).Flag(24, Membership.IsQuorate));
            case Call.Track:
                return Respond(1, Track((Tracking)request.UInt32(16)));
            case Call.StopTracking:
                _isTracking = false;
                return Respond(2);
            case Call.AskType:
                return Respond(Packet.Begin(4, 32).Flag(24, HasProvider));
            default:
                if (request.UInt32(16) > 1) return Respond(Packet.Begin(5, 32, LibraryError.InvalidParameter));
                _model = request.UInt32(16);
                return Respond(Packet.Begin(5, 32).Flag(24, HasProvider));
        }
    }

    private LibraryError Track(Tracking wanted)
    {
        if ((wanted & Tracking.WantsPresentState) != 0)
        {
            NotifyNodes([], []);
            NotifyQuorum();
        }

        if (_isTracking) return LibraryError.Exist;
        _isTracking = (wanted & Tracking.WantsChanges) != 0;
        return LibraryError.Ok;
    }

    private void NotifyQuorum()
    {
        var (ring, members, _) = Membership.InService;
        var listSize = members.Count * sizeof(uint);
        if (_model == 0) Packet.Begin(3, 48 + listSize).UInt64(32, ring.Sequence).Count(40, members.Count).Nodes(44, members);
        else Packet.Begin(6, 56 + listSize).Ring(32, ring).Count(48, members.Count).Nodes(52, members);
        Client.Notify(Packet.Flag(24, Membership.IsQuorate).Bytes);
    }

    private void NotifyNodes(IReadOnlyList<uint> joined, IReadOnlyList<uint> left)
    {
        if (_model == 0) return;
        var (ring, members, _) = Membership.InService;
        uint[] lists = [.. members, .. joined, .. left];
        Packet.Begin(7, 64 + (lists.Length * sizeof(uint))).Ring(24, ring);
        Packet.Count(40, members.Count).Count(48, joined.Count).Count(56, left.Count).Nodes(60, lists);
        Client.Notify(Packet.Bytes);
    }
}
