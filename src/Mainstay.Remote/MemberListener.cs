using System.Net;
using System.Net.Sockets;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote;

/// <summary>
/// Accepts the connections of the cluster's members. Anybody can reach the port, so a client without the key can neither keep a member
/// out nor fill the log.
/// </summary>
internal sealed class MemberListener : IDisposable
{
    private const int HandshakesMax = 64;

    /// <summary>
    /// A lost member does not close its connection. Keepalive ends it after some minutes, which is far longer than any
    /// poke timeout.
    /// </summary>
    private const int KeepAliveSeconds = 300;

    private static readonly TimeSpan s_handshakeLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_silence = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_acceptPause = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly List<Socket> _handshakes = [];
    private readonly Socket _socket;
    private readonly RemoteSettings _settings;
    private readonly RemoteLog _log;
    private long _silentUntilMs;

    /// <exception cref="IOException">The address or the port cannot be used.</exception>
    public MemberListener(string? address, string? port, RemoteSettings settings, RemoteLog log)
    {
        _settings = settings;
        _log = log;
        EndPoint = new IPEndPoint(AddressOf(address), settings.ResolvePort(port));
        _socket = new Socket(EndPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            if (EndPoint.Address.Equals(IPAddress.IPv6Any)) _socket.DualMode = true;
            _socket.Bind(EndPoint);
            _socket.Listen();
        }
        catch (SocketException error)
        {
            _socket.Dispose();
            throw new IOException($"The daemon cannot listen on {EndPoint}: {error.Message}.", error);
        }
    }

    public IPEndPoint EndPoint { get; }

    /// <summary>Accepts members until listening is cancelled, and then waits until the daemon stops.</summary>
    public async Task RunAsync(Func<RemoteChannel, Task> serve, CancellationToken listening, CancellationToken stopping)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(listening, stopping);
        while (!either.IsCancellationRequested)
        {
            try
            {
                var client = await _socket.AcceptAsync(either.Token);
                Admit(client);
                _ = Task.Run(() => GreetAsync(client, serve), CancellationToken.None);
            }
            catch (SocketException error)
            {
                Report($"A connection cannot be accepted: {error.Message}");
                await Task.Delay(s_acceptPause, stopping);
            }
            catch (OperationCanceledException)
            {
                _socket.Dispose();
            }
        }

        await Task.Delay(Timeout.Infinite, stopping);
    }

    /// <inheritdoc/>
    public void Dispose() => _socket.Dispose();

    private static IPAddress AddressOf(string? text)
    {
        if (string.IsNullOrEmpty(text)) return Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any;
        if (IPAddress.TryParse(text, out var address)) return address;
        if (NameResolution.Resolve(text) is [var first, ..]) return first;
        throw new IOException($"The daemon cannot listen on '{text}': the name does not resolve. Give an address of this host.");
    }

    /// <summary>
    /// Registers a handshake. At the limit the oldest is dropped, because a real member's handshake takes only
    /// milliseconds.
    /// </summary>
    private void Admit(Socket client)
    {
        lock (_gate)
        {
            _handshakes.Add(client);
            if (_handshakes.Count <= HandshakesMax) return;
            _handshakes[0].Dispose();
            _handshakes.RemoveAt(0);
        }
    }

    private async Task GreetAsync(Socket client, Func<RemoteChannel, Task> serve)
    {
        RemoteChannel channel;
        var peer = "a client";
        try
        {
            peer = client.RemoteEndPoint is IPEndPoint from ? Describe(from.Address) : peer;
            client.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            client.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, KeepAliveSeconds);
            using var limit = new CancellationTokenSource(s_handshakeLimit);

            // A member checks whether the daemon is back by connecting without sending anything.
            if (await client.ReceiveAsync(new byte[1], SocketFlags.Peek, limit.Token) == 0) throw new OperationCanceledException();
            channel = await RemoteChannel.OpenAsync(client, _settings, isServer: true, limit.Token);
        }
        catch (Exception error) when (error is IOException or SocketException or OperationCanceledException or ObjectDisposedException)
        {
            client.Dispose();
            if (error is RemoteRefusedException) Report($"The connection from {peer} is refused: {error.Message}");
            return;
        }
        finally
        {
            lock (_gate) _handshakes.Remove(client);
        }

        _log.Info($"The connection from {peer} is accepted.");
        using (channel) await serve(channel);
    }

    private static string Describe(IPAddress address) => (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString();

    private void Report(string problem)
    {
        var now = Environment.TickCount64;
        if (now < Interlocked.Read(ref _silentUntilMs)) return;
        Interlocked.Exchange(ref _silentUntilMs, now + (long)s_silence.TotalMilliseconds);
        _log.Warning(problem);
    }
}
