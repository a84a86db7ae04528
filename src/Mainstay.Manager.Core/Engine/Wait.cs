namespace Mainstay.Manager.Core;

/// <summary>
/// Why an action is not fired, although all that the plan orders before it is done. <see cref="WaitText"/> has the words
/// for each kind.
/// </summary>
internal enum WaitKind
{
    /// <summary>An action on the same resource, on a related one, or on a node that is to shut down is still running.</summary>
    Action,

    /// <summary>An action that was running when the configuration changed has not ended (<see cref="ChangeWaits"/>).</summary>
    EarlierConfiguration,

    /// <summary>An agent is about to set a node attribute (<see cref="AwaitedAttributes"/>).</summary>
    Attribute,

    /// <summary>The manager of a live node gets time to return.</summary>
    Manager,

    /// <summary>The resource is no longer busy, and is about to be planned again.</summary>
    NextPlan,

    /// <summary>The machine of a guest is busy, and will be planned again.</summary>
    Machine,

    /// <summary>The cluster has just started, and unseen nodes may still join.</summary>
    UnseenNodes,

    /// <summary>The fencing of a node has not ended.</summary>
    Fencing,

    /// <summary>A live migration to a node that is to be fenced has not ended.</summary>
    Arrival,

    /// <summary>The resource may be active on as many nodes as it allows (<see cref="CopyGate"/>).</summary>
    Copy,

    /// <summary>The resource may be promoted on as many nodes as it allows.</summary>
    PromotedCopy,

    /// <summary>The resource may still run on a node that has left in order, where no probe can look.</summary>
    AbsentCopy,

    /// <summary>The resource may be active in a guest whose machine has not been found (<see cref="UnseenGuests"/>).</summary>
    UnseenGuest,

    /// <summary>A probe may show that the action is not needed.</summary>
    Probe,

    /// <summary>The target of a half-done migration has not been probed.</summary>
    MigrationProbe,

    /// <summary>A migration may have put it on a node that nothing can reset (<see cref="MigrationTarget.OutOfReach"/>).</summary>
    MigrationTarget,

    /// <summary>A migration has taken the resource from this node, so a monitor would miss it.</summary>
    MigrationSource,

    /// <summary>The <c>migrate_to</c> of the resource has not ended.</summary>
    FirstHalf,

    /// <summary>A remote node has no connection.</summary>
    Connection,

    /// <summary>The connection of a remote node is being started, moved or stopped.</summary>
    ConnectionChange,

    /// <summary>Actions are under way behind a connection that is to change.</summary>
    ConnectionInUse,

    /// <summary>The plan orders the action after itself (<see cref="CycleBreaking"/>). Such an action never becomes ready.</summary>
    Cycle,

    /// <summary>The cluster runs as many actions as <c>batch-limit</c> allows.</summary>
    BatchLimit,

    /// <summary>A member runs as many actions as <c>node-action-limit</c> allows.</summary>
    NodeLimit,

    /// <summary>A node takes part in as many migrations as <c>migration-limit</c> allows.</summary>
    MigrationLimit,

    /// <summary>A remote node runs as many actions as it gets at one time.</summary>
    RemoteLimit,

    /// <summary>A node runs as many probes as it gets at one time.</summary>
    ProbeLimit,
}

/// <summary>
/// The reason why a ready action waits, with what it waits for. Each round of firing finds one for every such action, so it
/// allocates nothing.
/// </summary>
internal readonly record struct Wait(WaitKind Kind)
{
    /// <summary>The node that the reason is about.</summary>
    public string? Node { get; init; }

    /// <summary>The resource that the reason is about.</summary>
    public string? Resource { get; init; }

    /// <summary>The operation that is awaited.</summary>
    public string? Task { get; init; }

    /// <summary>The limit that has been reached.</summary>
    public int Limit { get; init; }

    /// <summary>
    /// Whether only a running action of the same plan can end the wait. If none is left, the plan skips the action, and
    /// the next plan decides again.
    /// </summary>
    public bool NeedsRunningAction =>
        Kind is WaitKind.Copy or WaitKind.PromotedCopy or WaitKind.AbsentCopy or WaitKind.Connection
            or WaitKind.MigrationTarget or WaitKind.MigrationSource or WaitKind.FirstHalf;

    /// <summary>Whether the action only stands in line, as most do when many resources start.</summary>
    public bool IsForLimit => Limit > 0;

    public static Wait ForAction(InFlightAction action, ReplicatedState state) =>
        ForAction(action.ResourceId, action.Task, state.NodeName(action.NodeId));

    public static Wait ForAction(string resource, string task, string node) =>
        new(WaitKind.Action) { Resource = resource, Task = task, Node = node };

    public static Wait ForEarlierConfiguration() => new(WaitKind.EarlierConfiguration);

    public static Wait ForAttribute() => new(WaitKind.Attribute);

    public static Wait ForManager(string node) => new(WaitKind.Manager) { Node = node };

    public static Wait ForNextPlan() => new(WaitKind.NextPlan);

    public static Wait ForMachine(string machine) => new(WaitKind.Machine) { Resource = machine };

    public static Wait ForUnseenNodes() => new(WaitKind.UnseenNodes);

    public static Wait ForFencing(string node) => new(WaitKind.Fencing) { Node = node };

    public static Wait ForArrival(string node) => new(WaitKind.Arrival) { Node = node };

    public static Wait ForCopy(PossibleCopy rival, string task, ReplicatedState state)
    {
        var hasLeft = state.Data.Nodes.GetValueOrDefault(rival.NodeId) is { IsMember: false, IsExpectedDown: true };
        var kind = hasLeft ? WaitKind.AbsentCopy : task == "promote" ? WaitKind.PromotedCopy : WaitKind.Copy;
        return new(kind) { Resource = rival.Resource, Node = state.NodeName(rival.NodeId) };
    }

    public static Wait ForUnseenGuest() => new(WaitKind.UnseenGuest);

    public static Wait ForProbe(Step probe) => new(WaitKind.Probe) { Resource = probe.Resource, Node = probe.Action.NodeName };

    public static Wait ForMigrationProbe() => new(WaitKind.MigrationProbe);

    public static Wait ForMigrationTarget(string node) => new(WaitKind.MigrationTarget) { Node = node };

    public static Wait ForMigrationSource(string node) => new(WaitKind.MigrationSource) { Node = node };

    public static Wait ForFirstHalf() => new(WaitKind.FirstHalf);

    public static Wait ForConnection(string? node) => new(WaitKind.Connection) { Node = node };

    public static Wait ForConnectionChange(string node) => new(WaitKind.ConnectionChange) { Node = node };

    public static Wait ForConnectionInUse(string node) => new(WaitKind.ConnectionInUse) { Node = node };

    public static Wait ForCycle() => new(WaitKind.Cycle);

    public static Wait ForLimit(WaitKind kind, int limit, string? node = null) => new(kind) { Limit = limit, Node = node };
}
