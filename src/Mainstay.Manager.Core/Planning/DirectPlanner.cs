using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// Runs the real scheduler on the calling thread. Long colocation chains need a thread with a large stack.
/// </summary>
public sealed class DirectPlanner : ITransitionPlanner
{
    /// <summary>The options with which a manager plans.</summary>
    public static PlannerOptions OptionsAt(CibDateTime now) =>
        new PlannerOptions { Now = now.EpochSeconds, LocalOffsetSeconds = now.OffsetSeconds }.AsManager();

    /// <inheritdoc/>
    public TransitionGraph Plan(CibDocument cib, CibDateTime now)
    {
        // Older documents are brought into the newest form in memory.
        var upgraded = CibUpgrade.Upgrade(cib);
        return Planner.Plan(upgraded.Document, OptionsAt(now)).Graph;
    }
}
