using System.Net;
using System.Net.Sockets;

namespace Mainstay.Hosts.Calls;

/// <summary>
/// Finds a firewall in front of a server that does not run yet. One host listens in its place while the others
/// connect. Without a listener, a firewall that rejects connections would look like an open port.
/// </summary>
internal static class PortProbe
{
    // The calls of the hosts begin at slightly different times, so the listener outlasts the callers.
    private static readonly TimeSpan s_listeningLimit = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan s_callingLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Returns the system's reason why this host cannot listen or connect, or an empty text.</summary>
    public static string Run(PortProbeRequest request, TimeProvider clock)
    {
        if (request is { Host: null, SharesPort: true }) return ListenBesideServer(request.Port, clock);
        using var limit = new CancellationTokenSource(request.Host is null ? s_listeningLimit : s_callingLimit, clock);
        var probe = request.Host is { } host
            ? CallAsync(host, request.Port, clock, limit.Token)
            : ListenAsync(request.Port, request.Callers, limit.Token);
        return probe.GetAwaiter().GetResult();
    }

    /// <summary>Listens where a server on the loopback leaves room. The kernel completes the connections, so none is accepted.</summary>
    private static string ListenBesideServer(int port, TimeProvider clock)
    {
        var listeners = new List<TcpListener>();
        try
        {
            if (!TryStart(TcpListener.Create(port), SocketError.AddressAlreadyInUse))
            {
                // A client that tries several addresses of a server must not reach this listener. So it leaves the loopback
                // alone, and gives up if the server has an outside address.
                foreach (var address in HostAddresses.Own().Where(address => !IPAddress.IsLoopback(address)))
                {
                    TryStart(new TcpListener(new IPEndPoint(address, port)), SocketError.AddressNotAvailable);
                }
            }

            new Waiter(clock, CancellationToken.None).Pause(s_listeningLimit);
            return "";
        }
        catch (SocketException error)
        {
            return error.Message;
        }
        finally
        {
            foreach (var listener in listeners) listener.Dispose();
        }

        bool TryStart(TcpListener listener, SocketError tolerated)
        {
            listeners.Add(listener);
            try
            {
                listener.Start();
                return true;
            }
            catch (SocketException error) when (error.SocketErrorCode == tolerated)
            {
                return false;
            }
        }
    }

    private static async Task<string> ListenAsync(int port, int callers, CancellationToken limit)
    {
        try
        {
            using var listener = TcpListener.Create(port);
            listener.Start();
            for (var count = 0; count < callers; count++)
            {
                using var caller = await listener.AcceptSocketAsync(limit).ConfigureAwait(false);
            }

            return "";
        }
        catch (OperationCanceledException)
        {
            // The callers that have not come report that themselves.
            return "";
        }
        catch (SocketException error)
        {
            return error.Message;
        }
    }

    private static async Task<string> CallAsync(string host, int port, TimeProvider clock, CancellationToken limit)
    {
        var reason = new SocketException((int)SocketError.TimedOut).Message;
        try
        {
            while (await TryConnectAsync(host, port, limit).ConfigureAwait(false) is { } failure)
            {
                reason = failure;
                await Task.Delay(s_pause, clock, limit).ConfigureAwait(false);
            }

            return "";
        }
        catch (OperationCanceledException)
        {
            return reason;
        }
    }

    private static async Task<string?> TryConnectAsync(string host, int port, CancellationToken limit)
    {
        try
        {
            using var socket = await TcpDialer.ConnectAsync(host, port, AddressFamily.Unspecified, limit)
                .ConfigureAwait(false);
            return null;
        }
        catch (Exception error) when (error is SocketException or ArgumentException)
        {
            return error.Message;
        }
    }
}
