using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// REST-1: a cluster at rest does nothing to its services. FEN-2: it fences nobody. REST-2: it does not go on planning.
/// </summary>
internal sealed class RestChecker(TroubledPlanner planner) : ManagerChecker
{
    /// <summary>The scheduler looks again every quarter of an hour; a settled cluster may look a few times more.</summary>
    private const int RecheckMs = 900_000;
    private const int PlansMax = 6;

    private bool _isResting;
    private long _since;
    private long _plans;

    /// <summary>Actions and fencings so far.</summary>
    public long ActionCount { get; private set; }

    /// <summary>From now on nothing may happen.</summary>
    public void Begin()
    {
        _isResting = true;
        _since = Cluster.Now;
        _plans = planner.Count;
    }

    /// <summary>Something may happen again.</summary>
    public void End()
    {
        _isResting = false;
        var plans = planner.Count - _plans;
        var allowed = PlansMax + (2 * (Cluster.Now - _since) / RecheckMs);
        if (plans > allowed) Report("REST-2", $"{plans} plans in {Cluster.Now - _since} ms of calm, {allowed} would do");
    }

    public override void Submitted(SimHost node, RunAction action)
    {
        ActionCount++;
        if (_isResting) Once("REST-1", $"{action.Name} of {action.ResourceId} on {node.Name} without a reason");
    }

    public override void Fenced(SimNode by, SimHost target, string action, DeviceMood mood, bool saysSuccess)
    {
        ActionCount++;
        if (_isResting) Once("FEN-2", $"{by.Name} fences {target.Name} ({action}) without a reason");
    }

    private void Once(string rule, string text)
    {
        // What goes on without end is told once.
        if (Cluster.Violations.Count < 20) Report(rule, text);
    }
}
