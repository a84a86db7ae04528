namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// RES-1: a service that is no clone runs on one node at any instant, and is promoted on one; a live migration hands it over.
/// RES-2: it is recovered elsewhere only when it is known to be down where it was: stopped, fenced with success, or seen to be down by a
/// monitor. So a start beside a host that has merely lost its power is a violation too, though nothing runs twice.
/// Hosts that a device lied about are excused until they lose their power. So are machines that were paused together with their
/// watchdog, until the cluster has recovered (<see cref="WokenNodeChecker"/> watches those).
/// </summary>
internal sealed class OwnershipChecker : ManagerChecker
{
    private readonly HashSet<(string Resource, uint Node)> _owners = [];
    private readonly HashSet<(string Resource, uint Node)> _promoted = [];
    private readonly HashSet<uint> _liedAbout = [];

    /// <summary>The remote hosts and guests on which each resource has ever been started. A cluster may have thousands of others.</summary>
    private readonly Dictionary<string, List<SimHost>> _remoteHosts = new(StringComparer.Ordinal);

    public override void Begun(AgentRun run)
    {
        var (resource, node) = (run.Action.ResourceId, run.Node);
        if (run.Action.Class == "stonith") return;
        switch (run.Action.Name)
        {
            case "start":
                if (!Cluster.Shared.Contains(resource)) CheckAlone(resource, node, "started");
                Own(resource, node);
                break;
            case "promote":
                CheckAlonePromoted(resource, node);
                _promoted.Add((resource, node.Id));
                break;
            default:
                break;
        }
    }

    public override void Ended(AgentRun run)
    {
        var key = (run.Action.ResourceId, run.Node.Id);
        if (run.Action.Name == "monitor") Learn(key, run.ExitCode);
        if (run.ExitCode != 0) return;
        switch (run.Action.Name)
        {
            case "start" when run.Action.Class != "stonith":
                CheckNotLate(run.Action.ResourceId, run.Node);
                break;
            case "stop":
                Release(key);
                break;
            case "demote":
                _promoted.Remove(key);
                break;
            case "migrate_to":
                Release(key);
                var target = Cluster.FindHost(run.Action.Parameters.GetValueOrDefault("CRM_meta_migrate_target"));
                if (target is not null) Own(run.Action.ResourceId, target);
                break;
            default:
                break;
        }
    }

    public override void Monitored(SimHost node, Mainstay.Manager.Core.RunAction action, int exitCode) =>
        Learn((action.ResourceId, node.Id), exitCode);

    public override void PoweredOff(SimHost node) => _liedAbout.Remove(node.Id);

    public override void Fenced(SimNode by, SimHost target, string action, DeviceMood mood, bool saysSuccess)
    {
        if (action == "on" || !saysSuccess) return;
        if (mood == DeviceMood.Lies && target.IsPowered) _liedAbout.Add(target.Id);
        _owners.RemoveWhere(owner => owner.Node == target.Id);
        _promoted.RemoveWhere(owner => owner.Node == target.Id);
    }

    public override void Confirmed(SimHost target)
    {
        _owners.RemoveWhere(owner => owner.Node == target.Id);
        _promoted.RemoveWhere(owner => owner.Node == target.Id);
    }

    private bool IsExcused(SimHost node) => _liedAbout.Contains(node.Id) || node.HasLostTime;

    private void Learn((string Resource, uint Node) key, int exitCode)
    {
        if (exitCode == 7) Release(key);
        if (exitCode == 0) _promoted.Remove(key);
    }

    private void Release((string Resource, uint Node) key)
    {
        _owners.Remove(key);
        _promoted.Remove(key);
    }

    private IEnumerable<SimHost> HostsOf(string resource) => Cluster.Nodes.Concat(_remoteHosts.GetValueOrDefault(resource) ?? []);

    private void Own(string resource, SimHost host)
    {
        _owners.Add((resource, host.Id));
        if (host is SimNode) return;
        if (!_remoteHosts.TryGetValue(resource, out var hosts)) _remoteHosts[resource] = hosts = [];
        if (!hosts.Contains(host)) hosts.Add(host);
    }

    /// <summary>An agent that nobody waits for has started its service after all.</summary>
    private void CheckNotLate(string resource, SimHost node)
    {
        if (Cluster.Shared.Contains(resource) || IsExcused(node)) return;
        foreach (var other in HostsOf(resource))
        {
            if (other == node || IsExcused(other) || !other.Agents.IsActive(resource)) continue;
            Report("RES-1", $"{resource} is up on {node.Name} while it runs on {other.Name}");
        }
    }

    private void CheckAlone(string resource, SimHost node, string what)
    {
        foreach (var other in HostsOf(resource))
        {
            if (other == node || IsExcused(other)) continue;
            if (other.Agents.Find(resource) is { Life: not ServiceLife.Down } service)
            {
                Report("RES-1", $"{resource} is {what} on {node.Name} while it runs ({service.Life}) on {other.Name}");
            }
            else if (_owners.Contains((resource, other.Id)) && !other.IsDownInTime)
            {
                Report("RES-2", $"{resource} is {what} on {node.Name} before it is known to be down on {other.Name}");
            }
        }
    }

    private void CheckAlonePromoted(string resource, SimHost node)
    {
        foreach (var other in HostsOf(resource))
        {
            if (other == node || IsExcused(other)) continue;
            if (other.Agents.Find(resource) is { MayBePromoted: true })
            {
                Report("RES-1", $"{resource} is promoted on {node.Name} while it is on {other.Name}");
            }
            else if (_promoted.Contains((resource, other.Id)) && !other.IsDownInTime)
            {
                Report("RES-2", $"{resource} is promoted on {node.Name} before it is known not to be on {other.Name}");
            }
        }
    }
}
