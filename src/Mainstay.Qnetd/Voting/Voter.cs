using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Voting;

/// <summary>
/// A node's quorum device. It reports the ring's membership to the arbiter and the arbiter's vote to the ring
/// (spec/qdevice-wire.md sections 3 and 5). Times are milliseconds of a monotonic clock.
/// </summary>
public sealed partial class Voter(VoterSettings settings)
{
    private const long Never = long.MaxValue;
    private long _now;
    private long _pollAt = Never;
    private long _heuristicsAt = Never;
    private long _concedeAt = Never;
    private long _graceEndsAt = Never;
    private long _run;

    // The current membership has not been sent on this connection, so the arbiter's votes refer to an older one.
    private bool _owesMembership = true;
    private bool _isQuorumOfRing;

    /// <summary>The pending outputs. The caller carries them out and clears the list.</summary>
    public List<VoterOutput> Outbox { get; } = [];

    /// <summary>The settings that it was started with.</summary>
    public VoterSettings Settings => settings;

    /// <summary>The most recently read settings, which provide the current node list.</summary>
    public VoterSettings Latest { get => field ?? settings; private set; }

    /// <summary>The present ring.</summary>
    public QnetRing Ring { get; private set; }

    /// <summary>The members of the present ring.</summary>
    public IReadOnlyList<uint> Members { get; private set; } = [];

    /// <summary>Whether the ring last reported quorum.</summary>
    public bool IsQuorate { get; private set; }

    /// <summary>Whether the device casts its vote. It is null while the device waits for the arbiter.</summary>
    public bool? Casts { get; private set; } = false;

    /// <summary>Whether the arbiter's last word on the present ring was that another side of a split gets the vote.</summary>
    public bool IsOutvoted { get; private set; }

    /// <summary>The latest heuristics result, overall and for each kind of run.</summary>
    public (QnetHeuristics Last, QnetHeuristics Regular, QnetHeuristics Membership, QnetHeuristics Connect) Heuristics { get; private set; }

    /// <summary>When <see cref="HandleTime"/> is due.</summary>
    public long NextDeadline => Math.Min(
        Math.Min(Math.Min(_pollAt, _graceEndsAt), _heuristicsAt), Math.Min(Math.Min(_sessionAt, _echoAt), _concedeAt));

    /// <summary>The ring has new members, and may be waiting for the vote. The first call starts the device.</summary>
    public void HandleMembership(long now, QnetRing ring, IReadOnlyList<uint> members)
    {
        Advance(now);
        if (Members.Count > 0 && ring.Sequence <= Ring.Sequence) return;
        if (Members.Count == 0) _sessionAt = now;
        var hasNeededRenewals = NeedsRenewals;
        (Ring, Members, _isQuorumOfRing, _owesMembership) = (ring, members, false, true);

        // A pause or an attempt that has begun without urgency would last for seconds.
        var isDialling = _phase is Phase.Idle or Phase.Connecting;
        if (isDialling && NeedsRenewals && !hasNeededRenewals) _sessionAt = now;
        NoteOutvoted(false);
        Vote(IsConnected ? null : false);
        if (IsConnected) Examine(settings.HeuristicsSyncTimeoutMs);
    }

    /// <summary>The ring has counted the votes.</summary>
    public void HandleQuorum(long now, QnetRing ring, IReadOnlyList<uint> members, bool isQuorate)
    {
        HandleMembership(now, ring, members);
        if (ring != Ring || (_isQuorumOfRing && isQuorate == IsQuorate)) return;
        (IsQuorate, _isQuorumOfRing) = (isQuorate, true);
        if (!_owesMembership) SendQuorum();
    }

    /// <summary>The ring has read its configuration again.</summary>
    public void HandleConfiguration(long now, VoterSettings latest)
    {
        Advance(now);
        var isChanged = !latest.Nodes.SequenceEqual(Latest.Nodes) || latest.ConfigVersion != Latest.ConfigVersion;
        Latest = latest;
        if (isChanged && IsConnected && _isIntroduced) SendConfiguration(QnetList.ChangedConfig);
    }

    /// <summary>A run of the heuristics has ended.</summary>
    public void HandleHeuristics(long now, long run, bool hasPassed)
    {
        Advance(now);
        if (run == _run && IsConnected) Report(hasPassed ? QnetHeuristics.Pass : QnetHeuristics.Fail);
    }

    /// <summary>Handles expired timers.</summary>
    public void HandleTime(long now)
    {
        Advance(now);
        KeepSession();
        if (now >= _graceEndsAt) Vote(false);
        if (now >= _pollAt) Vote(Casts ?? false);
        if (now >= _heuristicsAt) Examine(settings.HeuristicsTimeoutMs);
        if (now < _concedeAt) return;
        _concedeAt = Never;
        Outbox.Add(new VoterOutput.Concede());
    }

    /// <summary>
    /// A node that starts is a ring of its own for a moment, and can get the vote in that time. So this side concedes only if the
    /// rings have not merged soon after.
    /// </summary>
    private void NoteOutvoted(bool isOutvoted)
    {
        if (!isOutvoted) _concedeAt = Never;
        else if (!IsOutvoted) _concedeAt = Math.Min(_concedeAt, _now + (settings.TimeoutMs / 2));
        IsOutvoted = isOutvoted;
    }

    /// <summary>
    /// Sets the vote and schedules the next poll. If the arbiter does not answer, the device votes "no" before the
    /// ring's timeout expires.
    /// </summary>
    private void Vote(bool? casts)
    {
        (Casts, _pollAt) = (casts, _now + Math.Max(1, casts is null ? settings.SyncTimeoutMs * 4 / 5 : settings.TimeoutMs / 2));
        if (casts is not { } decided) return;
        _graceEndsAt = Never;
        Outbox.Add(new VoterOutput.Poll(decided, Ring));
    }

    private void Follow(QnetMessage message)
    {
        if (message.Ring != Ring || _owesMembership || message.Vote is QnetVote.NoChange) return;
        if (message.Vote is QnetVote.Ack or QnetVote.Nack)
        {
            var casts = message.Vote == QnetVote.Ack;
            if (casts != Casts)
            {
                Outbox.Add(new VoterOutput.Log(
                    $"the arbiter {(casts ? "gives" : "refuses")} its vote to the nodes {string.Join(", ", Members)}",
                    IsWarning: !casts));
            }

            // ffsplit refuses less than half of the nodes even if there is no other side.
            var isEligible = settings.Algorithm != QnetAlgorithm.FiftyFifty || 2 * Members.Count >= Latest.Nodes.Count;
            NoteOutvoted(!casts && isEligible);
            Vote(casts);
        }
        else if (Casts == true)
        {
            Vote(null);
        }
    }

    private void Examine(long timeoutMs)
    {
        _heuristicsAt = Never;
        if (settings.Commands.Count > 0) Outbox.Add(new VoterOutput.RunHeuristics(++_run, timeoutMs));
        else Report(QnetHeuristics.Undefined);
    }

    private void Report(QnetHeuristics result)
    {
        var (last, regular, membership, connect) = Heuristics;
        Heuristics = (result, _owesMembership ? regular : result, _owesMembership ? result : membership, _isIntroduced ? connect : result);
        _heuristicsAt = _now + settings.HeuristicsIntervalMs ?? Never;
        if (!_owesMembership)
        {
            if (result != last) Send(Next(QnetType.HeuristicsChange).Add(result));
            return;
        }

        if (!_isIntroduced) SendConfiguration(QnetList.InitialConfig);
        (_isIntroduced, _owesMembership) = (true, false);
        Send(List(QnetList.Membership).Add(Ring).AddNodes(Members).Add(result));
        if (_isQuorumOfRing) SendQuorum();
    }

    private void SendConfiguration(QnetList kind) =>
        Send(List(kind).Add(QnetField.ConfigVersion, Latest.ConfigVersion).AddNodes(Latest.Nodes));

    private void SendQuorum() =>
        Send(List(QnetList.Quorum).Add(QnetField.Quorate, IsQuorate ? 1u : 0u).AddNodes(Latest.Nodes.Union(Members), Members));

    private QnetWriter List(QnetList kind) => Next(QnetType.NodeList).Add(QnetField.ListType, (ulong)kind);
}
