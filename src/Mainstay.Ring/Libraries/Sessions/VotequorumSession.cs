using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Services;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>A client of libvotequorum (spec/client-libraries.md section 5).</summary>
internal sealed class VotequorumSession(LibraryContext context, IClientChannel client) : LibrarySession(context, client)
{
    private const int Status = 0;

    // The sum of all votes has to fit into 32 bits.
    private const uint VotesMax = int.MaxValue;

    private bool _isTracking;

    // The client gets this number back in each event.
    private ulong _token;

    private enum Call
    {
        GetFacts,
        SetExpectedVotes,
        SetVotes,
        Track,
        StopTracking,
        RegisterDevice,
        UnregisterDevice,
        RenameDevice,
        PollDevice,
        SetMasterWins,
    }

    protected override int[] RequestSizes { get; } = [24, 24, 24, 32, 16, 272, 272, 528, 296, 280];

    private bool HasDevice => Node.VotesOf(0)?.Flags.HasFlag(VoteViewFlags.DeviceRegistered) ?? false;

    private bool MayHaveDevice => Context.Daemon.Configuration.Quorum.HasDevice;

    public override void Deliver(in RingOutput output)
    {
        if (output.Kind == RingOutputKind.DeviceRegistered && IsAwaitingAnswer)
        {
            Respond(Status, ErrorOf((VoteResult)output.Number));
        }
    }

    public override void Announce(MembershipNews news)
    {
        if (!_isTracking) return;
        if (news.Step == MembershipStep.VotersKnown) NotifyVoters(_token);
        if (news.Step is MembershipStep.RingInService or MembershipStep.QuorumChanged) NotifyQuorum(_token);
        if (news.Step == MembershipStep.ExpectedVotesChanged)
        {
            Client.Notify(Packet.Begin(4, 40).UInt64(24, _token).UInt32(32, news.ExpectedVotes).Bytes);
        }
    }

    protected override bool TryServe(Instant now, LibraryRequest request)
    {
        // The other calls are served while a ring forms, because the ring may be waiting for this very client.
        var call = (Call)request.Id;
        var needsRing = call is Call.SetExpectedVotes or Call.SetVotes or Call.RenameDevice;
        if (needsRing && !Node.AcceptsRequests) return false;
        return call switch
        {
            Call.GetFacts => RespondWithFacts(request.UInt32(16)),
            Call.SetExpectedVotes => Respond(Status, SetExpectedVotes(now, request.UInt32(16))),
            Call.SetVotes => Respond(Status, SetVotes(now, node: request.UInt32(20), votes: request.UInt32(16))),
            Call.Track => Respond(Status, Track((Tracking)request.UInt32(24), token: request.UInt64(16))),
            Call.StopTracking => Respond(Status, StopTracking()),
            Call.RegisterDevice => RegisterDevice(now, request.Text(16)),
            _ => Respond(Status, ServeDevice(now, call, request)),
        };
    }

    private static LibraryError ErrorOf(VoteResult result) => result switch
    {
        VoteResult.Accepted => LibraryError.Ok,
        VoteResult.UnknownNode => LibraryError.NameNotFound,
        VoteResult.Exists => LibraryError.Exist,
        VoteResult.WrongRing => LibraryError.MessageError,
        _ => LibraryError.InvalidParameter,
    };

    private bool RespondWithFacts(uint node)
    {
        if (Node.VotesOf(node) is not { } view) return Respond(Packet.Begin(1, 320, LibraryError.NotExist));
        uint[] facts =
        [
            view.NodeId, (uint)view.State, view.Votes, view.ExpectedVotes, view.HighestExpected, view.TotalVotes, view.Quorum,
            (uint)view.Flags, view.DeviceVotes,
        ];
        return Respond(Packet.Begin(1, 320).Nodes(24, facts).Text(60, 255, view.DeviceName));
    }

    private LibraryError SetExpectedVotes(Instant now, uint votes) =>
        votes <= VotesMax && Node.TrySetExpectedVotes(now, votes, Outbox, out _)
            ? LibraryError.Ok
            : LibraryError.InvalidParameter;

    private LibraryError SetVotes(Instant now, uint node, uint votes) =>
        votes <= VotesMax ? ErrorOf(Node.SetVotes(now, node, votes, Outbox)) : LibraryError.InvalidParameter;

    private LibraryError Track(Tracking wanted, ulong token)
    {
        if ((wanted & Tracking.WantsPresentState) != 0)
        {
            NotifyVoters(token);
            NotifyQuorum(token);
        }

        if (_isTracking) return LibraryError.Exist;
        _isTracking = (wanted & Tracking.WantsChanges) != 0;
        _token = token;
        return LibraryError.Ok;
    }

    private LibraryError StopTracking()
    {
        if (!_isTracking) return LibraryError.NotExist;
        _isTracking = false;
        return LibraryError.Ok;
    }

    private bool RegisterDevice(Instant now, string name)
    {
        if (!MayHaveDevice) return Respond(Status, LibraryError.Access);
        var hadDevice = HasDevice;
        if (!hadDevice && !Node.AcceptsRequests) return false;
        var result = Node.RegisterDevice(now, Client.Number, name, Outbox, out var isPending);
        IsAwaitingAnswer = isPending;
        if (isPending) return true;
        var isAnotherUnderWay = result == VoteResult.Exists && !hadDevice;
        return Respond(Status, isAnotherUnderWay ? LibraryError.TryAgain : ErrorOf(result));
    }

    private LibraryError ServeDevice(Instant now, Call call, LibraryRequest request)
    {
        if (call is Call.PollDevice or Call.SetMasterWins && !MayHaveDevice) return LibraryError.Access;
        if (!HasDevice) return LibraryError.NotExist;
        if (call == Call.PollDevice && request.Ring(280) != Membership.Voters.Ring) return LibraryError.MessageError;
        var name = request.Text(16);
        return ErrorOf(call switch
        {
            Call.UnregisterDevice => Node.UnregisterDevice(now, name, Outbox),
            Call.RenameDevice => Node.RenameDevice(now, name, newName: request.Text(271), Outbox),
            Call.PollDevice =>
                Node.PollDevice(now, name, castsVote: request.UInt32(272) != 0, request.Ring(280), Outbox),
            _ => Node.SetDeviceMasterWins(now, name, allows: request.UInt32(272) != 0, Outbox),
        });
    }

    private void NotifyVoters(ulong token)
    {
        var (ring, members, _) = Membership.Voters;
        Packet.Begin(5, 56 + (members.Count * sizeof(uint))).UInt64(24, token).Ring(32, ring);
        Client.Notify(Packet.Count(48, members.Count).Nodes(56, members).Bytes);
    }

    private void NotifyQuorum(ulong token)
    {
        // Each node is a pair of its id and its state. A registered device is node 0 in the state 0.
        List<uint> pairs = [.. Node.KnownVoters.SelectMany(voter => new[] { voter.NodeId, (uint)voter.State })];
        if (HasDevice) pairs.AddRange([0, 0]);
        Packet.Begin(3, 48 + (pairs.Count * sizeof(uint))).Flag(24, Membership.IsQuorate).UInt64(32, token);
        Client.Notify(Packet.Count(40, pairs.Count / 2).Nodes(48, pairs).Bytes);
    }
}
