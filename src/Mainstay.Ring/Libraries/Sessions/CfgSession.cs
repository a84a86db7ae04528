using System.Net.Sockets;
using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Core.Services;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>A client of libcfg (spec/client-libraries.md section 7).</summary>
internal sealed class CfgSession(LibraryContext context, IClientChannel client) : LibrarySession(context, client)
{
    private const int ShutdownResponse = 9;
    private const int NodeStateSize = 4200;

    private enum Call
    {
        GetLinks,
        Obsolete,
        EndNode,
        ShutDown,
        AnswerShutdown,
        GetAddresses,
        GetLocalNode,
        Reload,
        ReopenLogs,
        GetNodeState,
        WatchShutdown,
        StopWatching,
    }

    protected override int[] RequestSizes { get; } = [16, 16, 288, 24, 24, 24, 16, 16, 16, 32, 16, 16];

    private RingConfiguration Configuration => Context.Daemon.Configuration;

    private bool UsesKnet => Configuration.Knet is not null;

    /// <summary>Answers the client's request for a reload.</summary>
    public void FinishReload(bool isApplied) =>
        Respond(14, isApplied ? LibraryError.Ok : LibraryError.InvalidParameter);

    public override void Deliver(in RingOutput output)
    {
        if (output.Kind == RingOutputKind.ShutdownAsked && (ShutdownKind)output.Number != ShutdownKind.Immediate)
        {
            Client.Notify(Packet.Begin(10, 32).UInt32(24, output.Number).Bytes);
        }

        if (output.Kind == RingOutputKind.ShutdownDecided)
        {
            Respond(ShutdownResponse, (ShutdownOutcome)output.Number == ShutdownOutcome.GoesDown ? LibraryError.Ok : LibraryError.Busy);
        }
    }

    protected override bool TryServe(Instant now, LibraryRequest request)
    {
        switch ((Call)request.Id)
        {
            case Call.GetLinks:
                return RespondWithLinks();
            case Call.GetNodeState:
                return RespondWithNodeState(request.UInt32(16), version: request.UInt32(24));
            case Call.GetAddresses:
                return RespondWithAddresses(request.UInt32(16));
            case Call.GetLocalNode:
                return Respond(Packet.Begin(12, 32).UInt32(24, Node.Self.Value));
            case Call.EndNode or Call.Reload when !Node.AcceptsRequests:
                return false;
            case Call.EndNode:
                var isMember = Node.TryKill(now, request.UInt32(16), reason: request.Text(26), Outbox);
                return Respond(8, isMember ? LibraryError.Ok : LibraryError.NotExist);
            case Call.Reload:
                IsAwaitingAnswer = true;
                Context.Daemon.RequestReload(now, Client.Number, 0);
                return true;
            case Call.ReopenLogs:
                Context.Daemon.ReopenLogs();
                return Respond(15);
            case Call.ShutDown:
                return ShutDown(now, request.UInt32(16));
            case Call.AnswerShutdown:
                Node.AnswerShutdown(now, Client.Number, agrees: request.UInt32(16) != 0, Outbox);
                return Respond(13);
            case Call.WatchShutdown:
                Node.WatchShutdown(Client.Number, Outbox);
                return Respond(2);
            case Call.StopWatching:
                Node.StopWatchingShutdown(now, Client.Number, Outbox);
                return Respond(3);
            default:
                return Respond(1, LibraryError.NotSupported);
        }
    }

    private bool ShutDown(Instant now, uint kind)
    {
        if (kind > (uint)ShutdownKind.Immediate) return Respond(ShutdownResponse, LibraryError.InvalidParameter);
        Context.Log.Notice($"a shutdown is requested by the process {Client.Peer.ProcessId}: {(ShutdownKind)kind}");
        IsAwaitingAnswer = Node.RequestShutdown(now, Client.Number, (ShutdownKind)kind, Outbox);
        return IsAwaitingAnswer || Respond(ShutdownResponse, LibraryError.Exist);
    }

    private ConfiguredNode? Find(uint id) =>
        id == 0 ? Configuration.LocalNode : Configuration.Nodes.FirstOrDefault(node => node.NodeId == id);

    private bool RespondWithAddresses(uint id)
    {
        const int Ipv4 = 2;
        const int Ipv6 = 10;
        const int AddressSize = 16;
        if (Find(id) is not { } node) return Respond(Packet.Begin(11, 32, LibraryError.NotExist));
        var family = node.ResolvedAddress.AddressFamily == AddressFamily.InterNetworkV6 ? Ipv6 : Ipv4;
        Packet.Begin(11, 32 + (node.Links.Count * AddressSize)).Count(24, family).Count(28, node.Links.Count);
        for (var i = 0; i < node.Links.Count; i++)
        {
            Packet.Block(32 + (i * AddressSize), node.Links[i].Address.GetAddressBytes());
        }

        return Respond(Packet);
    }

    private bool RespondWithLinks()
    {
        var own = Configuration.LocalNode.Links;
        var states = Context.Daemon.LinkStates().ToLookup(link => (link.NodeId, link.Link));
        var nodes = Configuration.Nodes.Select(node => node.NodeId).Order().ToList();
        Packet.Begin(0, 10272).Count(24, own.Count);
        for (var i = 0; i < own.Count; i++)
        {
            var number = own[i].Link;
            var letters =
                nodes.Select(node => node == Node.Self.Value ? 'n' : LetterOf(states[(node, number)].FirstOrDefault()));
            Packet.Text(32 + (i * 128), 128, $"{number} {own[i].Address}");
            Packet.Text(2080 + (i * 512), 512, UsesKnet ? string.Concat(letters) : "OK");
        }

        return Respond(Packet);

        static char LetterOf(LinkStatus? link) =>
            link is null ? 'd' : (char)('0' + (link.IsEnabled ? 1 : 0) + (link.IsConnected ? 2 : 0));
    }

    private bool RespondWithNodeState(uint id, uint version)
    {
        if (version != 1) return Respond(Packet.Begin(16, NodeStateSize, LibraryError.NotSupported));
        if (id == 0 || Find(id) is not { } node)
        {
            return Respond(Packet.Begin(16, NodeStateSize, LibraryError.FailedOperation));
        }

        List<LinkStatus> links = UsesKnet
            ? [.. Context.Daemon.LinkStates().Where(link => link.NodeId == id)]
            : [PlainLinkTo(node)];
        Packet.Begin(16, NodeStateSize).UInt32(24, version);
        Packet.UInt32(28, id).Flag(32, links.Exists(link => link.IsConnected));
        foreach (var link in links)
        {
            var offset = 40 + (link.Link * 520);
            Packet.Flag(offset, link.IsEnabled).Flag(offset + 1, link.IsConnected).Count(offset + 4, link.Mtu);
            Packet.Text(offset + 8, 256, link.LocalAddress).Text(offset + 264, 256, link.RemoteAddress);
        }

        return Respond(Packet);
    }

    // Without knet, Corosync's tools expect the node's address in the field of the local one.
    private LinkStatus PlainLinkTo(ConfiguredNode node) => new()
    {
        NodeId = node.NodeId,
        Link = 0,
        Protocol = string.Empty,
        LocalAddress = node.ResolvedAddress.ToString(),
        RemoteAddress = string.Empty,
        IsEnabled = true,
        IsConnected = Membership.InService.Members.Contains(node.NodeId),
        Mtu = (int)Configuration.Totem.NetMtu,
    };
}
