using System.Globalization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// A member's own part in the table of possible copies. It brings along what its last manager has left running. It also probes
/// the deleted resources that have no history, because the scheduler never does (spec/scheduler-history.md section 8.2). If such
/// a probe finds the service, the scheduler stops it like any other deleted resource.
/// </summary>
internal sealed class OwnCopies(ManagerIdentity identity)
{
    private const int NotRunning = 7;

    /// <summary>The configured timeout is gone with the resource, so this one is generous.</summary>
    private const int ProbeTimeoutMs = 120_000;

    private readonly OrdinalMap<PossibleCopy> _inherited = [];

    /// <summary>The copies whose probe is running or has failed, by <see cref="KeyOf"/>.</summary>
    private readonly SortedSet<string> _probed = new(StringComparer.Ordinal);

    private int _probeCount;

    /// <summary>The copies that the last manager has left running, until this manager has a state.</summary>
    public IEnumerable<PossibleCopy> Inherited => _inherited.Values;

    /// <summary>
    /// Whether a node has begun this action by itself, perhaps under its last manager. The cluster must not learn of such a probe
    /// before its result, or it could plan a stop.
    /// </summary>
    public static bool IsOwnProbe(string transitionKey) =>
        TransitionKey.TryParse(transitionKey, out var key) && key is { Transition: 0, Action: > int.MaxValue / 2 };

    /// <summary>
    /// Keeps a failed probe out of the history. The executor learns parameters only from a probe that finds the service running.
    /// A stop without them could fail, and the node would then be fenced.
    /// </summary>
    public static bool TryDiscardFailure(LocalExecutor executor, ActionOutcome outcome, CoreOutbox outbox)
    {
        if (CopyEvidence.IsAnswer(outcome.Status, outcome.ExitCode) || !IsOwnProbe(outcome.TransitionKey)) return false;
        if (executor.Find(outcome.TransitionKey) is not { } probe) return false;
        executor.Drop(outcome.TransitionKey);
        WarnLeftAlone(probe.ResourceId, probe.RemoteName, outbox);
        return true;
    }

    public static void WarnLeftAlone(string resource, string node, CoreOutbox outbox)
    {
        var text = Message.Of(
            "event-deleted-left-alone",
            $"{resource:resource} is no longer configured, but may still run on {node:node}. "
            + $"The cluster leaves it alone; stop it by hand if it is not needed");
        outbox.Add(new Trace(TraceTopic.Resource, text, node, resource) { Level = TraceLevel.Warning });
    }

    /// <summary>Takes over what the last manager has left running.</summary>
    /// <param name="resources">The resources.</param>
    /// <param name="configuration">
    /// The configuration on this node's disk. It is null if the node has lost it, and a missing resource then does not mean
    /// that anybody has deleted it.
    /// </param>
    public void Inherit(IReadOnlyList<RunningResource> resources, CibDocument? configuration)
    {
        var managed = configuration is null ? null : new ManagedResources(configuration);
        foreach (var resource in resources.Where(resource => resource.Class != "stonith"))
        {
            var parameters = new SmallMap<string>();
            foreach (var (name, value) in resource.Parameters) parameters[name] = value;
            _inherited[resource.Id] = new PossibleCopy(resource.Id, identity.NodeId)
            {
                Class = resource.Class,
                Provider = resource.Provider,
                Type = resource.Type,
                Parameters = parameters,
                Fate = managed?.MayStop(resource.Id, identity.NodeName) == true ? CopyFate.Deleted : CopyFate.LeftAlone,
            };
        }
    }

    /// <summary>What this member knows of its own node and of its remote nodes; null for nothing.</summary>
    /// <param name="state">The last state that it has had, even if it no longer shares it.</param>
    /// <param name="stored">The configuration on its disk.</param>
    /// <param name="isConnected">Whether it holds the connection to a remote node.</param>
    public CopyClaims? Claims(ReplicatedState? state, StoredConfiguration stored, Func<string, bool> isConnected)
    {
        var known = state?.Copies.All.Where(copy => copy.NodeId == identity.NodeId || isConnected(state.NodeName(copy.NodeId))) ?? [];
        List<PossibleCopy> copies = [.. known.Select(copy => state!.AsClaim(copy)), .. _inherited.Values];
        return copies.Count > 0 ? new CopyClaims(copies, stored.Ancestry?.Newest) : null;
    }

    /// <summary>The table has taken the inherited copies. Those that it lacks were deleted, and are meant to run on.</summary>
    public void HandOver(ReplicatedState state, CoreOutbox outbox)
    {
        foreach (var resource in _inherited.Keys.Where(id => state.Copies.Find(id, identity.NodeId) is null))
        {
            outbox.Add(new ForgetResource(resource));
            WarnLeftAlone(resource, identity.NodeName, outbox);
        }

        _inherited.Clear();
    }

    /// <summary>Notes that the table has given up a copy on this node.</summary>
    public void Release(string resource) => _inherited.Remove(resource);

    /// <summary>Returns the probes of deleted resources that are due on this node and on its remote nodes.</summary>
    public List<InFlightAction> TakeDueProbes(ReplicatedState state, CoreTime now)
    {
        // Without quorum, the node may have an outdated configuration.
        if ((state.Copies.Deleted.Count == 0 && _probed.Count == 0) || !state.MayWrite) return [];
        var unrecorded = state.Copies.Deleted
            .Where(copy => copy is { Fate: CopyFate.Deleted, Parameters: not null } && IsWithinReach(state, copy))
            .Where(state.IsUnrecorded)
            .ToList();
        _probed.IntersectWith(unrecorded.Select(copy => KeyOf(state, copy)));
        var probes = new List<InFlightAction>();
        foreach (var copy in unrecorded)
        {
            var key = KeyOf(state, copy);
            if (_probed.Contains(key) || state.IsBusy(copy)) continue;

            // Like any action, it waits while a device may still take the node down.
            if (state.IsBeingFenced(identity.NodeName) || state.IsBeingFenced(state.NodeName(copy.NodeId))) continue;
            _probed.Add(key);
            probes.Add(ProbeOf(copy, state.NodeName(copy.NodeId), now));
        }

        return probes;
    }

    /// <summary>Lets a copy be probed again after a cleanup, which may have overtaken the last result.</summary>
    public void ForgetProbe(ReplicatedState state, PossibleCopy copy) => _probed.Remove(KeyOf(state, copy));

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_inherited);
        checkpoint.Keep(_probed);
        checkpoint.Keep(ref _probeCount);
    }

    /// <summary>A new connection gives a copy a new key, because the last probe may have ended with the old connection.</summary>
    private static string KeyOf(ReplicatedState state, PossibleCopy copy) =>
        string.Create(CultureInfo.InvariantCulture, $"{copy.Resource} {copy.NodeId} {state.Data.Nodes[copy.NodeId].Remote?.UpAt}");

    private bool IsWithinReach(ReplicatedState state, PossibleCopy copy) =>
        copy.NodeId == identity.NodeId || state.Data.Nodes[copy.NodeId].Remote?.Owner == identity.NodeId;

    private InFlightAction ProbeOf(PossibleCopy copy, string node, CoreTime now)
    {
        var attributes = new SmallMap<string>();
        foreach (var (name, value) in copy.Parameters ?? []) attributes[name] = value;
        attributes["CRM_meta_on_node"] = node;
        attributes["CRM_meta_timeout"] = ProbeTimeoutMs.ToString(CultureInfo.InvariantCulture);

        // Plans number their actions upwards, so these keys cannot collide with theirs.
        _probeCount++;
        var key = new TransitionKey(int.MaxValue - _probeCount, Transition: 0, NotRunning, identity.Incarnation);
        return new InFlightAction
        {
            TransitionKey = key.ToString(),
            NodeId = copy.NodeId,
            RouterId = copy.NodeId == identity.NodeId ? null : identity.NodeId,
            Key = $"{copy.Resource}_monitor_0",
            ResourceId = copy.Resource,
            Class = copy.Class,
            Provider = copy.Provider,
            Type = copy.Type,
            Task = "monitor",
            TimeoutMs = ProbeTimeoutMs,
            Since = now.EpochSeconds,
            Attributes = attributes,
        };
    }
}
