using Mainstay.Operations.Ring;

namespace Mainstay.Operations.Cluster;

/// <summary>The failover goal of a new cluster.</summary>
/// <param name="GoalMs">The goal in milliseconds.</param>
/// <param name="DeriveTimers">Derives the timers from the number of nodes, and from whether they use <c>two_node</c>.</param>
public sealed record SetupGoal(long GoalMs, Func<int, bool, FailoverTimers> DeriveTimers);
