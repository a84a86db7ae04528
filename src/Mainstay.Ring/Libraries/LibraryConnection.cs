using Mainstay.Platform.Libqb;
using Mainstay.Ring.Libraries.Sessions;
using Mainstay.Ring.Libraries.Transport;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries;

/// <summary>
/// One handle of a library: its socket, its three rings and its session. No call of it waits for the client.
/// </summary>
internal sealed unsafe class LibraryConnection : IClientChannel
{
    private const int MessagesPerTurnMax = 256;
    private const int SignalsPerCallMax = 4096;
    private const string Damaged = "its shared memory is damaged, or /dev/shm is full";

    // Nothing tells the daemon that a client has made room in a full ring, so it looks again after a growing pause.
    private static readonly TimeSpan s_pauseMin = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan s_pauseMax = TimeSpan.FromMilliseconds(64);
    private static readonly byte[] s_signals = new byte[SignalsPerCallMax];

    private readonly RequestReader _requests;
    private readonly MessageWriter _responses;
    private readonly MessageWriter _events;
    private readonly StreamPacing _pacing = new();
    private readonly DeliveryPacing _delivery = new();
    private readonly int _backlogMax;
    private TimeSpan _pause = s_pauseMin;
    private long _owedSignals;
    private bool _hasHungUp;
    private ulong _requestCount;
    private ulong _responseCount;
    private ulong _eventCount;
    private string? _processName;

    public LibraryConnection(int number, Handshake handshake, SharedFolder folder, LibraryContext context, ChunkPool pool)
    {
        Number = number;
        Socket = handshake.Socket;
        Peer = handshake.Peer;
        Service = handshake.Service;
        Folder = folder;
        _backlogMax = context.Options.BacklogMax;
        _requests = new RequestReader(folder.Requests);
        _responses = new MessageWriter(folder.Responses, pool);
        _events = new MessageWriter(folder.Events, pool);
        Session = LibrarySession.For(Service, context, this);
    }

    /// <inheritdoc/>
    public int Number { get; }

    /// <inheritdoc/>
    public Peer Peer { get; }

    public int Socket { get; }

    public LibraryService Service { get; }

    public SharedFolder Folder { get; }

    public LibrarySession Session { get; }

    /// <summary>Why the daemon disconnects the client, or null.</summary>
    public string? Fault { get; private set; }

    /// <summary>
    /// The requests of a client that has hung up are still served, because its library has reported them as sent.
    /// </summary>
    public bool IsFinished => Fault is not null || (_hasHungUp && (!_requests.HasRequests || Session.IsAwaitingAnswer));

    /// <summary>Whether a request could be served at once.</summary>
    public bool HasWork => _requests.HasRequests && !IsStalled && !Session.IsAwaitingAnswer;

    /// <summary>The bytes of events that wait for room in the client's ring.</summary>
    public int Backlog => _events.Backlog;

    /// <summary>When the connection needs a turn, although nothing may happen on its socket.</summary>
    public Instant NextDeadline => RetryAt < _pacing.PausedUntil ? RetryAt : _pacing.PausedUntil;

    /// <summary>
    /// When the next messages of a streaming client are read. The value is <c>Never</c> for other clients.
    /// </summary>
    public Instant NextBatch => _pacing.PausedUntil;

    /// <summary>The poll entry for this connection. The loop ignores a negative descriptor.</summary>
    public PollDescriptor Interest => new()
    {
        Descriptor = _hasHungUp ? -1 : Socket,
        Wanted = (short)((_pacing.IsPaused ? 0 : Native.PollIn) | (_owedSignals > 0 ? Native.PollOut : 0)),
    };

    public ClientStatistics Statistics => new((int)Service, Peer.ProcessId, $"0x{Number:x}")
    {
        ProcessName = _processName ??= ClientStatistics.NameOf(Peer.ProcessId),
        Requests = _requestCount,
        Responses = _responseCount,
        Dispatched = _eventCount,
        IsStalled = IsStalled,
        Queued = (uint)Backlog,
    };

    private bool IsStalled { get; set; }

    /// <summary>When the waiting events are offered again.</summary>
    private Instant RetryAt { get; set; } = Instant.Never;

    /// <summary>
    /// Reads the bytes that announce requests. A client whose socket is full spins, so they are always read.
    /// </summary>
    public void Receive(Instant now)
    {
        var signals = stackalloc byte[SignalsPerCallMax];
        var count = Native.ReceiveFrom(Socket, signals, SignalsPerCallMax, Native.MessageDontWait, null, null);
        if (count > 0) _requests.Announce((int)count);
        else if (count == 0 || Native.LastError is not (Native.ErrorWouldBlock or Native.ErrorInterrupted)) _hasHungUp = true;
        _pacing.NoteRead(now, (int)Math.Max(count, 0));
    }

    /// <summary>Serves a bounded number of messages, or one call that has a response.</summary>
    public void Serve(Instant now, Action carryOut)
    {
        if (_pacing.PausedUntil <= now) Receive(now);
        var responses = _responseCount;
        for (var turn = 0; turn < MessagesPerTurnMax && _responseCount == responses; turn++)
        {
            if (Fault is not null || Session.IsAwaitingAnswer || !_requests.TryPeek(out var request)) break;
            IsStalled = !Session.TryServe(now, request);
            if (IsStalled) break;
            _requests.Consume();
            _requestCount++;
            carryOut();
        }

        if (_requests.IsDamaged) Disconnect(Damaged);
    }

    /// <inheritdoc/>
    public void Respond(ReadOnlySpan<byte> response)
    {
        _responseCount++;
        _pacing.NoteResponse();
        if (Fault is not null || _hasHungUp) return;
        _responses.Add(response, default);
        var written = _responses.Flush();
        if (written <= 0) Disconnect(written < 0 ? Damaged : "it does not read its responses");
    }

    /// <inheritdoc/>
    public void Notify(ReadOnlySpan<byte> head, ReadOnlySpan<byte> tail = default)
    {
        if (Backlog > _backlogMax) Disconnect("it does not read its events");
        if (Fault is not null || _hasHungUp) return;
        _eventCount++;
        _events.Add(head, tail);
    }

    /// <inheritdoc/>
    public void Disconnect(string reason) => Fault ??= reason;

    /// <summary>Moves events into the ring, and sends exactly one byte for each.</summary>
    public void Flush(Instant now)
    {
        if (Fault is not null || _hasHungUp)
        {
            RetryAt = Instant.Never;
            return;
        }

        var isPausing = _pause > s_pauseMin && now < RetryAt;
        if (Backlog > 0 && _delivery.IsCollecting(now, Backlog)) RetryAt = _delivery.CollectsUntil;
        else if (Backlog > 0 && !isPausing) MoveEvents(now);
        if (_owedSignals > 0) SendSignals();
    }

    /// <summary>Ends the connection. The caller disposes of <see cref="Folder"/>.</summary>
    public void Close()
    {
        Session.Close();
        Folder.Withdraw();
        _responses.Clear();
        _events.Clear();
        _ = Native.Close(Socket);
    }

    private void MoveEvents(Instant now)
    {
        var count = _events.Flush();
        if (count < 0)
        {
            Disconnect(Damaged);
            return;
        }

        _owedSignals += count;
        _delivery.NoteDelivered(now, count);
        if (count > 0) _pause = s_pauseMin;
        else if (now >= RetryAt && _pause < s_pauseMax) _pause *= 2;
        if (Backlog == 0) RetryAt = Instant.Never;
        else if (count > 0 || now >= RetryAt || RetryAt.IsNever) RetryAt = now + _pause;
    }

    private void SendSignals()
    {
        var count = (nuint)Math.Min(_owedSignals, SignalsPerCallMax);
        fixed (byte* signals = s_signals)
        {
            var sent = Native.SendTo(Socket, signals, count, Native.MessageDontWait | Native.MessageNoSignal, null, 0);
            if (sent > 0) _owedSignals -= sent;

            // A client that has closed its side gets no more signals. Waiting to send them would make the loop spin.
            else if (Native.LastError is not (Native.ErrorWouldBlock or Native.ErrorInterrupted)) _owedSignals = 0;
        }
    }
}
