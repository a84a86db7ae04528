using System.Globalization;

namespace Mainstay.Manager.Core;

/// <content>
/// Managers that are in the group but do nothing: hung, stopped, starved. The ring does not see them, because their process lives. Whoever
/// waits for one in vain calls the roll: every manager answers with an ordered message. Who has not answered when the time is over is said
/// to be absent, in order too, so that all agree from the same position on: it counts as a manager that has ended. It comes back by an
/// exchange of states once it reads the group's messages again.
/// </content>
public sealed partial class ManagerCore
{
    /// <summary>How long something may be owed before the roll is called.</summary>
    internal const long PatienceMs = 10_000;

    /// <summary>How long managers have for their answer.</summary>
    internal const long RollCallMs = 10_000;

    private readonly SortedSet<uint> _absent = [];
    private readonly SortedDictionary<uint, long> _heard = [];

    /// <summary>What members have said that they understand: who does not know of roll calls is not missed.</summary>
    private readonly SortedDictionary<uint, int> _protocols = [];
    private RollCall? _rollCall;
    private long _owedSince = long.MaxValue;

    /// <summary>
    /// This node has done nothing for so long that it may have stood still and been given up: the orders it reads may be old. It sends
    /// a word, and what it reads after that is new. Empty: the word is not sent yet. Null: all is new.
    /// </summary>
    private string? _echo;

    private long LivenessDeadline
    {
        get
        {
            if (Mode == ReplicaMode.Disconnected || _group.Count < 2) return long.MaxValue;
            if (_rollCall is { } call) return call.DeadlineMs;
            return _owedSince == long.MaxValue ? long.MaxValue : Math.Max(_owedSince, LongestSilence()) + PatienceMs;
        }
    }

    /// <summary>When the member that has been silent for longest was last heard of.</summary>
    private long LongestSilence()
    {
        var since = _now.MonotonicMs;
        foreach (var id in _group)
        {
            if (id != _identity.NodeId && !_absent.Contains(id)) since = Math.Min(since, _heard.GetValueOrDefault(id, since));
        }

        return since;
    }

    private void CatchUp(CoreOutbox outbox)
    {
        if (_echo is not { Length: 0 } || Mode != ReplicaMode.Member) return;
        _echo = string.Create(CultureInfo.InvariantCulture, $"{_identity.Incarnation}:{++_exchangeCount}");
        Send(new PresentCommand(_echo) { Time = _now.WallMs }, outbox);
    }

    /// <summary>Something was delivered from this member: it works.</summary>
    private void HearOf(uint sender)
    {
        _heard[sender] = _now.MonotonicMs;
        _silentSinceHit.Remove(sender);
        _rollCall?.Missing.Remove(sender);
        if (_rollCall is { Missing.Count: 0 }) _rollCall = null;
    }

    /// <summary>Members came: an open roll call is void, for those who came have not heard of it.</summary>
    private void ExpectAnswers(IReadOnlyList<uint> joined, IReadOnlyList<Departure> left)
    {
        NoticePulses(joined, left);
        foreach (var id in joined)
        {
            _heard[id] = _now.MonotonicMs;
            _absent.Remove(id);
        }

        if (joined.Count > 0) _rollCall = null;
        foreach (var departure in left)
        {
            _heard.Remove(departure.NodeId);
            _protocols.Remove(departure.NodeId);
            _absent.Remove(departure.NodeId);
            _rollCall?.Missing.Remove(departure.NodeId);
        }
    }

    /// <summary>Keeps account of whether this node waits for others; calls the roll where it has waited too long.</summary>
    private void WatchOthers(CoreOutbox outbox)
    {
        if (Mode == ReplicaMode.Disconnected || _group.Count < 2) return;
        if (!IsSomethingOwed()) _owedSince = long.MaxValue;
        else if (_owedSince == long.MaxValue) _owedSince = _now.MonotonicMs;
        if (LivenessDeadline > _now.MonotonicMs) return;
        if (_rollCall is { } call)
        {
            foreach (var id in call.Missing) Send(new AbsentCommand(call.Nonce, id) { Time = _now.WallMs }, outbox);
            call.DeadlineMs = _now.MonotonicMs + RollCallMs;
            return;
        }

        _owedSince = _now.MonotonicMs;
        var nonce = string.Create(CultureInfo.InvariantCulture, $"{_identity.Incarnation}:{++_exchangeCount}");
        Send(new RollCallCommand(nonce) { Time = _now.WallMs }, outbox);
    }

    /// <summary>
    /// An exchange that is not complete, a plan or a report of quorum that the coordinator has not made, an action that a node should long
    /// have ended.
    /// </summary>
    private bool IsSomethingOwed()
    {
        if (_exchange is not null || _isReceiving) return true;
        if (Mode != ReplicaMode.Member || _state is not { } state) return Mode == ReplicaMode.Joining;
        if (state.Data.InFlight.Count > 0 || state.Data.Fencing.Count > 0) return true;
        return !state.Data.Quorum.IsCurrent || state.Data.Transition.IsRunning || state.Data.Transition.Base < state.Data.LastTrigger;
    }

    private void TakeRollCall(RollCallCommand command, CoreOutbox outbox)
    {
        _owedSince = _now.MonotonicMs;
        var called = _group.Where(id => !_absent.Contains(id) && _protocols.GetValueOrDefault(id, HelloCommand.CurrentProtocol) > 0);
        _rollCall = new RollCall(command.Nonce, [.. called], _now.MonotonicMs + RollCallMs);
        Send(new PresentCommand(command.Nonce) { Time = _now.WallMs }, outbox);
    }

    private void TakeAbsence(AbsentCommand command, CoreOutbox outbox)
    {
        if (_rollCall is not { } call || call.Nonce != command.Nonce || !call.Missing.Remove(command.NodeId)) return;
        if (call.Missing.Count == 0) _rollCall = null;
        _absent.Add(command.NodeId);
        _exchange?.Hellos.Remove(command.NodeId);
        var name = NameOf(command.NodeId);
        var text = Message.Of(
            "event-manager-absent", $"The manager of {name:node} does not answer: the others go on without it");
        outbox.Add(new Trace(TraceTopic.Node, text, name) { Level = TraceLevel.Warning });
        if (command.NodeId == _identity.NodeId) KeepOwnAttributes();
        Depart([new Departure(command.NodeId, DepartureReason.ProcessDown)], outbox);
        if (command.NodeId == _identity.NodeId)
        {
            // This node has read its messages too late. It has no say until it has the others' state again.
            ComeBack(outbox);
            return;
        }

        if (_exchange is not { } exchange) return;
        if (!exchange.IsValid || (exchange.IsDecided && exchange.Donor == command.NodeId)) RestartExchange(outbox);
        else if (!exchange.IsDecided && HasAllHellos(exchange)) Decide(exchange, outbox);
    }

    private void ComeBack(CoreOutbox outbox)
    {
        // The others have forgotten them: also that this node has asked for leave to shut down.
        KeepOwnAttributes();
        _absent.Remove(_identity.NodeId);
        _rollCall = null;

        // The others have left this node out of what is under way.
        _exchange = new Exchange("");
        Mode = ReplicaMode.Joining;
        _undelivered = 0;

        // Nor does it decide on the changes they have decided on already.
        _isAgreeing = false;
        _postponed.Clear();
        AnswerAll(new Refused(
            AnswerCodes.Disconnected,
            "This node's manager stood still and joins anew; whether the request took effect is not known."), outbox);
        StartExchange(outbox);
    }

    private string NameOf(uint id) => _state?.NodeName(id) ?? (_directory.TryGetValue(id, out var node) ? node.Name : $"node {id}");

    private sealed class RollCall(string nonce, SortedSet<uint> missing, long deadlineMs)
    {
        public string Nonce { get; } = nonce;

        /// <summary>Who has said nothing since the call was delivered.</summary>
        public SortedSet<uint> Missing { get; } = missing;

        public long DeadlineMs { get; set; } = deadlineMs;
    }
}
