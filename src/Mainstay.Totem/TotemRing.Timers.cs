namespace Mainstay.Totem;

/// <content>Timer handling (spec/totem.md sections 2, 4.8, 4.9, 9.2, 9.6).</content>
public sealed partial class TotemRing
{
    /// <summary>When this process was last known to be scheduled.</summary>
    private Instant _lastAlive;

    /// <summary>Whether the timer detected a pause and no token or join has been handled since.</summary>
    private bool _pausePending;

    private void Fire(TotemTimer timer)
    {
        switch (timer)
        {
            case TotemTimer.TokenLoss:
            case TotemTimer.Heartbeat:
                HandleTokenLoss();
                break;
            case TotemTimer.TokenWarning:
                WarnAboutToken();
                break;
            case TotemTimer.TokenRetransmit:
                RetransmitToken();
                break;
            case TotemTimer.Hold when !IsRepresentative:
                Rule(TotemRule.TokenRequestRepeated);
                SendTokenRequest();
                break;
            case TotemTimer.Hold:
                Rule(TotemRule.HoldTimerReleasedToken);
                ReleaseHeldToken();
                break;
            case TotemTimer.SendJoin:
                SendJoin();
                break;
            case TotemTimer.Join:
                SendJoin();
                _timers.Arm(TotemTimer.Join, _now + _options.Join);
                break;
            case TotemTimer.Consensus:
                HandleConsensusTimeout();
                break;
            case TotemTimer.MergeDetect:
                SendMergeDetect();
                break;
            case TotemTimer.Pause:
                CheckPause();
                break;
            default:
                Invariant.Check(false, "an unknown timer fired");
                break;
        }
    }

    private void ArmTokenTimers()
    {
        _timers.Arm(TotemTimer.TokenLoss, _now + _options.Token);
        ArmTokenWarning();
        ArmTokenRetransmit();
    }

    private void ArmTokenWarning()
    {
        if (_options.TokenWarningPercent > 0)
        {
            _timers.Arm(TotemTimer.TokenWarning, _now + (_options.Token * _options.TokenWarningPercent / 100));
        }
    }

    private void ArmTokenRetransmit() =>
        _timers.Arm(TotemTimer.TokenRetransmit, _now + (HasShortTimers ? _options.UniformRetransmit : _options.TokenRetransmit));

    /// <summary>
    /// Whether the short timers apply. A lone node does not use them, because it has no peer failure to detect.
    /// </summary>
    private bool HasShortTimers => _options.ShortHold is not null && RingMembers.Count > 1 && IsUniform;

    private TimeSpan HoldTime => HasShortTimers ? _options.UniformHold : _options.Hold;

    private void WarnAboutToken()
    {
        var silence = Statistics.LastTokenReceived.IsNever ? TimeSpan.Zero : _now - Statistics.LastTokenReceived;
        Trace(TraceKind.TokenWarning, NodeId.None, (ulong)(silence.Ticks / TimeSpan.TicksPerMillisecond), 0);
        ArmTokenWarning();
    }

    /// <summary>spec/totem.md section 4.9.</summary>
    private void HandleTokenLoss()
    {
        Trace(TraceKind.TokenLost, NodeId.None, (ulong)State, 0);
        switch (State)
        {
            case TotemState.Operational:
                Statistics.OperationalTokenLost++;
                EnterGather(GatherReason.TokenLostInOperational, NodeId.None);
                break;
            case TotemState.Gather:
                Statistics.GatherTokenLost++;
                HandleConsensusTimeout();
                EnterGather(GatherReason.ConsensusTimeoutExpired, NodeId.None);
                break;
            case TotemState.Commit:
                Statistics.CommitTokenLost++;
                EnterGather(GatherReason.TokenLostInCommit, NodeId.None);
                break;
            case TotemState.Recovery:
                Statistics.RecoveryTokenLost++;
                Rule(TotemRule.RecoveryGivenUp);
                EnterGather(GatherReason.TokenLostInRecovery, NodeId.None);
                break;
            default:
                Invariant.Check(false, "a stopped ring lost its token");
                break;
        }
    }

    /// <summary>spec/totem.md section 4.8: heals the loss of a token between two neighbours.</summary>
    private void RetransmitToken()
    {
        if (State is TotemState.Operational or TotemState.Commit or TotemState.Recovery)
        {
            Rule(TotemRule.TokenRetransmitted);
            Statistics.TokensRetransmitted++;
            Trace(TraceKind.TokenRetransmitted, _tokenTarget, 0, 0);
            SendStoredToken();
            _tokenParked = false;
            ArmTokenRetransmit();
        }
    }

    /// <summary>Forwards the held token when the hold timer fires or a member wants to send.</summary>
    private void ReleaseHeldToken()
    {
        if (State is TotemState.Operational or TotemState.Recovery)
        {
            SendWithRestingToken();
            _tokenParked = false;
            _tokenLeftAt = _now;
            Statistics.TokensSent++;
            Statistics.Tokens.NoteSent(_now);
            SendStoredToken();
        }

        if (State == TotemState.Operational)
        {
            SendBehindToken(_regular);
            DeliverContiguous();
        }
    }

    private void ArmPause()
    {
        _lastAlive = _now;
        _timers.Arm(TotemTimer.Pause, _now + PausePeriod);
    }

    /// <summary>
    /// Checks for a scheduling pause (spec/totem.md section 9.6). The timer may fire before the queued packets are
    /// read, so it only records the pause.
    /// </summary>
    private void CheckPause()
    {
        var wasPaused = IsOverdue;
        if (wasPaused)
        {
            NotePause();
        }

        _pausePending = wasPaused;
        ArmPause();
    }

    /// <summary>Restarts the pause timer at a visit if it would wake the process before the next visit.</summary>
    private void CheckPauseEarly()
    {
        var left = _lastAlive + PausePeriod - _now;
        if (left > TimeSpan.Zero && left < _options.UniformHold && HasShortTimers) ArmPause();
    }

    private TimeSpan PausePeriod => _options.Token / 5;

    private bool IsOverdue => _now - _lastAlive > _options.Token / 2;

    private void NotePause()
    {
        Statistics.Pauses++;
        Trace(TraceKind.PauseDetected, NodeId.None, (ulong)((_now - _lastAlive).Ticks / TimeSpan.TicksPerMillisecond), 0);
    }

    /// <summary>
    /// Whether a join message is probably stale because this process was paused. If so, the message and the socket's
    /// receive queue are discarded. Nodes that still want to join repeat their message.
    /// </summary>
    private bool IsAfterPause()
    {
        if (!_pausePending && !IsOverdue)
        {
            return false;
        }

        if (!_pausePending)
        {
            NotePause();
        }

        Rule(TotemRule.PauseDropsJoin);
        _pausePending = false;
        ArmPause();
        _outbox.Add(new Output { Kind = OutputKind.DiscardReceived });
        return true;
    }
}
