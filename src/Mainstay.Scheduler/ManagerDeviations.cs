namespace Mainstay.Scheduler;

/// <summary>Names the ways in which a running manager's plans differ from Pacemaker's. All apply, or none.</summary>
internal readonly record struct ManagerDeviations(bool IsOn)
{
    /// <summary>
    /// Whether a guest that cannot be fenced leaves the fence devices and the other connections alone. Pacemaker stops them all,
    /// because no probe has shown that they are not on that guest. They can never run there.
    /// </summary>
    public bool SparesConnections => IsOn;

    /// <summary>
    /// Whether a healthy resource runs on if its probe on another node ends with that node's connection. Pacemaker takes the
    /// probe for a second copy, and restarts the resource.
    /// </summary>
    public bool IgnoresDroppedProbes => IsOn;

    /// <summary>
    /// Whether an empty remote node that was fenced, or has failed to reconnect, gets no resources and no probes until it is
    /// connected. Pacemaker counts on each try to connect, so starts on other nodes wait for it.
    /// </summary>
    public bool AvoidsAbsentRemotes => IsOn;

    /// <summary>
    /// Whether a frozen partition leaves a resource stopped that only failed probes show as active. Pacemaker recovers it there,
    /// although it may run in the partition with quorum.
    /// </summary>
    public bool FreezesAfterFailedProbes => IsOn;

    /// <summary>
    /// Whether stickiness stays where a resource most likely runs after a probe has failed. Pacemaker gives it to the node of
    /// that probe, or to none, and can so move a healthy primary.
    /// </summary>
    public bool SticksDespiteFailedProbes => IsOn;

    /// <summary>
    /// Whether a probe that finds an unpromoted copy overrides an earlier monitor of the promoted role. Pacemaker never probes
    /// where it has a history. The manager does, and that probe replaces the entry of the demotion.
    /// </summary>
    public bool TakesRolesFromLaterProbes => IsOn;

    /// <summary>
    /// Whether the expired failure of a monitor is cleared although it has no fail count. A node brings such a failure along if it
    /// was away from the ring. Pacemaker keeps it, and starts the monitor again in every plan.
    /// </summary>
    public bool ClearsUncountedFailures => IsOn;

    /// <summary>
    /// Whether a guest is probed before its connection stops while its machine runs on. Pacemaker drops those probes, and may
    /// start a second copy of what runs there.
    /// </summary>
    public bool ProbesLeavingGuests => IsOn;

    /// <summary>
    /// Whether a remote node in maintenance is spared if the stop of a failed resource cannot reach it. Pacemaker fences it,
    /// although nobody may stop that resource.
    /// </summary>
    public bool SparesRemotesInMaintenance => IsOn;

    /// <summary>
    /// Whether a primitive that is half migrated goes to its target, if it may run there. Pacemaker restarts it if another node has
    /// a better score by now.
    /// </summary>
    public bool FinishesMigrations => IsOn;

    /// <summary>
    /// Whether <c>failure-timeout</c> spares a pending action, and an unanswered one on an unconnected remote node.
    /// Pacemaker ignores both once they are older than that, and may start a second copy.
    /// </summary>
    public bool KeepsUnsettledActions => IsOn;

    /// <summary>Whether a promoted copy that cannot be demoted keeps others from taking its role.</summary>
    public bool CountsStuckPrimaries => IsOn;

    /// <summary>
    /// Whether a DRBD disk needs a score of its agent to be promoted. Pacemaker also takes that of a constraint, and so can promote
    /// a disk that has missed writes.
    /// </summary>
    public bool HeedsUnscoredDisks => IsOn;
}
