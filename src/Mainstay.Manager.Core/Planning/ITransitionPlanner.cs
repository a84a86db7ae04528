using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>The scheduler as the transition engine uses it: a pure function.</summary>
public interface ITransitionPlanner
{
    /// <summary>Plans the actions that take the cluster from its current to its desired state.</summary>
    /// <param name="cib">Configuration and status.</param>
    /// <param name="now">Effective time, with the offset of local time.</param>
    TransitionGraph Plan(CibDocument cib, CibDateTime now);
}
