using System.Globalization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// The operation histories as the CIB shows them. They are most of a large CIB, so the view builds no XML. Its results
/// do not change when the state changes.
/// </summary>
/// <param name="state">The state.</param>
/// <param name="forScheduler">See <see cref="StatusView.Compose"/>.</param>
internal sealed class StatusHistories(ReplicatedState state, bool forScheduler)
{
    private readonly MigrationHistories _migrations = new(state, forScheduler);
    private ILookup<uint, InFlightAction>? _pending;
    private HashSet<string>? _migrated;
    private HashSet<string?>? _uncloned;

    /// <summary>Whether to omit histories that contain only probes that found nothing.</summary>
    public bool IsBrief { get; init; }

    /// <summary>
    /// Whether a pending reload is shown in addition to the last finished entry, which gives the role, instead of
    /// replacing it.
    /// </summary>
    public bool KeepsRoles { get; init; } = true;

    /// <summary>
    /// Whether a pending action is added to the finished entries. Otherwise it takes the place of its result. A prediction needs
    /// that, because only a simulated result in the same place ends the action.
    /// </summary>
    public bool AddsPending { get; init; }

    /// <summary>The only primitives to show, by their configured ids. Null stands for all.</summary>
    public HashSet<string>? Only { get; init; }

    /// <summary>The histories of a node, sorted by resource.</summary>
    public List<RecordedResource> Of(NodeRecord node)
    {
        if (Only is { Count: 0 }) return [];
        if (forScheduler && UnconfirmedCopies.AwaitsConnectionProbe(state, node)) return [];
        _pending ??= state.Data.InFlight.Values
            .Concat(state.RemoteNodes.Where(remote => !remote.IsMember).SelectMany(remote => remote.Remote!.Unanswered.Values))
            .Where(action => IsPendingShown(action) && IsWanted(action.ResourceId))
            .ToLookup(action => action.NodeId);
        var pending = _pending[node.Id].ToLookup(action => action.ResourceId, StringComparer.Ordinal);

        var shown = new List<RecordedResource>();
        foreach (var (id, history) in node.History)
        {
            if (!IsShown(id, history)) continue;
            shown.Add(Resource(AttributesOf(id, history), Finished(node, id, history), pending[id], node));
        }

        var finishedCount = shown.Count;
        var migrating = MigratingWithoutHistory(node);
        foreach (var (id, order) in migrating)
        {
            var records = _migrations.Derive(node, id);
            if (records.Count > 0 || pending.Contains(id)) shown.Add(Resource(AttributesOf(order), records, pending[id], node));
        }

        foreach (var actions in pending)
        {
            if (migrating.ContainsKey(actions.Key)) continue;
            if (node.History.TryGetValue(actions.Key, out var history) && IsShown(actions.Key, history)) continue;
            shown.Add(Resource(new ResourceAttributes(actions.First()), [], actions, node));
        }

        if (shown.Count > finishedCount) shown.Sort(static (left, right) => string.CompareOrdinal(left.Id, right.Id));
        return shown;
    }

    /// <summary>
    /// With a pending start of its connection, the scheduler would take a remote node for online, and would stop resources elsewhere
    /// to move them there. The connection's family is held until the action has ended, so nothing is done twice.
    /// </summary>
    private static bool IsPendingShown(InFlightAction action) => action is { Task: not ("notify" or "cancel"), IsConnection: false };

    private IList<OperationRecord> Finished(NodeRecord node, string id, ResourceHistory history)
    {
        if (state.Data.AllSpeakRelease5 && (HasMigration(history) || IsMigrating(id))) return _migrations.Derive(node, id);
        return history.IsConnection ? ConnectionHistory.Shown(state, node, id, history) : history.Entries.Values;
    }

    private bool IsMigrating(string id) => state.Migrations.Count > 0 && state.Migrations.Any(migration => migration.Resource == id);

    /// <summary>The first halves of the migrations from or to a node that has no history of their resources, by resource.</summary>
    private SmallMap<InFlightAction> MigratingWithoutHistory(NodeRecord node)
    {
        var orders = new SmallMap<InFlightAction>(capacity: 0);
        foreach (var migration in _migrations.At(node))
        {
            if (IsWanted(migration.Resource) && !node.History.ContainsKey(migration.Resource)) orders[migration.Resource] = migration.Order;
        }

        return orders;
    }

    private ResourceAttributes AttributesOf(InFlightAction order) =>
        AttributesOf(order.ResourceId, new ResourceHistory { Class = order.Class, Provider = order.Provider, Type = order.Type });

    private ResourceAttributes AttributesOf(string id, ResourceHistory history)
    {
        var attributes = new ResourceAttributes(id, history);
        return history.IsConnection ? attributes with { Container = state.FindRemote(id)?.Remote?.Facts?.Container } : attributes;
    }

    private static bool IsNeverSeen(ResourceHistory history) => history is { ShutdownLock: null, Entries.Count: 1 }
        && history.Entries.GetValueAtIndex(0) is { Operation: "monitor", IntervalMs: 0, ExitCode: 7 } probe
        && !ReplicatedState.IsFailed(probe);

    private static bool IsMigration(string operation) => operation is "migrate_to" or "migrate_from";

    private static bool HasMigration(ResourceHistory history)
    {
        for (var index = 0; index < history.Entries.Count; index++)
        {
            if (IsMigration(history.Entries.GetValueAtIndex(index).Operation)) return true;
        }

        return false;
    }

    private bool IsWanted(string id) => Only is null || Only.Contains(id) || Only.Contains(InstanceName.Base(id));

    private bool IsShown(string id, ResourceHistory history) =>
        IsWanted(id) && !IsOfForgottenNode(id, history) && !(IsBrief && SaysNothing(id, history));

    /// <summary>
    /// Whether the status is the same without a history. Even an empty probe decides the numbers of a clone's instances,
    /// and shows that a deleted resource or a remote node was there.
    /// </summary>
    private bool SaysNothing(string id, ResourceHistory history)
    {
        if (!IsNeverSeen(history) || history.IsConnection) return false;
        if (_uncloned is null)
        {
            var top = state.Configuration.Section("resources")?.Elements().ToList() ?? [];
            var members = top.Where(element => element.Name == "group").SelectMany(group => group.Elements("primitive"));
            _uncloned = new HashSet<string?>(top.Concat(members).Select(element => element.Id()), StringComparer.Ordinal);
        }

        return _uncloned.Contains(id) && !HasMigrated(id);
    }

    /// <summary>
    /// Whether a history belongs to the connection of a removed node. The scheduler would create a node for it, and
    /// would fence that node because it has no state.
    /// </summary>
    private bool IsOfForgottenNode(string id, ResourceHistory history) =>
        history.IsConnection && state.FindRemote(id) is null && !state.ConfiguredRemotes.Contains(id) && LocalRest.IsStopped(history);

    // Whether a resource has a migration. It then keeps all its probes, because the outcome is judged from both nodes'
    // histories.
    private bool HasMigrated(string id)
    {
        _migrated ??= state.Data.Nodes.Values.SelectMany(node => node.History)
            .Where(pair => HasMigration(pair.Value))
            .Select(pair => pair.Key)
            .Concat(state.Data.InFlight.Values.Where(action => IsMigration(action.Task)).Select(action => action.ResourceId))
            .Concat(state.Migrations.Select(migration => migration.Resource))
            .ToHashSet(StringComparer.Ordinal);
        return _migrated.Contains(id);
    }

    private RecordedResource Resource(
        ResourceAttributes attributes, IList<OperationRecord> finished, IEnumerable<InFlightAction> pending, NodeRecord node)
    {
        var records = pending.Any() ? WithPending(finished, pending, node) : finished;
        if (forScheduler && node.Remote is not null && HasMigrated(attributes.Id)) records = WithOwnName(records, node);
        var operations = new RecordedOperation[records.Count];
        for (var i = 0; i < operations.Length; i++) operations[i] = OperationAttributes.Describe(records[i]);
        return RecordedResource.Of(attributes.Id, attributes, operations);
    }

    /// <summary>
    /// The results of a remote node name its owner, and the scheduler orders results with the same name by their call ids. The two
    /// ends of a migration count their calls separately, so an old migration could pass for the newest action and be resumed.
    /// </summary>
    private static List<OperationRecord> WithOwnName(IList<OperationRecord> records, NodeRecord remote) =>
        [.. records.Select(record => record with { Node = $"{remote.Name}@{record.Node}" })];

    private List<OperationRecord> WithPending(IList<OperationRecord> finished, IEnumerable<InFlightAction> pending, NodeRecord node)
    {
        var records = new List<OperationRecord>(finished);
        foreach (var action in pending)
        {
            var record = Pending(action, action.RouterId is { } router ? state.NodeName(router) : node.Name);
            var replaced = AddsPending ? -1 : records.FindIndex(other => other.Id == record.Id);
            if (replaced >= 0) records.RemoveAt(replaced);
            records.Add(record);
        }

        return records;
    }

    private OperationRecord Pending(InFlightAction action, string node)
    {
        var key = $"{action.ResourceId}_{action.Task}_{action.IntervalMs.ToString(CultureInfo.InvariantCulture)}";
        var hasOwnEntry = IsMigration(action.Task) || (KeepsRoles && ReloadResults.IsReload(action.Task));
        var replacesLast = action.IntervalMs == 0 && !hasOwnEntry && !AddsPending;
        return new OperationRecord
        {
            Id = replacesLast ? $"{action.ResourceId}_last_0" : key,
            Key = key,
            Operation = action.Task,
            IntervalMs = action.IntervalMs,
            TransitionKey = action.TransitionKey,
            CallId = -1,
            ExitCode = 193,
            Status = -1,
            Node = node,
            LastChange = action.Since,
            MigrateSource = action.Attribute("CRM_meta_migrate_source"),
            MigrateTarget = action.Attribute("CRM_meta_migrate_target"),
            Digest = OperationDigest.All(action.Attributes, action.IntervalMs),
        };
    }
}
