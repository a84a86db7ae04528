namespace Mainstay.Databases.Checks;

/// <summary>What one cycle of the keeper has found out about the role of its server.</summary>
/// <param name="Time">The monotonic time in milliseconds at which the cycle began to observe the server.</param>
internal sealed record RoleFacts(long Time)
{
    /// <summary>Whether the server answers queries.</summary>
    public bool IsRunning { get; init; }

    public bool IsPrimary { get; init; }

    /// <summary>Whether the server is a standby whose data nothing casts a doubt on.</summary>
    public bool IsReplica { get; init; }

    /// <summary>Whether commits wait for this standby, or for one like it.</summary>
    public bool IsSynchronous { get; init; }

    /// <summary>What the primary says about this standby; null if it does not replicate.</summary>
    public StandbyLag? Lag { get; init; }

    /// <summary>The bytes that this standby has not applied; null if they are unknown.</summary>
    public long? LagBytes { get; init; }

    public static RoleFacts Of(KeeperView view, KeeperReport report, long time)
    {
        // A report repeats the last phase while the server is silent, so the observation counts too.
        var server = view.Server;
        var isRecorded = view.Record is null || view.Record.Primary == view.Node;
        var isReplica = server is { State: ServerState.ReadOnly, IsForeign: false } && !view.IsPromoted
            && report.Phase is KeeperPhase.Following or KeeperPhase.Waiting && view.Record?.SuspectOf(view.Node) is null;
        var primary = isReplica && server.IsReceiving ? view.ServingPrimary : null;
        var backlogs = (primary?.Survey?.Backlogs ?? []).Concat(report.Survey?.Backlogs ?? []);
        return new RoleFacts(time)
        {
            IsRunning = server.State is ServerState.ReadOnly or ServerState.Writable,
            IsPrimary = view.IsPromoted && isRecorded && report.Phase == KeeperPhase.Primary && server.State == ServerState.Writable,
            IsReplica = isReplica,
            IsSynchronous = isReplica && view.Policy.Mode != ReplicationMode.Asynchronous && view.Record?.IsMember(view.Node) == true,
            Lag = primary?.LagOf(view.Node),
            LagBytes = primary is null ? null : backlogs.Where(one => one.Node == view.Node).Max(one => (long?)one.Bytes),
        };
    }
}
