using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Simulator.Manager;

/// <summary>The product's scheduler.</summary>
internal sealed class RealPlanner : ITransitionPlanner
{
    public TransitionGraph Plan(CibDocument cib, CibDateTime now) => Planner.Plan(cib, DirectPlanner.OptionsAt(now)).Graph;
}
