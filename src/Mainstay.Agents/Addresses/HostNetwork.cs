using System.Buffers.Binary;
using System.ComponentModel;
using System.Net;
using System.Net.Sockets;

namespace Mainstay.Agents.Addresses;

/// <summary>Reads and changes the addresses of this host. A refusal of the kernel is a <see cref="Win32Exception"/>.</summary>
internal sealed class HostNetwork : IDisposable
{
    private const ushort Request = 0x1;
    private const ushort Acknowledge = 0x4;
    private const ushort Interrupted = 0x10;
    private const ushort All = 0x300;
    private const ushort CreateIfNew = 0x600;
    private const int AlreadyExists = 17;
    private const int NoSuchDevice = 19;
    private const int NoSuchAddress = 99;
    private const int DatagramSizeMax = 32 * 1024;
    private const int ListAttemptsMax = 100;

    private readonly Socket _socket = new(SocketCalls.Open(SocketCalls.NetlinkFamily));
    private readonly byte[] _buffer = GC.AllocateUninitializedArray<byte>(DatagramSizeMax);

    public void Dispose() => _socket.Dispose();

    /// <summary>All addresses of the same family as the given one.</summary>
    public List<HostAddress> AddressesLike(IPAddress address)
    {
        // A list that was read during a change may lack an address, and a stop would then leave that address behind.
        for (var attempt = 0; attempt < ListAttemptsMax; attempt++)
        {
            var answers = Ask(NetlinkType.GetAddress, All, HostAddress.Question(address));
            if (answers.Exists(answer => (answer.Flags & Interrupted) != 0)) continue;
            return [.. answers.Where(answer => answer.Type == NetlinkType.NewAddress).Select(HostAddress.Read).OfType<HostAddress>()];
        }

        throw new Win32Exception("the host's addresses change faster than they can be read");
    }

    /// <summary>The networks of an address's family that this host reaches without a gateway.</summary>
    public List<HostAddress> NetworksLike(IPAddress address)
    {
        var answers = Ask(NetlinkType.GetRoute, All, HostRoute.Question(address));
        return [.. answers.Where(answer => answer.Type == NetlinkType.NewRoute).Select(HostRoute.ReadNetwork).OfType<HostAddress>()];
    }

    public HostLink? FindLink(string name) => AskForLink(HostLink.Question(name));

    public HostLink? FindLink(int index) => AskForLink(HostLink.Question(index));

    /// <summary>Makes the other addresses of a network survive the deletion of its primary address.</summary>
    public void PromoteSecondaries(int linkIndex) => Ask(NetlinkType.SetLink, Acknowledge, HostLink.PromotionOfSecondaries(linkIndex));

    public void Add(HostAddress address)
    {
        try
        {
            Ask(NetlinkType.NewAddress, CreateIfNew | Acknowledge, address.ToAddition());
        }
        catch (Win32Exception error) when (error.NativeErrorCode == AlreadyExists)
        {
            // Somebody else has added the address in the meantime.
        }
    }

    public void Delete(HostAddress address)
    {
        try
        {
            Ask(NetlinkType.DeleteAddress, Acknowledge, address.ToDeletion());
        }
        catch (Win32Exception error) when (error.NativeErrorCode is NoSuchAddress or NoSuchDevice)
        {
            // The address has gone by itself in the meantime.
        }
    }

    private HostLink? AskForLink(byte[] question)
    {
        try
        {
            return HostLink.Read(Ask(NetlinkType.GetLink, Acknowledge, question)[0]);
        }
        catch (Win32Exception error) when (error.NativeErrorCode == NoSuchDevice)
        {
            return null;
        }
    }

    /// <summary>Returns the answers, up to the acknowledgement or the end of the list.</summary>
    private List<NetlinkMessage> Ask(NetlinkType type, ushort flags, byte[] body)
    {
        _socket.Send(new NetlinkMessage(type, (ushort)(flags | Request), body).ToBytes());
        var answers = new List<NetlinkMessage>();
        while (true)
        {
            var datagram = _buffer[.._socket.Receive(_buffer)];
            foreach (var answer in NetlinkMessage.ReadAll(datagram))
            {
                answers.Add(answer);
                if (answer.Type is not (NetlinkType.Done or NetlinkType.Error)) continue;
                var error = -BinaryPrimitives.ReadInt32LittleEndian(answer.Body.Span);
                return error <= 0 ? answers : throw new Win32Exception(error);
            }
        }
    }
}
