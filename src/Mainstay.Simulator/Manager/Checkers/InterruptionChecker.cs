using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// NEED-1: no working service is stopped, demoted or moved, and no host is fenced or reset, unless an event requires it. The event
/// must concern that service, one that it depends on, or its host. It counts until the cluster has recovered.
/// </summary>
internal sealed class InterruptionChecker(ServicePlans plans, HostTroubles hosts) : ManagerChecker
{
    /// <summary>The services of which any copy may be interrupted.</summary>
    private readonly HashSet<string> _services = new(StringComparer.Ordinal);

    /// <summary>The copies that have failed. They are no reason to touch the other copies of a clone.</summary>
    private readonly HashSet<(string Service, SimHost Host)> _copies = [];

    /// <summary>The services whose source has lost its manager during a migration.</summary>
    private readonly HashSet<string> _lostMigrations = new(StringComparer.Ordinal);

    /// <summary>The copies beside which a dependent cannot start.</summary>
    private readonly HashSet<(string Service, SimHost Host)> _hinderedLeaders = [];

    private readonly HashSet<(string Service, SimHost Host)> _started = [];

    /// <summary>When each copy was last started or has arrived.</summary>
    private readonly Dictionary<(string Service, SimHost Host), long> _beginnings = [];

    /// <summary>The last <c>migrate_to</c> of each service whose <c>migrate_from</c> has not begun.</summary>
    private readonly Dictionary<string, AgentRun> _departures = new(StringComparer.Ordinal);

    /// <summary>The last <c>migrate_from</c> of each service.</summary>
    private readonly Dictionary<string, AgentRun> _arrivals = new(StringComparer.Ordinal);

    public override void Recovered()
    {
        _arrivals.Clear();
        _services.Clear();
        _copies.Clear();
        _lostMigrations.Clear();
        _hinderedLeaders.Clear();
        _started.Clear();
        _departures.Clear();
    }

    /// <summary>The result of a migration can be lost with the manager that runs either half. Only a restart is safe then.</summary>
    public override void ManagerGone(SimHost node)
    {
        var halves = _departures.Concat(_arrivals.Where(pair => IsUnanswered(pair.Value)));
        _lostMigrations.UnionWith(halves.Where(pair => pair.Value.Node == node).Select(pair => pair.Key));
    }

    public override void InterruptionOrdered(string service) => _services.Add(service);

    public override void Crashed(SimService service) => _copies.Add((service.Id, service.Node));

    public override void Monitored(SimHost node, RunAction action, int exitCode)
    {
        if (exitCode is not (0 or 8)) _copies.Add((action.ResourceId, node));
    }

    public override void Ended(AgentRun run)
    {
        if (run.ExitCode == 0 || run is { Action.Name: "monitor", ExitCode: 7 or 8 }) return;
        var service = run.Action.ResourceId;
        _copies.Add((service, run.Node));

        // After a failed probe or migration, the service may be active in two places.
        if (plans.IsSingle(service)) _services.Add(service);

        // A service that cannot start here takes its leader to another host. A failed reload counts as a failed start.
        var isStart = run.Action.Name is "start" or "reload" or "reload-agent";
        if (isStart && plans.Leaders.TryGetValue(service, out var leader)) _hinderedLeaders.Add((leader, run.Node));
    }

    public override void Begun(AgentRun run)
    {
        var (id, host) = (run.Action.ResourceId, run.Node);
        if (run.Action.Name == "start") _started.Add((id, host));
        if (run.Action.Name is "start" or "migrate_from") _beginnings[(id, host)] = Cluster.Now;
        if (run.Action.Name == "migrate_to") _departures[id] = run;
        if (run.Action.Name == "migrate_from") _departures.Remove(id);
        if (run.Action.Name == "migrate_from") _arrivals[id] = run;
        if (run.Action.Name is not ("stop" or "demote" or "migrate_to") || !host.Agents.IsActive(id)) return;
        if (!plans.Services.Exists(service => service.Id == id)) return;
        if (run.Action.Name == "demote" && !host.Agents.IsPromoted(id)) return;
        var isHalfRecovered = IsHalfRecovered(id, host);

        // Other rules say whether there may be a second copy. Both are then stopped.
        if (!isHalfRecovered && plans.IsSingle(id) && Cluster.Where(id).Count > 1) _services.Add(id);
        var grounds = GroundsToStop(id, host);
        if (isHalfRecovered) grounds = grounds.Or(Grounds.Excused(Excuses.HalfRecovered));
        Judge(grounds, "NEED-1", $"{run.Action.Name} of {id} on {host.Name}, although no event required it");
    }

    public override void Switching(SimHost target) => CheckHost(hosts.GroundsToFence(target), target, "fenced");

    public override void Resetting(SimHost node) => CheckHost(hosts.GroundsToReset(node), node, "reset");

    private bool IsUnanswered(AgentRun run) =>
        Cluster.Nodes.Exists(member =>
            member.IsRunning && member.Core.State?.Data.InFlight.ContainsKey(run.Action.TransitionKey) == true);

    private void CheckHost(Grounds grounds, SimHost host, string fate) =>
        Judge(grounds, "NEED-1", $"{host.Name} is {fate}, although no event required it");

    /// <summary>Whether a service has just been started for a dependent that does not run yet. A new plan may still move both.</summary>
    private bool IsHalfRecovered(string service, SimHost host) =>
        plans.IsSingle(service)
        && _started.Contains((service, host))
        && plans.Leaders.Any(pair => pair.Value == service && !_started.Contains((pair.Key, host)));

    private Grounds GroundsToStop(string service, SimHost host)
    {
        if (_services.Contains(service) || _copies.Contains((service, host))) return Grounds.Required;
        if (plans.Homes.TryGetValue(service, out var home) && home != host.Name) return Grounds.Required;
        var grounds = Grounds.None;
        var hasLostSource = _departures.GetValueOrDefault(service)?.Node is { } source
            && (!source.IsPowered || hosts.GroundsToFence(source) == Grounds.Required);
        if (_lostMigrations.Contains(service) || hasLostSource) grounds = Grounds.Excused(Excuses.LostMigrationResult);
        var hasLeavingSource = _departures.GetValueOrDefault(service)?.Node is SimRemoteHost { IsShuttingDown: true };
        if (hasLeavingSource) grounds = grounds.Or(Grounds.Excused(Excuses.MigrationFromLeavingRemote));
        if (_hinderedLeaders.Contains((service, host))) grounds = grounds.Or(Grounds.Excused(Excuses.DependentCannotStart));
        grounds = grounds.Or(hosts.GroundsToEmpty(host, _beginnings.GetValueOrDefault((service, host))));
        if (plans.Leaders.TryGetValue(service, out var leader)) grounds = grounds.Or(GroundsToStop(leader, host));

        // A guest is fenced by a stop of its machine. Its services and its address go down with that machine.
        var ownMachine = plans.Containers.GetValueOrDefault(service, service);
        foreach (var guest in Cluster.Remotes.Where(guest => guest.Machine == ownMachine))
        {
            grounds = grounds.Or(hosts.GroundsToFence(guest));
        }

        return host is SimRemoteHost { Machine: { } machine, Carrier: { } carrier } ? grounds.Or(GroundsToStop(machine, carrier)) : grounds;
    }
}
