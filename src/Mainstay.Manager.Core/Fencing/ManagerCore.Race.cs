namespace Mainstay.Manager.Core;

/// <content>
/// Withholds the answers to changes during a <see cref="FencingRace"/>. The changes themselves take effect at once, so that an
/// administrator can mend a fence device.
/// </content>
public sealed partial class ManagerCore
{
    private readonly FencingRace _race = new();
    private readonly OrdinalMap<CibChanged> _withheld = [];

    /// <summary>The unanswered changes that have <see cref="ChangeCib.IsUrgent"/>.</summary>
    private readonly SortedSet<string> _urgent = new(StringComparer.Ordinal);

    /// <summary>An urgent change is acknowledged in this race, so its loss must be reported as a fork.</summary>
    private bool _hasUrgentChange;

    private void AnswerChange(ChangeStored stored, CoreOutbox outbox)
    {
        if (!_requests.ContainsKey(stored.Request)) return;
        if (!stored.IsContested || _urgent.Contains(stored.Request))
        {
            AnswerRequest(stored.Request, stored.Answer, outbox);
            return;
        }

        _withheld[stored.Request] = stored.Answer;
        var text = Message.Of(
            "event-change-awaits-fencing",
            $"Version {stored.Answer.Version:version} is not acknowledged yet, because a lost node may still fence this one");
        outbox.Add(new Trace(TraceTopic.Fencing, text, _identity.NodeName));
    }

    private void AnswerWithheld(CoreOutbox outbox)
    {
        foreach (var (request, answer) in _withheld) AnswerRequest(request, answer, outbox);
        _withheld.Clear();
    }

    private void AbandonWithheld(ReplicatedState state, CoreOutbox outbox)
    {
        if (_withheld.Count == 0 || !state.CannotConfirm) return;
        foreach (var request in _withheld.Keys) AnswerRequest(request, ChangeRefusals.NotConfirmed, outbox);
        _withheld.Clear();
    }

    private Ancestry? AncestryToStore(ReplicatedState state)
    {
        var requests = state.Data.Durability.Prepared?.Requests ?? [];
        var isUrgent = requests.Exists(request => request.IsChanged && _urgent.Contains(request.Request));
        _hasUrgentChange = state.IsContested && (_hasUrgentChange || isUrgent);
        var ancestry = state.AncestryToStore(_identity.NodeId);
        return _hasUrgentChange ? ancestry?.Commit() : ancestry;
    }

    /// <summary>The members learn the end of a race from a new report of the quorum.</summary>
    private void EndRace(ReplicatedState state, CoreOutbox outbox)
    {
        if (!_race.IsOpen || !_race.TryEnd(state, Options(state), _now.MonotonicMs)) return;
        _reportedQuorum = null;
        ReportQuorum(state, outbox);
    }
}
