using Mainstay.Ring.Core;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>The state of one connection to one service. It decodes requests and encodes responses and events.</summary>
internal abstract class LibrarySession(LibraryContext context, IClientChannel client)
{
    /// <summary>Whether the response to the last request is still to come. Later requests wait meanwhile.</summary>
    public bool IsAwaitingAnswer { get; protected set; }

    protected LibraryContext Context => context;

    protected IClientChannel Client => client;

    protected RingCore Node => context.Node;

    protected RingOutbox Outbox => context.Outbox;

    protected ToldMembership Membership => context.Membership;

    protected PacketBuilder Packet => context.Packet;

    /// <summary>The least size of each request, by its id.</summary>
    protected abstract int[] RequestSizes { get; }

    public static LibrarySession For(LibraryService service, LibraryContext context, IClientChannel client) => service switch
    {
        LibraryService.Cpg => new CpgSession(context, client),
        LibraryService.Quorum => new QuorumSession(context, client),
        LibraryService.Votequorum => new VotequorumSession(context, client),
        LibraryService.Cmap => new CmapSession(context, client),
        _ => new CfgSession(context, client),
    };

    /// <summary>Serves a request. Returns false if it has to wait, for the ring or for an earlier request.</summary>
    public bool TryServe(Instant now, ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < LibraryRequest.HeaderSize) return Reject();
        var request = new LibraryRequest(bytes);
        if ((uint)request.Id >= (uint)RequestSizes.Length) return Respond(0, LibraryError.InvalidParameter);
        return bytes.Length < RequestSizes[request.Id] ? Reject() : TryServe(now, request);
    }

    /// <summary>Takes an output of the node that is meant for this client.</summary>
    public virtual void Deliver(in RingOutput output)
    {
    }

    /// <summary>Handles one step of a membership or quorum change.</summary>
    public virtual void Announce(MembershipNews news)
    {
    }

    /// <summary>The connection ends.</summary>
    public virtual void Close()
    {
    }

    /// <inheritdoc cref="TryServe(Instant, ReadOnlySpan{byte})"/>
    protected abstract bool TryServe(Instant now, LibraryRequest request);

    /// <summary>Sends a response. Returns true, because the request is then served.</summary>
    protected bool Respond(PacketBuilder response)
    {
        IsAwaitingAnswer = false;
        client.Respond(response.Bytes);
        return true;
    }

    /// <summary>Sends a response that has only a result.</summary>
    protected bool Respond(int id, LibraryError error = LibraryError.Ok) => Respond(Packet.Begin(id, error: error));

    /// <summary>Disconnects a client that has sent a malformed request.</summary>
    protected bool Reject()
    {
        client.Disconnect("it has sent a malformed request");
        return true;
    }
}
