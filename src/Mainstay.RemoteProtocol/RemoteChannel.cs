using System.Net.Sockets;
using System.Threading.Channels;
using System.Xml.Linq;

namespace Mainstay.RemoteProtocol;

/// <summary>
/// Exchanges framed XML documents over TLS. Any thread may send, and sending never blocks. A peer that stops reading is
/// disconnected without affecting other peers. Only one task at a time may receive.
/// </summary>
public sealed class RemoteChannel : IDisposable
{
    private const int ReadSize = 4096;

    /// <summary>The backlog has room for two frames of the maximum size.</summary>
    private const long BacklogMax = 2L * FrameFormat.SizeMax;

    private static readonly TimeSpan s_closeLimit = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Socket _socket;
    private readonly TlsSession _tls;
    private readonly FrameDecoder _decoder = new();
    private readonly byte[] _received = new byte[ReadSize];
    private readonly Channel<byte[]> _outgoing = Channel.CreateUnbounded<byte[]>(new UnboundedChannelOptions { SingleReader = true });
    private readonly Task _writing;
    private long _backlog;
    private ulong _counter;
    private bool _isDisposed;
    private bool _hasEnded;
    private bool _dropsLateData;
    private string? _problem;

    private RemoteChannel(Socket socket, TlsSession tls)
    {
        _socket = socket;
        _tls = tls;
        _writing = WriteAsync();
    }

    /// <summary>Performs the TLS handshake on a connected socket. The channel takes ownership of the socket.</summary>
    /// <exception cref="RemoteRefusedException">The key or the certificates are missing, or are not those of the peer.</exception>
    public static async Task<RemoteChannel> OpenAsync(
        Socket socket, RemoteSettings settings, bool isServer, CancellationToken cancellationToken)
    {
        RemoteChannel? channel = null;
        try
        {
            socket.NoDelay = true;
            channel = new RemoteChannel(socket, new TlsSession(settings, isServer));
            await channel.ShakeHandsAsync(cancellationToken).ConfigureAwait(false);
            return channel;
        }
        catch (Exception error)
        {
            channel?.Dispose();
            socket.Dispose();
            if (error is RemoteRefusedException or not (IOException or SocketException)) throw;

            // A peer with a different key closes without giving a reason, so the message cannot be more specific.
            var secret = settings.Certificates is null ? $"the same key {settings.KeyFile}" : "certificates of the same authority";
            throw new RemoteRefusedException($"the TLS handshake failed ({error.Message}); both hosts need {secret}", error);
        }
    }

    /// <summary>Sends a document. It returns false if the document is too large for a frame. A closed channel drops it.</summary>
    public bool Send(XElement document)
    {
        var payload = WireXml.Print(document);
        if (payload.Length > FrameFormat.SizeMax - FrameFormat.HeaderSize) return false;
        lock (_gate)
        {
            if (_isDisposed || _problem is not null) return true;
            try
            {
                // Pacemaker's reader loses a frame whose header shares a record with anything else.
                _tls.Encrypt(FrameFormat.Header(++_counter, payload.Length));
                _tls.Encrypt(payload);
                Flush();
            }
            catch (IOException error)
            {
                Abort(error.Message);
            }
        }

        return true;
    }

    /// <summary>Waits for the next document. It returns null when the peer has closed the connection.</summary>
    /// <exception cref="IOException">The connection is broken, or the peer has broken the protocol.</exception>
    public async Task<XElement?> ReceiveAsync(CancellationToken cancellationToken)
    {
        try
        {
            while (true)
            {
                if (_decoder.Take() is { } document) return document;
                if (_hasEnded) return null;
                var count = await _socket.ReceiveAsync(_received, cancellationToken).ConfigureAwait(false);
                _hasEnded = count == 0 || !Decrypt(_received.AsMemory(0, count));
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException or InvalidDataException)
        {
            throw new IOException(_problem ?? error.Message, error);
        }
    }

    /// <summary>Makes the connection end when the peer's host has not answered for this long. A slow program does not end it.</summary>
    public void LimitSilence(TimeSpan limit)
    {
        const int Probes = 6;
        const int TcpUserTimeout = 18;
        var period = Math.Max(1, (int)limit.TotalSeconds / Probes);
        try
        {
            _socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            _socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, period);
            _socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, period);

            // The kernel sends no keepalive while it repeats data. This option covers that case too.
            _socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes((int)limit.TotalMilliseconds));
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            // The connection has ended already.
        }
    }

    /// <summary>
    /// Sets whether data that the peer has not acknowledged is dropped when the channel or this process ends. Otherwise the kernel
    /// repeats that data for minutes, and delivers it when the network returns.
    /// </summary>
    public void DropLateData(bool isDropped)
    {
        lock (_gate)
        {
            _dropsLateData = isDropped;
            TcpClosing.SetAbortive(_socket, isDropped);
        }
    }

    /// <summary>Closes the connection. Queued data gets up to one second to be sent, unless late data is to be dropped.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_isDisposed) return;
            _isDisposed = true;
            var isAborted = _dropsLateData && (Interlocked.Read(ref _backlog) > 0 || TcpClosing.HasUndeliveredData(_socket));
            TcpClosing.SetAbortive(_socket, isAborted);
            if (isAborted) Abort("the connection was closed");
            if (_counter > 0) _tls.SendGoodbye();
            Flush();
            _tls.Dispose();
            _outgoing.Writer.TryComplete();
        }

        _ = _writing.WaitAsync(s_closeLimit).ContinueWith(_ => _socket.Dispose(), TaskScheduler.Default);
    }

    private async Task ShakeHandsAsync(CancellationToken cancellationToken)
    {
        var count = 0;
        while (!Handshake(_received.AsMemory(0, count)))
        {
            count = await _socket.ReceiveAsync(_received, cancellationToken).ConfigureAwait(false);
            if (count == 0) throw new IOException("the peer closed the connection");
        }

        try
        {
            _hasEnded = !Decrypt(ReadOnlyMemory<byte>.Empty);
        }
        catch (InvalidDataException error)
        {
            throw new IOException(error.Message, error);
        }
    }

    private bool Handshake(ReadOnlyMemory<byte> received)
    {
        lock (_gate)
        {
            var isComplete = _tls.Handshake(received);
            Flush();
            return isComplete;
        }
    }

    private bool Decrypt(ReadOnlyMemory<byte> received)
    {
        // A large document takes long to parse, and a sender must not wait for that.
        var plain = new List<byte[]>();
        bool isOpen;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            isOpen = _tls.Decrypt(received, bytes => plain.Add(bytes.ToArray()));
            Flush();
        }

        foreach (var bytes in plain) _decoder.Append(bytes);
        return isOpen;
    }

    private void Flush()
    {
        var bytes = _tls.TakeOutput();
        if (bytes.Length == 0) return;
        if (Interlocked.Add(ref _backlog, bytes.Length) > BacklogMax) Abort("the peer does not read what is sent to it");
        else _outgoing.Writer.TryWrite(bytes);
    }

    /// <summary>Closes the socket. The receiving task then reports the problem.</summary>
    private void Abort(string problem)
    {
        _problem ??= problem;
        _socket.Dispose();
    }

    private async Task WriteAsync()
    {
        try
        {
            await foreach (var bytes in _outgoing.Reader.ReadAllAsync().ConfigureAwait(false))
            {
                for (var sent = 0; sent < bytes.Length;) sent += await _socket.SendAsync(bytes.AsMemory(sent)).ConfigureAwait(false);
                Interlocked.Add(ref _backlog, -bytes.Length);
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            Abort(error.Message);
        }
    }
}
