using Mainstay.Api;
using Mainstay.Manager.Core;

namespace Mainstay.Incidents;

/// <summary>Groups the events of one manager into incidents. It reads codes and arguments, and never a text.</summary>
/// <param name="observer">The node of that manager.</param>
public sealed class IncidentTracker(string observer)
{
    private const int OpenMax = 2000;

    private readonly List<Incident> _all = [];
    private readonly List<Incident> _open = [];

    // A deletion disables its resource first. The last incident of each disabled resource therefore still hears of it.
    private readonly Dictionary<string, Incident> _byDisabledResource = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _lastHeard = new(StringComparer.Ordinal);

    // The loss and the fencing of a node belong to one incident, whichever comes first.
    private readonly Dictionary<string, Incident> _byNode = new(StringComparer.Ordinal);
    private readonly HashSet<string> _absent = new(StringComparer.Ordinal);
    private bool _hasNodeJustLeft;
    private bool _hasLostQuorum;
    private long _now;
    private long _count;

    /// <summary>The incidents that <see cref="TakeChanges"/> has not yet forgotten, the oldest first.</summary>
    public IEnumerable<IncidentView> Incidents => _all.Select(incident => incident.ToView());

    /// <summary>Where the resources serve, and have served.</summary>
    public PlaceLog Places { get; } = new();

    /// <summary>Whether the tracker has to be told when the cluster comes to rest.</summary>
    public bool AwaitsRest => _hasNodeJustLeft || Recovering is not null;

    private Incident? Recovering => _open.FindLast(incident => incident.IsRecovering);

    /// <summary>Returns the incidents that have changed since the last call, and forgets those that cannot change again.</summary>
    public List<(long Number, IncidentView Incident)> TakeChanges()
    {
        var changes = new List<(long, IncidentView)>();
        foreach (var incident in _all)
        {
            if (incident.TakeChange() is { } view) changes.Add((incident.Number, view));
        }

        var live = _open.Concat(_byNode.Values).Concat(_byDisabledResource.Values).ToHashSet();
        _all.RemoveAll(incident => !live.Contains(incident));
        return changes;
    }

    /// <summary>Notes a message of a node's manager.</summary>
    public void Hear(string node, long time) => _lastHeard[node] = time;

    /// <summary>Notes resources that already run, for example on a node that has joined.</summary>
    public void Find(IEnumerable<RecordedPlace> places)
    {
        foreach (var place in places) Serve(place, since: null);
    }

    /// <summary>Notes that a primitive was deleted, so that it will not run again.</summary>
    public void Forget(string resource)
    {
        foreach (var incident in _open) incident.Forget(resource);
        if (_byDisabledResource.Remove(resource, out var closed)) closed.Forget(resource);
    }

    /// <summary>Notes the primitives that are disabled, so that their absence is no outage any more.</summary>
    public void Release(IReadOnlySet<string> disabled)
    {
        foreach (var enabled in _byDisabledResource.Keys.Where(resource => !disabled.Contains(resource)).ToList())
        {
            _byDisabledResource.Remove(enabled);
        }

        foreach (var incident in _open)
        {
            foreach (var resource in incident.Release(disabled)) _byDisabledResource[resource] = incident;
        }
    }

    /// <summary>Notes that the cluster has nothing to do. Later stops are no part of an earlier failure.</summary>
    public void Rest()
    {
        _hasNodeJustLeft = false;

        // A partition without quorum rests only because it may not act.
        if (_hasLostQuorum) return;
        foreach (var incident in _open) incident.IsRecovering = false;
        _open.RemoveAll(incident => incident.IsOver);
        foreach (var (node, incident) in _byNode.ToList())
        {
            if (incident.IsOver && !_absent.Contains(node)) _byNode.Remove(node);
        }
    }

    /// <summary>Notes that events are missing, so that the end of each open incident is unknown.</summary>
    public void LoseSight()
    {
        foreach (var incident in _open) incident.IsOutOfSight = !incident.IsOver;
        _open.Clear();
        Places.RemoveAll();
        _byNode.Clear();
        _absent.Clear();
        _lastHeard.Clear();
        _hasLostQuorum = false;
    }

    /// <summary>Takes the next event.</summary>
    public void Take(Trace trace, long time)
    {
        _now = time;
        Places.Now = time;
        var node = trace.Node ?? observer;
        var detail = trace.Detail;
        switch (detail.Code)
        {
            case "event-node-lost":
                LoseNode(IncidentKinds.NodeLost, node, detail);
                break;
            case "event-manager-ended" or "event-manager-left":
                LoseNode(IncidentKinds.ManagerLost, node, detail);
                break;
            case "event-ring-disconnected":
                LoseNode(IncidentKinds.ManagerLost, node, detail);
                LoseSight();
                break;
            case "event-node-left":
                _hasNodeJustLeft = true;
                Places.RemoveAll(node);
                break;
            case "event-node-joined":
                _absent.Remove(node);
                if (_byNode.Remove(node, out var incident)) incident.NeedsNoFencing = true;
                SettleFailedFencing(node);
                break;
            case "event-quorum-lost":
                LoseQuorum(detail);
                break;
            case "event-quorum-gained":
                _hasLostQuorum = false;
                break;
            case "event-operation-result" when trace.IsRoutine:
                TakeStop(new RecordedPlace(trace.Subject!, IsPromoted: false, node));
                break;
            case "event-operation-result" when trace.Level == TraceLevel.Information:
                TakeSuccess(new RecordedPlace(trace.Subject!, IsPromoted: false, node), detail);
                break;
            case "event-operation-result":
                TakeFailure(new RecordedPlace(trace.Subject!, IsPromoted: false, node), detail);
                break;
            default:
                if (trace.Kind == TraceTopic.Fencing) TakeFencing(node, detail);
                break;
        }
    }

    private static Message? Argument(Message message, string name) =>
        message.Arguments.FirstOrDefault(argument => argument.Name == name)?.Message;

    // A result with an exit reason has the plain result as its own argument.
    private static string ResultCode(Message message) =>
        Argument(message, "result") is { } inner ? ResultCode(inner) : message.Code;

    private Incident Open(string kind, string node, Message cause)
    {
        // A cluster that never comes to rest ends no incident.
        if (_open.Count >= OpenMax)
        {
            _open[0].IsOutOfSight = !_open[0].IsOver;
            _open.RemoveAt(0);
        }

        _count++;
        var incident = new Incident(kind, node, cause, _now)
        {
            Number = _count,
            LastHeard = kind == IncidentKinds.NodeLost && _lastHeard.TryGetValue(node, out var heard) ? heard : null,
        };
        _all.Add(incident);
        _open.Add(incident);
        return incident;
    }

    private void Resume(Incident incident)
    {
        incident.IsRecovering = true;
        if (!_open.Contains(incident)) _open.Add(incident);
    }

    private Incident OfNode(string kind, string node, Message cause)
    {
        var incident = _byNode.GetValueOrDefault(node) ?? Open(kind, node, cause);
        _byNode[node] = incident;
        Resume(incident);
        return incident;
    }

    private void LoseNode(string kind, string node, Message cause)
    {
        // A failed attempt to fence a member is not the cause of a loss that comes after the cluster has rested.
        if (_absent.Add(node) && _byNode.GetValueOrDefault(node) is { IsRecovering: false }) _byNode.Remove(node);
        var incident = OfNode(kind, node, cause);
        if (kind == IncidentKinds.NodeLost && incident.HasFencingFailed) incident.AddSetback(cause);
        foreach (var place in Places.Present.Where(place => place.Node == node).ToList()) Interrupt(place, incident);
    }

    private void LoseQuorum(Message detail)
    {
        _hasLostQuorum = true;
        if (Recovering is { } incident) incident.AddSetback(detail);
        else if (!_hasNodeJustLeft) Open(IncidentKinds.QuorumLost, observer, detail);
    }

    private void TakeFencing(string node, Message detail)
    {
        var plain = Argument(detail, "request") ?? detail;

        // Unfencing is a part of a node's normal start.
        if (plain.ValueOf("action") == "on") return;
        switch (plain.Code)
        {
            case "event-fencing-requested":
                OfNode(IncidentKinds.Fencing, node, detail).BeginFencing(detail, _now);
                break;
            case "event-fencing-succeeded":
                EndFencing(node, "succeeded", detail);
                SettleFailedFencing(node);
                if (_byNode.ContainsKey(node)) LoseNode(IncidentKinds.Fencing, node, detail);
                break;
            case "event-fencing-failed":
                EndFencing(node, "failed", detail);
                break;
            case "event-fencing-withdrawn":
                EndFencing(node, "withdrawn", detail);
                break;
            default:
                break;
        }
    }

    // A node that could not be fenced may get a second incident, whose end is also the end of the first one's wait.
    private void SettleFailedFencing(string node)
    {
        foreach (var incident in _open.Where(open => open.Node == node && open.HasFencingFailed))
        {
            incident.NeedsNoFencing = true;
        }
    }

    // A node can be back before its fence agent has answered.
    private void EndFencing(string node, string outcome, Message detail)
    {
        var incident = _open.FindLast(open => open.AwaitsFencingOf(node))
            ?? OfNode(IncidentKinds.Fencing, node, detail);
        incident.EndFencing(outcome, detail, _now);
    }

    private void TakeSuccess(RecordedPlace place, Message detail)
    {
        var promoted = place with { IsPromoted = true };
        switch (detail.ValueOf("operation"), ResultCode(detail))
        {
            case ("start" or "migrate_from", _):
                Serve(place, _now);
                break;
            case ("promote", _):
                Serve(promoted, _now);
                break;
            case ("demote", _):
                Leave(promoted, Recovering);
                break;
            case ("stop", _) or ("monitor", "op-result-not-running"):
                TakeStop(place);
                break;
            case ("monitor", "op-result-ok" or "op-result-ok-degraded"):
                Find([place]);
                break;
            case ("monitor", "op-result-promoted" or "op-result-promoted-degraded"):
                Find([place, promoted]);
                break;
            default:
                break;
        }
    }

    private void TakeFailure(RecordedPlace place, Message detail)
    {
        var operation = detail.ValueOf("operation");

        // The cluster ignores a failed notification, and a probe on a node that lacks the software.
        var isHarmlessProbe = operation == "monitor" && !Places.Contains(place)
            && ResultCode(detail) is "op-result-not-installed" or "op-result-invalid-parameter";
        if (operation == "notify" || isHarmlessProbe) return;

        var incident = _open.FindLast(open => open.Awaits(place.Resource));
        if (operation != "monitor") incident ??= Recovering;
        incident?.AddSetback(detail);
        incident ??= Open(IncidentKinds.ResourceFailed, place.Node, detail);
        Resume(incident);
        if (operation == "stop") _byNode[place.Node] = incident;

        var promoted = place with { IsPromoted = true };
        if (operation == "promote" || Places.Contains(promoted)) Interrupt(promoted, incident);
        if (operation == "start" || Places.Contains(place)) Interrupt(place, incident);
    }

    private void Serve(RecordedPlace place, long? since)
    {
        Places.Add(place);
        foreach (var incident in _open) incident.EndOutage(place, since);
    }

    private void TakeStop(RecordedPlace place)
    {
        Leave(place with { IsPromoted = true }, Recovering);
        Leave(place, Recovering);
    }

    private void Leave(RecordedPlace place, Incident? incident)
    {
        if (Places.Remove(place) && incident is not null) Interrupt(place, incident);
    }

    // A clone still serves while another of its instances runs.
    private void Interrupt(RecordedPlace place, Incident incident)
    {
        Places.Remove(place);
        if (Places.Present.Any(other => other.Resource == place.Resource && other.IsPromoted == place.IsPromoted)) return;
        if (!_open.Exists(open => open.Awaits(place))) incident.BeginOutage(place, _now);
    }
}
