using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.ComponentModel;
using System.Net;
using System.Net.Sockets;

namespace Mainstay.Agents.Addresses;

/// <summary>Listens for kernel events that report a deleted address or a lost carrier.</summary>
/// <param name="readClock">Reads the monotonic clock.</param>
/// <param name="isManaged">Tells whether the cluster manages a resource now.</param>
/// <param name="changed">Called with the affected resource, so that its monitor can check it.</param>
/// <param name="warn">Logs a warning.</param>
internal sealed class AddressWatch(Func<TimeSpan> readClock, Func<string, bool> isManaged, Action<string> changed, Action<string> warn)
    : IDisposable
{
    // These are RTMGRP_LINK, RTMGRP_IPV4_IFADDR and RTMGRP_IPV6_IFADDR.
    private const uint Groups = 0x1 | 0x10 | 0x100;
    private const int DatagramSizeMax = 32 * 1024;

    private readonly ConcurrentDictionary<string, HeldAddress> _watched = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<IPAddress, bool> _everWatched = new();
    private readonly Lock _gate = new();
    private Socket? _socket;
    private bool _hasBegun;

    /// <summary>Watches an address. If it is watched already, what was heard of it is kept.</summary>
    public void Add(string resource, HostAddress address, HostLink link)
    {
        var known = Find(resource);
        var isSame = known is not null && known.Address.Address.Equals(address.Address) && known.Address.LinkIndex == link.Index;
        if (!isSame) _watched[resource] = new HeldAddress(address, link.Name);
        _everWatched[address.Address] = true;
        lock (_gate)
        {
            if (_hasBegun) return;
            _hasBegun = true;
            Subscribe();
        }
    }

    public HeldAddress? Find(string resource) => _watched.GetValueOrDefault(resource);

    /// <summary>Has the resource's monitor run again soon.</summary>
    public void LookAgain(string resource) => changed(resource);

    public void Remove(string resource) => _watched.TryRemove(resource, out _);

    public void Dispose()
    {
        lock (_gate)
        {
            _hasBegun = true;
            _socket?.Dispose();
        }
    }

    private bool Note(NetlinkMessage message, string resource, HeldAddress held) => message.Type switch
    {
        NetlinkType.DeleteAddress when HostAddress.Read(message) is { } deleted =>
            held.NoteDeletion(deleted, _everWatched.ContainsKey(deleted.Address), isManaged(resource), readClock()),
        NetlinkType.NewLink => held.NoteLink(HostLink.Read(message), readClock()),
        _ => false,
    };

    private void Subscribe()
    {
        // This is the struct sockaddr_nl of netlink(7).
        Span<byte> address = stackalloc byte[12];
        BinaryPrimitives.WriteUInt16LittleEndian(address, SocketCalls.NetlinkFamily);
        BinaryPrimitives.WriteUInt32LittleEndian(address[8..], Groups);
        try
        {
            _socket = new Socket(SocketCalls.Open(SocketCalls.NetlinkFamily));
            SocketCalls.Bind(_socket.SafeHandle, address);
            _ = ListenAsync(_socket);
        }
        catch (Win32Exception error)
        {
            // After a lack of descriptors, the next monitor tries again.
            _hasBegun = !Shortage.Is(error);
            warn($"the kernel does not report changes of addresses, so only a monitor can detect them: {error.Message}");
        }
    }

    private async Task ListenAsync(Socket socket)
    {
        var buffer = new byte[DatagramSizeMax];
        while (true)
        {
            try
            {
                var size = await socket.ReceiveAsync(buffer.AsMemory());
                foreach (var message in NetlinkMessage.ReadAll(buffer.AsMemory(0, size))) Report(message);
            }
            catch (SocketException error) when (error.SocketErrorCode == SocketError.NoBufferSpaceAvailable)
            {
                // The kernel has dropped events, and any of them may have mattered.
                foreach (var resource in _watched.Keys) changed(resource);
            }
            catch (Exception error) when (error is SocketException or ObjectDisposedException)
            {
                if (!socket.SafeHandle.IsClosed && error is not SocketException { SocketErrorCode: SocketError.OperationAborted })
                {
                    warn($"changes of addresses are no longer reported, so only a monitor can detect them: {error.Message}");
                }

                return;
            }
        }
    }

    private void Report(NetlinkMessage message)
    {
        foreach (var (resource, address) in _watched)
        {
            if (Note(message, resource, address)) changed(resource);
        }
    }
}
