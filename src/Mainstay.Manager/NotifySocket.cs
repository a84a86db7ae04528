using System.Net.Sockets;

namespace Mainstay.Manager;

/// <summary>The socket on which systemd hears from its services (sd_notify(3)).</summary>
internal sealed class NotifySocket(string address) : IDisposable
{
    private readonly UnixDomainSocketEndPoint _target = new(address[0] == '@' ? '\0' + address[1..] : address);
    private readonly Socket _socket = new(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified) { Blocking = false };

    /// <summary>The address that the environment names, or null.</summary>
    public static string? FindAddress(Func<string, string?> environment) =>
        environment("NOTIFY_SOCKET") is { Length: > 1 } found ? found : null;

    /// <summary>Sends without waiting. The result is false while systemd is restarting or its queue is full.</summary>
    public bool TrySend(ReadOnlySpan<byte> message)
    {
        try
        {
            _socket.SendTo(message, _target);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    public void Dispose() => _socket.Dispose();
}
