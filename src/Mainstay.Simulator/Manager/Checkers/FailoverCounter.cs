using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// Counts failovers: a service, or the promoted role, that was lost to a fault and has been brought back, on another node or the same. A
/// clone's copy counts where it is restarted, not where its node comes back.
/// </summary>
internal sealed class FailoverCounter : ManagerChecker
{
    private readonly HashSet<string> _lost = new(StringComparer.Ordinal);
    private readonly HashSet<string> _lostRoles = new(StringComparer.Ordinal);
    private readonly HashSet<(string, uint)> _lostCopies = [];

    /// <summary>Failovers so far.</summary>
    public long Count { get; private set; }

    public override void Crashed(SimService service) => Lose(service, isCrash: true);

    public override void Monitored(SimHost node, RunAction action, int exitCode)
    {
        if (exitCode is 0 or 7 or 8) return;
        if (node.Agents.Find(action.ResourceId) is { Life: ServiceLife.Up } service) Lose(service, isCrash: true);
    }

    public override void PoweredOff(SimHost node)
    {
        foreach (var service in node.Agents.Services)
        {
            if (service.Life == ServiceLife.Up) Lose(service, isCrash: false);
            _lostCopies.Remove((service.Id, node.Id));
        }
    }

    public override void Ended(AgentRun run)
    {
        if (run.ExitCode != 0) return;
        var resource = run.Action.ResourceId;
        var isBack = run.Action.Name switch
        {
            "start" => _lost.Remove(resource) | _lostCopies.Remove((resource, run.Node.Id)),
            "promote" => _lostRoles.Remove(resource),
            _ => false,
        };
        if (isBack) Count++;
    }

    private void Lose(SimService service, bool isCrash)
    {
        if (service.IsPromoted) _lostRoles.Add(service.Id);
        if (!Cluster.Shared.Contains(service.Id)) _lost.Add(service.Id);
        else if (isCrash) _lostCopies.Add((service.Id, service.Node.Id));
    }
}
