using System.Globalization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// The resources that ran on this node when a restart of its manager or a refresh erased their history. The scheduler knows a
/// deleted resource only from that history, and never probes it (spec/scheduler-history.md section 8.2). So if one of these is
/// deleted before its probe, the node probes it by itself. The scheduler then stops it like any other deleted resource.
/// </summary>
internal sealed class UnprobedResources(ManagerIdentity identity, LocalExecutor executor)
{
    private const int Running = 0;
    private const int NotRunning = 7;
    private const int Promoted = 8;
    private const int Degraded = 190;
    private const int DegradedPromoted = 191;

    /// <summary>The configured timeout is gone with the resource, so this one is generous.</summary>
    private const int ProbeTimeoutMs = 120_000;

    private readonly OrdinalMap<RunningResource> _resources = [];

    /// <summary>The resources that the last configuration did not let the cluster stop. They run on if they are deleted.</summary>
    private readonly SortedSet<string> _unmanaged = new(StringComparer.Ordinal);

    /// <summary>The last action of each running resource whose monitor has not reported since.</summary>
    private readonly OrdinalMap<InFlightAction> _unmonitored = [];

    private bool _isReviewDue;
    private int _probeCount;
    private CibVersion _seenVersion;
    private ChangeMark? _seenChange;

    /// <summary>
    /// Whether a node has begun this action by itself, perhaps under its last manager. The cluster must not learn of such a probe
    /// before its result, or it could plan a stop.
    /// </summary>
    public static bool IsOwnProbe(string transitionKey) =>
        TransitionKey.TryParse(transitionKey, out var key) && key is { Transition: 0, Action: > int.MaxValue / 2 };

    /// <summary>Takes over what the last manager has left running.</summary>
    public void Inherit(IReadOnlyList<RunningResource> resources, StoredConfiguration stored, CibDateTime now)
    {
        if (resources.Count == 0) return;

        // If the node has lost its configuration, a missing resource does not mean that anybody has deleted it.
        var isSound = !stored.HasLostRevisions && NewCluster.Rank(stored.Term, stored.Ancestry, stored.Xml) > 0;
        var configuration = isSound ? CibDocument.ParsePrinted(stored.Xml).Document : null;
        _seenVersion = configuration?.Version ?? default;
        _seenChange = stored.Ancestry?.Newest;
        var managed = configuration is null ? null : new ManagedResources(configuration, identity.NodeName, now);
        foreach (var resource in resources)
        {
            if (managed?.MayStop(resource.Id) != true) _unmanaged.Add(resource.Id);
            Add(resource);
        }
    }

    /// <summary>Notes a running resource whose history is about to be erased.</summary>
    public void BeforeCleanup(string resource)
    {
        _unmonitored.Remove(resource, out var last);
        var action = executor.FindRecurring(resource) ?? last;
        if (action is not { IsConnection: false, Class: { } standard, Type: { } type }) return;
        var parameters = new SmallMap<string>();
        foreach (var (name, value) in action.Attributes)
        {
            if (!name.StartsWith("CRM_meta_", StringComparison.Ordinal)) parameters[name] = value;
        }

        Add(new RunningResource(resource, standard, action.Provider, type, parameters));
    }

    /// <summary>Drops a resource that has a history again.</summary>
    public void NoteResult(InFlightAction action, ResultCommand result)
    {
        if (result.IsCancelled || action.Task == "notify") return;
        _unmonitored.Remove(action.ResourceId);
        if (action.IntervalMs > 0) return;
        Remove(action.ResourceId);
        var isSuccess = result.Record is { Status: 0, ExitCode: Running or Promoted or Degraded or DegradedPromoted };
        if (isSuccess && action.Task is not ("stop" or "migrate_to")) _unmonitored[action.ResourceId] = action;
    }

    /// <summary>
    /// Keeps a failed probe out of the history. The executor learns parameters only from a probe that finds the service running.
    /// A stop without them could fail, and the node would then be fenced.
    /// </summary>
    public bool TryDiscardFailure(ActionOutcome outcome, CoreOutbox outbox)
    {
        if (outcome is { Status: 0, ExitCode: Running or NotRunning or Promoted or Degraded or DegradedPromoted }) return false;
        if (!IsOwnProbe(outcome.TransitionKey) || executor.Find(outcome.TransitionKey) is not { } probe) return false;
        executor.Drop(outcome.TransitionKey);
        WarnLeftAlone(probe.ResourceId, outbox);
        return true;
    }

    /// <summary>Follows a revision. Any revision that this node has missed may have made a resource unmanaged.</summary>
    public void NoteConfiguration(ReplicatedState state, CoreTime now, CoreOutbox outbox)
    {
        var ancestry = state.Data.Durability.Ancestry;
        var isNext = state.Version.AdminEpoch == _seenVersion.AdminEpoch && (state.Version.Epoch - _seenVersion.Epoch) is 0 or 1;
        var isForked = _seenChange is not null && ancestry?.Excludes(_seenChange) == true;
        _seenVersion = state.Version;
        _seenChange = ancestry?.Newest;
        _isReviewDue = _resources.Count > 0;
        if (!_isReviewDue) return;
        var managed = UpdateUnmanaged(state, now);
        if (isNext && !isForked) return;

        // This cannot wait for quorum. Once the revision is stored, the next manager would not know of the gap.
        _unmanaged.UnionWith(_resources.Keys.Where(id => !managed.Contains(id)));
        foreach (var id in IdleDeleted(managed)) LeaveAlone(id, outbox);
    }

    /// <summary>Probes the resources that have been deleted, and forgets those that are meant to run on.</summary>
    public void Review(ReplicatedState state, CoreTime now, CoreOutbox outbox)
    {
        // Without quorum, the node may have an outdated configuration.
        if (!_isReviewDue || !state.MayWrite) return;
        _isReviewDue = false;
        var managed = UpdateUnmanaged(state, now);
        foreach (var id in IdleDeleted(managed))
        {
            if (_unmanaged.Contains(id))
            {
                LeaveAlone(id, outbox);
                continue;
            }

            _ = executor.Start(ProbeOf(_resources[id], now), now.WallMs, outbox);
            Remove(id);
        }
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_resources);
        checkpoint.Keep(_unmanaged);
        checkpoint.Keep(_unmonitored);
        checkpoint.Keep(ref _isReviewDue);
        checkpoint.Keep(ref _probeCount);
        checkpoint.Keep(ref _seenVersion);
        checkpoint.Keep(ref _seenChange);
    }

    private ManagedResources UpdateUnmanaged(ReplicatedState state, CoreTime now)
    {
        var managed = new ManagedResources(state.Configuration, identity.NodeName, now.Local);
        var isInMaintenance = state.FindNode(identity.NodeName) is { HasTransientMaintenance: true };
        foreach (var id in _resources.Keys)
        {
            if (isInMaintenance || !managed.MayStop(id)) _unmanaged.Add(id);
            else if (managed.Contains(id)) _unmanaged.Remove(id);
        }

        return managed;
    }

    /// <summary>The deleted resources, except those that a running action is about to give a history.</summary>
    private List<string> IdleDeleted(ManagedResources managed)
    {
        var busy = executor.Pending
            .Where(action => action is { IntervalMs: 0, Task: not "notify" })
            .Select(action => action.ResourceId)
            .ToHashSet(StringComparer.Ordinal);
        return [.. _resources.Keys.Where(id => !managed.Contains(id) && !busy.Contains(id))];
    }

    private void LeaveAlone(string resource, CoreOutbox outbox)
    {
        outbox.Add(new ForgetResource(resource));
        WarnLeftAlone(resource, outbox);
        Remove(resource);
    }

    private void WarnLeftAlone(string resource, CoreOutbox outbox)
    {
        var text = Message.Of(
            "event-deleted-left-alone",
            $"{resource:resource} is no longer configured, but may still run on {identity.NodeName:node}. "
            + $"The cluster leaves it alone; stop it by hand if it is not needed");
        outbox.Add(new Trace(TraceTopic.Resource, text, identity.NodeName, resource) { Level = TraceLevel.Warning });
    }

    private void Add(RunningResource resource)
    {
        if (resource.Class == "stonith") return;
        _resources[resource.Id] = resource;
        _isReviewDue = true;
    }

    private void Remove(string resource)
    {
        _resources.Remove(resource);
        _unmanaged.Remove(resource);
    }

    private InFlightAction ProbeOf(RunningResource resource, CoreTime now)
    {
        var attributes = new SmallMap<string>();
        foreach (var (name, value) in resource.Parameters) attributes[name] = value;
        attributes["CRM_meta_on_node"] = identity.NodeName;
        attributes["CRM_meta_timeout"] = ProbeTimeoutMs.ToString(CultureInfo.InvariantCulture);

        // Plans number their actions upwards, so these keys cannot collide with theirs.
        _probeCount++;
        var key = new TransitionKey(int.MaxValue - _probeCount, Transition: 0, NotRunning, identity.Incarnation);
        return new InFlightAction
        {
            TransitionKey = key.ToString(),
            NodeId = identity.NodeId,
            Key = $"{resource.Id}_monitor_0",
            ResourceId = resource.Id,
            Class = resource.Class,
            Provider = resource.Provider,
            Type = resource.Type,
            Task = "monitor",
            TimeoutMs = ProbeTimeoutMs,
            Since = now.EpochSeconds,
            Attributes = attributes,
        };
    }
}
