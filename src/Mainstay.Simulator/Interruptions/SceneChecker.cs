using Mainstay.Manager.Core;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Interruptions;

/// <summary>
/// FEN-1: no fencing is reported as successful while a service has run on its target without a break.
/// It also extends RES-1 to a migration that arrives while another copy runs.
/// </summary>
internal sealed class SceneChecker(ServicePlans plans) : ManagerChecker
{
    private readonly HashSet<string> _judged = new(StringComparer.Ordinal);

    /// <summary>The hosts that have lost their power since their last successful fencing.</summary>
    private readonly HashSet<SimHost> _wentDown = [];

    public override void PoweredOff(SimHost node) => _wentDown.Add(node);

    public override void FencingReported(SimNode by, FencingEntry entry)
    {
        if (entry.State != "success" || entry.Action == "on" || !_judged.Add(entry.Id)) return;
        if (Cluster.FindHost(entry.Target) is not { } target || _wentDown.Remove(target)) return;
        var survivor = plans.Services.Find(service => target.Agents.Find(service.Id) is { Life: not ServiceLife.Down });
        if (survivor is not null) Report("FEN-1", $"{target.Name} counts as fenced, but {survivor.Id} still runs there");
    }

    public override void Ended(AgentRun run)
    {
        if (run is not { Action.Name: "migrate_to", ExitCode: 0 }) return;
        var hosts = Cluster.Where(run.Action.ResourceId);
        if (hosts.Count > 1) Report("RES-1", $"{run.Action.ResourceId} runs on {string.Join(" and ", hosts)} after a migration");
    }
}
