namespace Mainstay.Databases.Core;

/// <summary>When a primary acknowledges a commit.</summary>
public enum ReplicationMode
{
    /// <summary>After a standby has stored it. Without a standby, the primary commits alone and no failover is possible.</summary>
    Synchronous,

    /// <summary>Only after a standby has stored it.</summary>
    Strict,

    /// <summary>At once.</summary>
    Asynchronous,
}

/// <summary>The settings that can change while the servers run.</summary>
/// <param name="Mode">When the primary acknowledges a commit.</param>
/// <param name="MaxLagSeconds">A standby with a longer lag has not caught up.</param>
/// <param name="RebuildsAutomatically">Whether a standby may rewind or replace its data without an order.</param>
/// <param name="HangSeconds">The time after which a server that does not answer is killed.</param>
public sealed record DatabasePolicy(ReplicationMode Mode, int MaxLagSeconds, bool RebuildsAutomatically, int HangSeconds)
{
    /// <summary>The settings of a resource without parameters.</summary>
    public static DatabasePolicy Default { get; } = new(ReplicationMode.Synchronous, 10, RebuildsAutomatically: true, HangSeconds: 30);

    /// <summary>The TCP port on which the keeper tells load balancers the role of its server; null for none.</summary>
    public int? CheckPort { get; init; }
}
