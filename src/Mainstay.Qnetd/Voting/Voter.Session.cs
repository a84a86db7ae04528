using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Voting;

/// <summary>
/// The connection to the arbiter (spec/qdevice-wire.md section 2). The device reconnects after any failure.
/// </summary>
public sealed partial class Voter
{
    private Phase _phase;

    // While idle, this is the time to connect. In all other phases it is the time when the session expires.
    private long _sessionAt = Never;
    private long _echoAt = Never;
    private long _askedAt;
    private uint _sequence;
    private uint _echo;
    private int _failures;
    private bool _isIntroduced;
    private bool _relaysRenewals;

    private enum Phase
    {
        Idle,
        Connecting,
        Greeting,
        Securing,
        Applying,
        Admitted,
    }

    /// <summary>Whether the arbiter has admitted this device.</summary>
    public bool IsConnected => _phase == Phase.Admitted;

    /// <summary>Whether the connection has TLS.</summary>
    public bool IsSecure { get; private set; }

    /// <summary>Why the device is not connected. It is null while connected and before the first failure.</summary>
    public string? Problem { get; private set; }

    /// <summary>When the arbiter admitted this device.</summary>
    public long ConnectedAt { get; private set; }

    private bool IsNodeAbsent => Members.Count < Latest.Nodes.Count;

    /// <summary>Whether this node's lease may depend on the arbiter. A slow reconnection would then lengthen an outage.</summary>
    private bool NeedsRenewals => _relaysRenewals && IsNodeAbsent;

    /// <summary>Handles an established TCP connection.</summary>
    public void HandleConnected(long now)
    {
        Advance(now);
        if (_phase != Phase.Connecting) return;
        (_phase, _sequence, _echo, IsSecure, _isIntroduced) = (Phase.Greeting, 0, 0, false, false);
        Send(Next(QnetType.Preinit).AddCluster(settings.Cluster));
    }

    /// <summary>Handles a completed TLS handshake.</summary>
    public void HandleSecured(long now)
    {
        Advance(now);
        if (_phase != Phase.Securing) return;
        IsSecure = true;
        SendInit();
    }

    /// <summary>The connection has ended, or was not made.</summary>
    public void HandleClosed(long now, string reason)
    {
        _now = now;
        var hint = _phase == Phase.Applying && IsSecure
            ? $"; it may not accept this node's certificate for the cluster '{settings.Cluster}'"
            : "";
        if (IsConnected) BeginGrace();
        if (_phase != Phase.Idle) Fail(reason + hint);
    }

    /// <summary>Handles a complete message from the arbiter.</summary>
    public void HandleMessage(long now, ReadOnlySpan<byte> bytes)
    {
        Advance(now);
        var message = QnetMessage.Read(bytes);
        switch (_phase, message)
        {
            case (Phase.Idle, _): break;
            case (_, null): Fail("the peer does not speak the arbiter's protocol"); break;
            case (_, { Error: not QnetError.None }): Fail("it refuses: " + QnetWords.Of(message.Error)); break;
            case (Phase.Greeting, { Type: QnetType.PreinitReply }) when message[QnetField.Tls] is { } tls: Negotiate((QnetTls)tls); break;
            case (Phase.Applying, { Type: QnetType.InitReply }) when message.Sequence == _sequence: HandleInitReply(message); break;
            case (Phase.Admitted, { Type: QnetType.SetOptionReply }): break;
            case (Phase.Admitted, { Type: QnetType.Renewal, Renewal: { } answer }) when _relaysRenewals:
                Outbox.Add(new VoterOutput.Relay(answer));
                break;
            case (Phase.Admitted, { Type: QnetType.EchoReply }) when message.Sequence == _echo: Renew(); break;
            case (Phase.Admitted,
                { Type: QnetType.NodeListReply or QnetType.HeuristicsChangeReply or QnetType.VoteInfo, Vote: not QnetVote.None }):
                Follow(message);
                if (message.Type == QnetType.VoteInfo) Send(QnetWriter.Of(QnetType.VoteInfoReply, message.Sequence));
                break;
            default: Fail($"it has sent an unexpected message ({message.Type})"); break;
        }
    }

    /// <summary>
    /// Passes the ring's request about a lease to an arbiter that takes such requests. Otherwise it is dropped, and the
    /// ring repeats it.
    /// </summary>
    public void HandleRenewal(long now, ReadOnlySpan<byte> datagram)
    {
        Advance(now);
        if (IsConnected && _relaysRenewals) Send(new QnetWriter(QnetType.Renewal).AddRenewal(datagram));
    }

    // This runs before an input is handled, so that a process that was paused does not act on stale messages.
    private void Advance(long now)
    {
        _now = now;
        if (_phase != Phase.Idle && now >= _sessionAt) Fail("it does not answer");
    }

    private void KeepSession()
    {
        if (_phase == Phase.Idle && _now >= _sessionAt)
        {
            (_phase, _sessionAt) = (Phase.Connecting, _now + settings.ConnectTimeoutMs);
            Outbox.Add(new VoterOutput.Connect(IsUrgent: NeedsRenewals));
        }

        if (_now < _echoAt) return;
        (_askedAt, _echoAt) = (_now, Never);
        Send(QnetWriter.Of(QnetType.EchoRequest, ++_echo));
    }

    /// <summary>
    /// Renews the session's lease, counted from when the request was sent. The lease ends before the arbiter drops a
    /// silent client, which it does after 1.5 heartbeats.
    /// </summary>
    private void Renew()
    {
        _sessionAt = _askedAt + (settings.HeartbeatMs * 5 / 4);

        // While a node is absent, quorum may depend on this vote. An earlier question leaves a whole heartbeat for the answer.
        _echoAt = _askedAt + (settings.HeartbeatMs / (IsNodeAbsent ? 4 : 2));
    }

    private void Negotiate(QnetTls theirs)
    {
        if (theirs != QnetTls.Unsupported && settings.Tls != QnetTls.Unsupported)
        {
            _phase = Phase.Securing;
            Send(Next(QnetType.StartTls));
            Outbox.Add(new VoterOutput.Secure());
        }
        else if (theirs == QnetTls.Required || settings.Tls == QnetTls.Required)
        {
            Fail($"TLS is {theirs} there and {settings.Tls} here: change quorum.device.net.tls, or the arbiter's option -s");
        }
        else
        {
            SendInit();
        }
    }

    private void SendInit()
    {
        (_phase, _askedAt) = (Phase.Applying, _now);
        Send(Next(QnetType.Init).AddAbilities().Add(QnetField.NodeId, settings.NodeId).Add(QnetField.Algorithm, (ulong)settings.Algorithm)
            .Add(QnetField.Heartbeat, (ulong)settings.HeartbeatMs).Add(settings.TieBreaker).Add(Ring));
    }

    private void HandleInitReply(QnetMessage reply)
    {
        if (!reply.Lists(QnetField.Algorithms, (int)settings.Algorithm)
            || (settings.Commands.Count > 0 && !reply.Lists(QnetField.Options, (int)QnetField.Heuristics)))
        {
            Fail("it does not know the algorithm, or heuristics: upgrade it");
            return;
        }

        (_phase, Problem, ConnectedAt) = (Phase.Admitted, null, _now);
        _relaysRenewals = IsSecure && reply.Renewal is not null;
        Outbox.Add(new VoterOutput.Log($"connected to the arbiter {settings.Host}{(IsSecure ? "" : " without TLS")}"));
        Renew();
        if (reply.Lists(QnetField.Options, (int)QnetField.KeepActive))
        {
            Send(Next(QnetType.SetOption).Add(QnetField.KeepActive, settings.KeepsActive ? 1u : 0u));
        }

        Examine(settings.HeuristicsSyncTimeoutMs);
    }

    /// <summary>
    /// Lets the vote outlast a quick restart of the arbiter. One that takes renewals keeps a lost client's vote from the
    /// other side for a whole timeout, also across its restart. The vote never outlasts the session.
    /// </summary>
    private void BeginGrace()
    {
        if (!_relaysRenewals || Casts != true || _graceEndsAt != Never) return;
        _graceEndsAt = Math.Min(_sessionAt, _now + (settings.TimeoutMs / 4));
        _pollAt = Never;
    }

    private void Fail(string reason)
    {
        var keeps = settings.Algorithm is QnetAlgorithm.TwoNodeLms or QnetAlgorithm.Test
            || (settings.Algorithm == QnetAlgorithm.Lms && settings.WaitsForAll && IsQuorate);
        if (keeps || _now >= _graceEndsAt || _graceEndsAt == Never) Vote(keeps && Casts == true);
        IsOutvoted = false;
        Outbox.Add(new VoterOutput.Close());
        if (reason != Problem)
        {
            var text = $"no connection to the arbiter {settings.Host} port {settings.Port}: {reason}";
            Outbox.Add(new VoterOutput.Log(text, IsWarning: true));
        }

        // The device reconnects quickly after a lasting session and while it keeps its vote. It then backs off to 3.2 s,
        // or to 0.2 s if it needs the renewals of an arbiter that it cannot reach.
        // An offset by node id keeps the nodes from reconnecting at the same moment.
        var isUrgent = _graceEndsAt != Never || (IsConnected && _now - ConnectedAt > settings.HeartbeatMs);
        var mostDoublings = _phase == Phase.Connecting && NeedsRenewals ? 1 : 5;
        _failures = isUrgent ? 0 : Math.Min(_failures + 1, mostDoublings);
        _sessionAt = _now + (100L << _failures) + (settings.NodeId % 16 * 10);
        (_phase, Problem, _owesMembership, _echoAt, _heuristicsAt) = (Phase.Idle, reason, true, Never, Never);
    }

    private QnetWriter Next(QnetType type) => QnetWriter.Of(type, ++_sequence);

    private void Send(QnetWriter message) => Outbox.Add(new VoterOutput.Send(message.ToBytes()));
}
