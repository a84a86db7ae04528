using Mainstay.Manager.Core;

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

    private readonly HashSet<(string Service, SimHost Host)> _started = [];

    /// <summary>The last <c>migrate_to</c> of each service whose <c>migrate_from</c> has not begun.</summary>
    private readonly Dictionary<string, AgentRun> _departures = new(StringComparer.Ordinal);

    public override void Recovered()
    {
        _services.Clear();
        _copies.Clear();
        _started.Clear();
        _departures.Clear();
    }

    /// <summary>The result of a migration can be lost with the source's manager. Only a restart is safe then.</summary>
    public override void ManagerGone(SimHost node) =>
        _services.UnionWith(_departures.Where(pair => pair.Value.Node == node).Select(pair => pair.Key));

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
        if (isStart && plans.Leaders.TryGetValue(service, out var leader)) _copies.Add((leader, run.Node));
    }

    public override void Begun(AgentRun run)
    {
        var (id, host) = (run.Action.ResourceId, run.Node);
        if (run.Action.Name == "start") _started.Add((id, host));
        if (run.Action.Name == "migrate_to") _departures[id] = run;
        if (run.Action.Name == "migrate_from") _departures.Remove(id);
        if (run.Action.Name is not ("stop" or "demote" or "migrate_to") || !host.Agents.IsActive(id)) return;
        if (!plans.Services.Exists(service => service.Id == id)) return;
        if (run.Action.Name == "demote" && !host.Agents.IsPromoted(id)) return;
        if (IsHalfRecovered(id, host)) return;

        // Other rules say whether there may be a second copy. Both are then stopped.
        if (plans.IsSingle(id) && Cluster.Where(id).Count > 1) _services.Add(id);
        if (!HasReason(id, host)) Report("NEED-1", $"{run.Action.Name} of {id} on {host.Name}, although no event required it");
    }

    public override void Switching(SimHost target) => CheckHost(target, "fenced");

    public override void Resetting(SimHost node) => CheckHost(node, "reset");

    private void CheckHost(SimHost host, string fate)
    {
        if (!hosts.MayBeFenced(host)) Report("NEED-1", $"{host.Name} is {fate}, although no event required it");
    }

    /// <summary>Whether a service has just been started for a dependent that does not run yet. A new plan may still move both.</summary>
    private bool IsHalfRecovered(string service, SimHost host) =>
        plans.IsSingle(service)
        && _started.Contains((service, host))
        && plans.Leaders.Any(pair => pair.Value == service && !_started.Contains((pair.Key, host)));

    private bool HasReason(string service, SimHost host)
    {
        if (_services.Contains(service) || _copies.Contains((service, host)) || hosts.MayBeEmptied(host)) return true;
        if (plans.Homes.TryGetValue(service, out var home) && home != host.Name) return true;
        if (plans.Leaders.TryGetValue(service, out var leader) && HasReason(leader, host)) return true;

        // A guest is fenced by a stop of its machine. Its services and its address go down with that machine.
        var ownMachine = plans.Containers.GetValueOrDefault(service, service);
        if (Cluster.Remotes.Exists(guest => guest.Machine == ownMachine && hosts.MayBeFenced(guest))) return true;
        return host is SimRemoteHost { Machine: { } machine, Carrier: { } carrier } && HasReason(machine, carrier);
    }
}
