using Mainstay.Cib;
using Mainstay.Simulator.Excusing;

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
    private readonly HashSet<(string Resource, uint Node)> _rebooted = [];
    private readonly HashSet<uint> _liedAbout = [];

    /// <summary>The machines that were reported as fenced after a pause, and have kept their power since.</summary>
    private readonly HashSet<string> _fencedAsleep = new(StringComparer.Ordinal);

    /// <summary>A start is checked when it begins and when it ends, but counts once for each other host.</summary>
    private readonly HashSet<(AgentRun Run, SimHost Other)> _excusedRuns = [];

    /// <summary>The remote hosts and guests on which each resource has ever been started. A cluster may have thousands of others.</summary>
    private readonly Dictionary<string, List<SimHost>> _remoteHosts = new(StringComparer.Ordinal);

    public override void Begun(AgentRun run)
    {
        var (resource, node) = (run.Action.ResourceId, run.Node);
        if (run.Action.Class == "stonith") return;
        switch (run.Action.Name)
        {
            case "start":
                if (!Cluster.Shared.Contains(resource)) CheckAlone(run);
                Own(resource, node);
                break;
            case "promote":
                CheckAlonePromoted(run);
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
                CheckNotLate(run);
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

    public override void PoweredOff(SimHost node)
    {
        _liedAbout.Remove(node.Id);
        _fencedAsleep.Remove(node.Name);
        _rebooted.UnionWith(_owners.Where(owner => owner.Node == node.Id));
    }

    /// <summary>What a host has vouched for still holds after it has left in order.</summary>
    public override void ShutdownOrdered(SimHost node)
    {
        var vouched = _owners.Where(owner => owner.Node == node.Id && HasVouched(node, owner.Resource));
        vouched.ToList().ForEach(Release);
    }

    public override void Fenced(SimNode by, SimHost target, string action, DeviceMood mood, bool saysSuccess)
    {
        if (action == "on" || !saysSuccess) return;
        if (mood == DeviceMood.Lies && target.IsPowered) _liedAbout.Add(target.Id);
        _owners.RemoveWhere(owner => owner.Node == target.Id);
        _promoted.RemoveWhere(owner => owner.Node == target.Id);
    }

    public override void Paused(SimNode node)
    {
        if (Cluster.Nodes.Exists(judge => judge != node && judge.IsRunning && judge.Core.State?.IsMember(node.Id) == true))
        {
            _fencedAsleep.Remove(node.Name);
        }
    }

    public override void FencingReported(SimNode by, Mainstay.Manager.Core.FencingEntry entry)
    {
        if (Cluster.FindHost(entry.Target) is not { HasLostTime: true }) return;
        if (entry is { State: "success", Action: not "on" }) _fencedAsleep.Add(entry.Target);
    }

    public override void Confirmed(SimHost target)
    {
        _owners.RemoveWhere(owner => owner.Node == target.Id);
        _promoted.RemoveWhere(owner => owner.Node == target.Id);
    }

    private Excuse? ExcuseOf(SimHost node)
    {
        if (_liedAbout.Contains(node.Id)) return Excuses.LyingFenceDevice;
        return node.HasLostTime ? Excuses.PausedWithWatchdog : null;
    }

    /// <summary>A machine that was fenced in its sleep goes on with its plan, for as long as it believes in its old ring.</summary>
    private Excuse? ExcuseOfWokenStart(SimHost host, SimHost other)
    {
        if (host is not SimNode { HasLostTime: true } node || !_fencedAsleep.Contains(node.Name)) return null;
        var hasOldRing = Cluster.Ring.InstalledOn(node).Members.Contains(other.Id);
        var hasRejoined = other is SimNode { IsRunning: true } judge && judge.Core.State?.IsMember(node.Id) == true;
        return hasOldRing && !hasRejoined ? Excuses.PausedWithWatchdog : null;
    }

    /// <summary>
    /// A host that is never probed for a resource says instead what it has started since its boot, when it joins or is connected.
    /// </summary>
    private bool HasVouched(SimHost host, string resource)
    {
        var isBack = host is SimNode { IsInGroup: true } or SimRemoteHost { Owners.Count: > 0 };
        if (!isBack || !_rebooted.Contains((resource, host.Id))) return false;
        var configuration = Cluster.Nodes.Find(node => node.IsInGroup && node.Core.State is not null)?.Core.State!.Configuration;
        var primitive = configuration?.Section("resources")?.Descendants("primitive").FirstOrDefault(element => element.Id() == resource);
        var names = primitive?.AncestorsAndSelf().Select(element => element.Id()).ToList() ?? [];
        return (configuration?.Section("constraints")?.Elements("rsc_location") ?? []).Any(location =>
            location.Value("resource-discovery") == "never"
            && (location.Value("node") ?? host.Name) == host.Name
            && names.Contains(location.Value("rsc")));
    }

    private Excuse? ExcuseOfUnknownEnd(SimHost node) => node.IsDownInTime ? Excuses.WatchdogWaitUnchecked : ExcuseOf(node);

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
        if (_rebooted.Remove((resource, host.Id))) _promoted.Remove((resource, host.Id));
        if (host is SimNode) return;
        if (!_remoteHosts.TryGetValue(resource, out var hosts)) _remoteHosts[resource] = hosts = [];
        if (!hosts.Contains(host)) hosts.Add(host);
    }

    /// <summary>An agent that nobody waits for has started its service after all.</summary>
    private void CheckNotLate(AgentRun run)
    {
        var (resource, node) = (run.Action.ResourceId, run.Node);
        if (Cluster.Shared.Contains(resource)) return;
        foreach (var other in HostsOf(resource))
        {
            if (other == node || !other.Agents.IsActive(resource)) continue;
            var excuse = ExcuseOf(other) ?? ExcuseOf(node);
            Check(run, other, excuse, "RES-1", $"{resource} is up on {node.Name} while it runs on {other.Name}");
        }
    }

    private void CheckAlone(AgentRun run)
    {
        var (resource, node) = (run.Action.ResourceId, run.Node);
        foreach (var other in HostsOf(resource))
        {
            if (other == node) continue;

            // The host may be away again at the next start.
            if (HasVouched(other, resource)) Release((resource, other.Id));
            if (other.Agents.Find(resource) is { Life: not ServiceLife.Down } service)
            {
                var harm = $"{resource} is started on {node.Name} while it runs ({service.Life}) on {other.Name}";
                Check(run, other, ExcuseOf(other), "RES-1", harm);
            }
            else if (_owners.Contains((resource, other.Id)))
            {
                var harm = $"{resource} is started on {node.Name} before it is known to be down on {other.Name}";
                Check(run, other, ExcuseOfUnknownEnd(other), "RES-2", harm);
            }
        }
    }

    private void CheckAlonePromoted(AgentRun run)
    {
        var (resource, node) = (run.Action.ResourceId, run.Node);
        foreach (var other in HostsOf(resource))
        {
            if (other == node) continue;
            if (other.Agents.Find(resource) is { MayBePromoted: true })
            {
                Check(run, other, ExcuseOf(other), "RES-1", $"{resource} is promoted on {node.Name} while it is on {other.Name}");
            }
            else if (_promoted.Contains((resource, other.Id)) && !HasVouched(other, resource))
            {
                var harm = $"{resource} is promoted on {node.Name} before it is known not to be on {other.Name}";
                Check(run, other, ExcuseOfUnknownEnd(other), "RES-2", harm);
            }
        }
    }

    private void Check(AgentRun run, SimHost other, Excuse? excuse, string rule, string harm)
    {
        excuse ??= ExcuseOfWokenStart(run.Node, other);
        if (excuse is null) Report(rule, harm);
        else if (_excusedRuns.Add((run, other))) LetPass(excuse, harm);
    }
}
