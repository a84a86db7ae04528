using System.ComponentModel;
using System.Net.Sockets;

namespace Mainstay.Agents.Addresses;

/// <summary>Announces addresses: once at their start, and then again in the background, because a packet may be lost.</summary>
internal sealed class AddressAnnouncer(TimeProvider time, Action<string, string> warn) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, ITimer> _repeating = new(StringComparer.Ordinal);

    // The socket stays open, because the kernel takes over 10 ms to close one.
    private SafeSocketHandle? _socket;

    /// <summary>Sends the first announcement. A failure is only logged: the neighbours find the address by themselves later.</summary>
    public void Begin(string resource, AddressSettings settings, HostLink link)
    {
        if (link.EthernetAddress is not { } mac || settings.AnnouncementCount == 0) return;
        var packets = Announcement.For(settings.Address, mac);
        var left = settings.AnnouncementCount;
        ITimer? timer = null;
        lock (_gate)
        {
            End(resource);
            timer = time.CreateTimer(_ => Announce(), null, settings.AnnouncementInterval, settings.AnnouncementInterval);
            _repeating[resource] = timer;
            Announce();
        }

        void Announce()
        {
            lock (_gate)
            {
                if (_repeating.GetValueOrDefault(resource) != timer) return;
                left--;
                if (!TrySend(resource, packets, link) || left == 0) End(resource);
            }
        }
    }

    /// <summary>No announcement leaves after this call. A late one would draw the clients away from the next node.</summary>
    public void End(string resource)
    {
        lock (_gate)
        {
            if (_repeating.Remove(resource, out var timer)) timer.Dispose();
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var resource in _repeating.Keys.ToList()) End(resource);
            _socket?.Dispose();
        }
    }

    private bool TrySend(string resource, Announcement[] packets, HostLink link)
    {
        try
        {
            _socket ??= SocketCalls.Open(SocketCalls.PacketFamily);
            foreach (var packet in packets) packet.Send(_socket, link.Index);
            return true;
        }
        catch (Win32Exception error)
        {
            warn(resource, $"the address cannot be announced on {link.Name}, so clients may find it late: {error.Message}");
            return false;
        }
    }
}
