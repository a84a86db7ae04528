using Mainstay.Api;

namespace Mainstay.Incidents;

/// <summary>An incident while its events are being read.</summary>
internal sealed class Incident(string kind, string node, Message cause, long detected)
{
    // A recovery can fail again and again for months, and its incident must not grow without end.
    private const int RepeatsMax = 100;

    private readonly List<IncidentFencing> _fencing = [];
    private readonly List<ServiceOutage> _outages = [];
    private readonly List<Message> _setbacks = [];
    private IncidentView? _reported;

    /// <summary>The number of the incident among those of its tracker.</summary>
    public long Number { get; init; }

    /// <summary>The time of the lost node's last message.</summary>
    public long? LastHeard { get; init; }

    /// <summary>Whether the cluster has not come to rest since the failure.</summary>
    public bool IsRecovering { get; set; } = true;

    /// <summary>Whether the recording lacks the end.</summary>
    public bool IsOutOfSight { get; set; }

    /// <summary>Whether the cluster is at rest, and all resources run again.</summary>
    public bool IsOver => !IsRecovering
        && !_outages.Exists(IsOpen)
        && (NeedsNoFencing || _fencing is not [.., { Outcome: "failed" or "unknown" }]);

    /// <summary>Whether the node has joined again, or was fenced in a later incident.</summary>
    public bool NeedsNoFencing { get; set; }

    /// <summary>The node that has failed, or on which a resource has failed.</summary>
    public string Node => node;

    /// <summary>Whether the last attempt to fence that has ended was a failure.</summary>
    public bool HasFencingFailed => _fencing.FindLast(attempt => attempt.Ended is not null)?.Outcome == "failed";

    /// <summary>Whether a resource has not come back yet.</summary>
    public bool Awaits(string resource) => _outages.Exists(outage => outage.Resource == resource && IsOpen(outage));

    /// <summary>Whether a resource has not come back yet in one role.</summary>
    public bool Awaits(RecordedPlace place) => IndexOfOpen(place) >= 0;

    /// <summary>Whether a request to fence a node has no result yet.</summary>
    public bool AwaitsFencingOf(string target) => target == node && _fencing.Exists(attempt => attempt.Ended is null);

    /// <summary>Notes that a resource has lost its last place.</summary>
    public void BeginOutage(RecordedPlace place, long time)
    {
        var earlier = _outages.FindAll(outage => outage.Resource == place.Resource && !IsOpen(outage));
        if (earlier.Count >= RepeatsMax) _outages.Remove(earlier[^1]);
        _outages.Add(new ServiceOutage(place.Resource, place.IsPromoted, place.Node, time, null, null));
    }

    /// <summary>Notes that a resource serves again.</summary>
    /// <param name="place">The resource and its node.</param>
    /// <param name="time">The end of its start; null if it was only found running.</param>
    public void EndOutage(RecordedPlace place, long? time)
    {
        var index = IndexOfOpen(place);
        if (index < 0) return;
        var outage = _outages[index];

        // Resources outlive their manager until the node is fenced, and nobody watches them meanwhile.
        var wasUnwatched = kind == IncidentKinds.ManagerLost && outage.From == node;
        var duration = wasUnwatched || time < outage.Began ? null : time - outage.Began;
        _outages[index] = outage with { To = place.Node, DurationMs = duration };
    }

    /// <summary>Gives up waiting for a resource that was deleted.</summary>
    public void Forget(string resource)
    {
        foreach (var (index, outage) in _outages.Index().ToList())
        {
            var isOfResource = Scheduler.ResourceStatus.BaseId(outage.Resource) == resource;
            if (isOfResource && outage.To is null) _outages[index] = outage with { IsDeleted = true };
        }
    }

    /// <summary>Gives up waiting for the resources that an administrator has disabled, and returns them.</summary>
    public List<string> Release(IReadOnlySet<string> disabled)
    {
        var released = new List<string>();
        for (var index = 0; disabled.Count > 0 && index < _outages.Count; index++)
        {
            var resource = Scheduler.ResourceStatus.BaseId(_outages[index].Resource);
            if (!disabled.Contains(resource) || !IsOpen(_outages[index])) continue;
            _outages[index] = _outages[index] with { IsDisabled = true };
            released.Add(resource);
        }

        return released;
    }

    /// <summary>Notes a further failure.</summary>
    public void AddSetback(Message setback)
    {
        if (_setbacks.Count < RepeatsMax && !_setbacks.Contains(setback)) _setbacks.Add(setback);
    }

    /// <summary>Notes a request to fence.</summary>
    public void BeginFencing(Message request, long time) =>
        _fencing.Add(new IncidentFencing(time, Ended: null, "unknown", request));

    /// <summary>Notes the result of a fencing. An administrator's confirmation has no request.</summary>
    public void EndFencing(string outcome, Message result, long time)
    {
        var requested = _fencing.Find(attempt => attempt.Ended is null)?.Requested;
        _fencing.RemoveAll(attempt => attempt.Ended is null);
        if (_fencing.Count >= RepeatsMax) _fencing.RemoveAt(_fencing.Count - 1);
        _fencing.Add(new IncidentFencing(requested, time, outcome, result));
    }

    /// <summary>The incident as far as it is known.</summary>
    public IncidentView ToView() =>
        new(kind, State(), node, cause, detected, LastHeard, [.. _fencing], [.. _outages], [.. _setbacks]);

    /// <summary>The incident, or null if it is as it was at the last call.</summary>
    public IncidentView? TakeChange()
    {
        var isUnchanged = _reported is { } last
            && last.State == State()
            && last.Fencing.SequenceEqual(_fencing)
            && last.Outages.SequenceEqual(_outages)
            && last.Setbacks.Count == _setbacks.Count;
        if (isUnchanged) return null;
        _reported = ToView();
        return _reported;
    }

    private static bool IsOpen(ServiceOutage outage) => outage is { To: null, IsDeleted: false, IsDisabled: false };

    private string State()
    {
        if (IsOutOfSight) return IncidentStates.Unknown;
        if (!IsOver) return IncidentStates.Open;
        return _outages.Exists(outage => outage.To is null) ? IncidentStates.Closed : IncidentStates.Recovered;
    }

    private int IndexOfOpen(RecordedPlace place) => _outages.FindIndex(outage =>
        IsOpen(outage) && outage.Resource == place.Resource && outage.IsPromoted == place.IsPromoted);
}
