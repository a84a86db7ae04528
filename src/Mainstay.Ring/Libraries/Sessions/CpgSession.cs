using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Services;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>A client of libcpg (spec/client-libraries.md section 3).</summary>
internal sealed partial class CpgSession(LibraryContext context, IClientChannel client) : LibrarySession(context, client)
{
    /// <summary>The library sends and expects longer messages in parts.</summary>
    public const int MessageSizeMax = 1_047_552;

    /// <summary>
    /// The capacity of the library's process lists. The library copies into them without a bounds check.
    /// </summary>
    public const int ProcessesMax = 128;

    private const uint ReportsRingAtJoin = 1;

    private readonly OpenLists<(ReadOnlyMemory<byte> Group, GroupProcess Process)> _lists = new();
    private State _state;
    private byte[] _group = [];
    private bool _owesRingEvent;

    // A message in parts is given up if its group changes, because a new member would miss its beginning.
    private bool _hasGroupChanged;

    private enum State
    {
        Outside,
        Joining,
        Member,
        Leaving,
    }

    private enum Call
    {
        Join,
        Leave,
        Send,
        GetMembers,
        GetLocalNode,
        BeginList,
        NextEntry,
        EndList,
        Finalize,
        ShareBuffer,
        FreeBuffer,
        SendFromBuffer,
        SendPart,
    }

    private enum ListKind : uint
    {
        Names = 1,
        OneGroup = 2,
        All = 3,
    }

    protected override int[] RequestSizes { get; } = [168, 160, 40, 152, 16, 160, 24, 24, 16, 152, 32, 24, 56];

    public override void Close() => Context.ZeroCopy.FreeAll(Client.Number);

    protected override bool TryServe(Instant now, LibraryRequest request)
    {
        switch ((Call)request.Id)
        {
            case Call.Send:
                // This call has no response, so a message that the ring cannot take yet has to wait.
                return request.TryTail(40, request.UInt32(32), out var payload) && payload.Length <= MessageSizeMax
                    ? Send(now, payload) is not null
                    : Reject();
            case Call.SendPart:
                return SendPart(now, request);
            case Call.Join:
                return TryRespond(
                    0, Join(now, request.Group(16), processId: request.UInt32(152), flags: request.UInt32(160)));
            case Call.Leave:
                return TryRespond(1, Leave(now));
            case Call.GetMembers:
                return RespondWithMembers(request.Group(16));
            case Call.GetLocalNode:
                return Respond(Packet.Begin(7, 32).UInt32(24, Node.Self.Value));
            case Call.BeginList:
                return BeginList((ListKind)request.UInt32(152), request.Group(16).ToArray());
            case Call.NextEntry:
                return RespondWithEntry(request.UInt64(16));
            case Call.EndList:
                return Respond(11, _lists.Close(request.UInt64(16)) ? LibraryError.Ok : LibraryError.Library);
            case Call.ShareBuffer:
                return Respond(0, Context.ZeroCopy.Open(Client.Number, Client.Peer, request.Text(24, 128)));
            case Call.FreeBuffer:
                Context.ZeroCopy.Free(Client.Number, token: request.UInt64(24));
                return Respond(0);
            case Call.SendFromBuffer:
                var error = Context.ZeroCopy.Read(Client.Number, token: request.UInt64(16), out var shared);
                return TryRespond(2, error == LibraryError.Ok ? Send(now, shared) : error);
            default:
                // The node tells the group when the connection has ended.
                return Respond(12);
        }
    }

    private static LibraryError? ErrorOf(RequestResult result, LibraryError refusal) => result switch
    {
        RequestResult.Accepted => LibraryError.Ok,
        RequestResult.Busy => null,
        RequestResult.Refused => refusal,
        _ => LibraryError.InvalidParameter,
    };

    // In the methods below, a result of null means that the request has to wait.
    private bool TryRespond(int id, LibraryError? error) => error is { } known && Respond(id, known);

    private LibraryError? Join(Instant now, ReadOnlySpan<byte> group, uint processId, uint flags)
    {
        if (_state == State.Leaving) return null;
        if (_state != State.Outside) return LibraryError.Exist;
        if (Node.MembersOf(group).Count >= ProcessesMax) return LibraryError.NoResources;
        var error = ErrorOf(Node.Join(now, Client.Number, group, processId, Outbox), LibraryError.Exist);
        if (error != LibraryError.Ok) return error;
        _state = State.Joining;
        _group = group.ToArray();
        _owesRingEvent = (flags & ReportsRingAtJoin) != 0;
        return error;
    }

    private LibraryError? Leave(Instant now)
    {
        if (_state == State.Joining) return null;
        var error = ErrorOf(Node.Leave(now, Client.Number, Outbox), LibraryError.NotExist);
        if (error == LibraryError.Ok) _state = State.Leaving;
        return error;
    }

    // Small messages would still fit into a nearly full queue, but a stream of them would then keep all other clients
    // out.
    private bool MustWaitToSend() => _state == State.Joining || !Node.AcceptsRequests;

    private LibraryError? Send(Instant now, ReadOnlySpan<byte> payload) =>
        MustWaitToSend() ? null : ErrorOf(Node.Multicast(now, Client.Number, payload, Outbox), LibraryError.NotExist);

    private bool SendPart(Instant now, LibraryRequest request)
    {
        const int Response = 18;
        var kind = request.UInt32(48);
        var isKnownKind = kind is >= (uint)MessagePart.First and <= (uint)MessagePart.Last;
        if (!isKnownKind || !request.TryTail(56, request.UInt32(40), out var payload)) return Reject();
        if (MustWaitToSend()) return false;
        if (_state != State.Member) return Respond(Response, LibraryError.NotExist);
        if ((MessagePart)kind == MessagePart.First) _hasGroupChanged = false;
        if (_hasGroupChanged) return Respond(Response, LibraryError.Interrupt);
        var result =
            Node.MulticastPart(now, Client.Number, (MessagePart)kind, totalLength: request.UInt32(32), payload, Outbox);
        return TryRespond(Response, result == RequestResult.OutOfRange ? LibraryError.TooBig : ErrorOf(result, LibraryError.NotExist));
    }

    private bool RespondWithMembers(ReadOnlySpan<byte> group)
    {
        var members = Node.MembersOf(group);
        var count = Math.Min(members.Count, ProcessesMax);
        Packet.Begin(3, 9248).Count(24, count);
        for (var i = 0; i < count; i++) PutProcess(32 + (i * ProcessSize), members[i], ProcessReason.None);
        return Respond(Packet);
    }

    private bool BeginList(ListKind kind, byte[] wanted)
    {
        if (!Enum.IsDefined(kind)) return Respond(Packet.Begin(9, 32, LibraryError.InvalidParameter));
        var handle = _lists.Open(
            from named in Node.Groups
            where kind != ListKind.OneGroup || named.Key.Span.SequenceEqual(wanted)
            from process in kind == ListKind.Names ? [default] : named.Value
            select (named.Key, process));
        return Respond(
            Packet.Begin(9, 32, handle == 0 ? LibraryError.NoResources : LibraryError.Ok).UInt64(24, handle));
    }

    private bool RespondWithEntry(ulong handle)
    {
        if (!_lists.TryFind(handle, out var entries)) return Respond(Packet.Begin(10, 168, LibraryError.Library));
        if (!entries.TryDequeue(out var entry)) return Respond(Packet.Begin(10, 168, LibraryError.NoSections));
        Packet.Begin(10, 168).Group(24, entry.Group.Span);
        return Respond(Packet.UInt32(160, entry.Process.NodeId).UInt32(164, entry.Process.ProcessId));
    }
}
