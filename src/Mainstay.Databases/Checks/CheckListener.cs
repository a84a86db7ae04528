using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Mainstay.Databases.Checks;

/// <summary>
/// A small HTTP server. One thread of its own serves a fixed number of connections, so no client can delay the keeper or make it grow.
/// </summary>
internal sealed class CheckListener : IDisposable
{
    public const int ConnectionsMax = 128;

    private const int LineMax = 512;
    private const int RequestMax = 16 << 10;
    private const long PatienceMs = 5000;

    private static readonly TimeSpan s_idlePause = TimeSpan.FromSeconds(1);

    private readonly Socket _listener;
    private readonly Func<string, string> _answer;
    private readonly List<Connection> _connections = [];
    private readonly byte[] _buffer = new byte[4096];
    private volatile bool _isClosed;

    /// <param name="endPoint">Where to listen. IPv6's address for all includes those of IPv4.</param>
    /// <param name="answer">Gives the response to the first line of a request.</param>
    /// <exception cref="SocketException">The port is in use.</exception>
    public CheckListener(IPEndPoint endPoint, Func<string, string> answer)
    {
        _answer = answer;
        _listener = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { Blocking = false };
        try
        {
            if (endPoint.AddressFamily == AddressFamily.InterNetworkV6) _listener.DualMode = true;
            _listener.Bind(endPoint);
            _listener.Listen(1024);
        }
        catch (SocketException)
        {
            _listener.Dispose();
            throw;
        }

        Port = ((IPEndPoint)_listener.LocalEndPoint!).Port;
        _ = OwnThread.Run(Serve);
    }

    public int Port { get; }

    /// <summary>The thread closes the port within a second.</summary>
    public void Dispose() => _isClosed = true;

    private void Serve()
    {
        using var listener = _listener;
        var ready = new List<Socket>();
        while (!_isClosed)
        {
            ready.Clear();
            ready.Add(listener);
            foreach (var connection in _connections) ready.Add(connection.Socket);
            try
            {
                Socket.Select(ready, checkWrite: null, checkError: null, s_idlePause);
                _connections.RemoveAll(connection => Ends(connection, ready.Contains(connection.Socket)));
                if (ready.Contains(listener)) Accept();
            }
            catch (SocketException)
            {
                // The host is short of descriptors or memory, or a client has left before it was accepted.
                Waiter.Uninterrupted.Pause(TimeSpan.FromMilliseconds(10));
            }
        }

        foreach (var connection in _connections) connection.Socket.Dispose();
    }

    /// <summary>A check sends its request at once, so the oldest connection is the one that matters least.</summary>
    private void Accept()
    {
        var socket = _listener.Accept();
        socket.Blocking = false;
        _connections.Add(new Connection(socket, Environment.TickCount64));
        if (_connections.Count <= ConnectionsMax) return;
        _connections[0].Socket.Dispose();
        _connections.RemoveAt(0);
    }

    private bool Ends(Connection connection, bool isReadable)
    {
        var ends = (isReadable && !Read(connection)) || Environment.TickCount64 - connection.Opened > PatienceMs;
        if (ends) connection.Socket.Dispose();
        return ends;
    }

    /// <summary>Returns whether the request goes on. The answer waits for its end, because a close with unread bytes is a reset.</summary>
    private bool Read(Connection connection)
    {
        var count = connection.Socket.Receive(_buffer, SocketFlags.None, out var error);
        if (error == SocketError.WouldBlock) return true;
        if (count <= 0) return false;
        if (!connection.Take(_buffer.AsSpan(0, count))) return connection.Size < RequestMax;
        var line = connection.Line.Length < LineMax ? connection.Line.ToString() : "";
        connection.Socket.Send(Encoding.ASCII.GetBytes(_answer(line)), SocketFlags.None, out _);
        return false;
    }

    private sealed class Connection(Socket socket, long opened)
    {
        private bool _hasLine;
        private bool _isAtLineStart;

        public Socket Socket => socket;

        public long Opened => opened;

        /// <summary>The first line of the request. The others are only counted.</summary>
        public StringBuilder Line { get; } = new();

        public int Size { get; private set; }

        /// <summary>Returns whether the empty line has come.</summary>
        public bool Take(ReadOnlySpan<byte> bytes)
        {
            Size += bytes.Length;
            foreach (var next in bytes)
            {
                if (next == '\r') continue;
                if (next == '\n' && _isAtLineStart) return true;
                _isAtLineStart = next == '\n';
                _hasLine |= _isAtLineStart;
                if (!_hasLine && Line.Length < LineMax) Line.Append((char)next);
            }

            return false;
        }
    }
}
