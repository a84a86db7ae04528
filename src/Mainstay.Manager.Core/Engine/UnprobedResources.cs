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
    private const int NotRunning = 7;

    /// <summary>The configured timeout is gone with the resource, so this one is generous.</summary>
    private const int ProbeTimeoutMs = 120_000;

    private readonly OrdinalMap<RunningResource> _resources = [];

    /// <summary>The resources that the last configuration did not let the cluster stop. They run on if they are deleted.</summary>
    private readonly SortedSet<string> _unmanaged = new(StringComparer.Ordinal);

    private bool _isReviewDue;
    private int _probeCount;

    /// <summary>Takes over what the last manager has left running.</summary>
    public void Inherit(IReadOnlyList<RunningResource> resources, StoredConfiguration stored, CibDateTime now)
    {
        if (resources.Count == 0) return;

        // If the node has lost its configuration, a missing resource does not mean that anybody has deleted it.
        var isSound = !stored.HasLostRevisions && NewCluster.Rank(stored.Term, stored.Ancestry, stored.Xml) > 0;
        var configuration = isSound ? CibDocument.ParsePrinted(stored.Xml).Document : null;
        var managed = configuration is null ? null : new ManagedResources(configuration, identity.NodeName, now);
        foreach (var resource in resources)
        {
            if (managed?.MayStop(resource.Id) != true) _unmanaged.Add(resource.Id);
            Add(resource);
        }
    }

    /// <summary>Notes a monitored resource whose history is about to be erased.</summary>
    public void BeforeCleanup(string resource)
    {
        if (executor.FindRecurring(resource) is not { IsConnection: false, Class: { } standard, Type: { } type } monitor) return;
        var parameters = new SmallMap<string>();
        foreach (var (name, value) in monitor.Attributes)
        {
            if (!name.StartsWith("CRM_meta_", StringComparison.Ordinal)) parameters[name] = value;
        }

        Add(new RunningResource(resource, standard, monitor.Provider, type, parameters));
    }

    /// <summary>Drops a resource that has a history again.</summary>
    public void NoteResult(ResultCommand result)
    {
        if (result is { IsCancelled: false, Record: { IntervalMs: 0, Operation: not "notify" } }) Remove(result.ResourceId);
    }

    public void NoteConfiguration() => _isReviewDue = _resources.Count > 0;

    /// <summary>Probes the resources that have been deleted, and forgets those that are meant to run on.</summary>
    public void Review(ReplicatedState state, CoreTime now, CoreOutbox outbox)
    {
        // Without quorum, the node may have an outdated configuration.
        if (!_isReviewDue || !state.MayWrite) return;
        _isReviewDue = false;
        var managed = new ManagedResources(state.Configuration, identity.NodeName, now.Local);
        var busy = executor.Pending
            .Where(action => action is { IntervalMs: 0, Task: not "notify" })
            .Select(action => action.ResourceId)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var (id, resource) in _resources.ToList())
        {
            var isConfigured = managed.Contains(id);
            if (!managed.MayStop(id)) _unmanaged.Add(id);
            else if (isConfigured) _unmanaged.Remove(id);
            if (isConfigured || busy.Contains(id)) continue;
            if (_unmanaged.Contains(id)) outbox.Add(new ForgetResource(id));
            else _ = executor.Start(ProbeOf(resource, now), now.WallMs, outbox);
            Remove(id);
        }
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_resources);
        checkpoint.Keep(_unmanaged);
        checkpoint.Keep(ref _isReviewDue);
        checkpoint.Keep(ref _probeCount);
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
