using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// MIG-1: a live migration that nothing speaks against is carried through: the service is not stopped on the way because something that
/// does not concern it has changed.
/// </summary>
internal sealed class MigrationChecker : ManagerChecker
{
    private readonly Dictionary<string, MigrationGrounds> _begun = new(StringComparer.Ordinal);

    /// <summary>The services that have ever failed. A cleanup can open a host to them again.</summary>
    private readonly HashSet<string> _failed = new(StringComparer.Ordinal);

    /// <summary>A ring that stands still can deliver a node's request to shut down after a migration to it has begun.</summary>
    private readonly HashSet<string?> _leaving = new(StringComparer.Ordinal);

    /// <summary>The services that an administrator has deleted, disabled or told to restart.</summary>
    private readonly HashSet<string> _unwanted = new(StringComparer.Ordinal);

    public override void ShutdownOrdered(SimHost node) => _leaving.Add(node.Name);

    public override void ManagerGone(SimHost node)
    {
        _leaving.Remove(node.Name);
        Disturbed(node.Name);
    }

    public override void Disturbed(string? subject)
    {
        foreach (var migration in _begun.Values) migration.Note(subject);
    }

    public override void Struck(SimRemoteHost host) => Disturbed(host.Name);

    public override void PoweredOff(SimHost node) => Disturbed(node.Name);

    public override void Crashed(SimService service) => Fail(service.Id);

    public override void Monitored(SimHost node, RunAction action, int exitCode)
    {
        if (exitCode is 0 or 8) return;
        _failed.Add(action.ResourceId);

        // A monitor that misses the service on the source is the cluster's own fault.
        if (node.Agents.IsActive(action.ResourceId)) Disturbed(action.ResourceId);
    }

    public override void InterruptionOrdered(string service) => _unwanted.Add(service);

    public override void Recovered()
    {
        _leaving.Clear();
        _unwanted.Clear();
    }

    public override void Begun(AgentRun run)
    {
        var resource = run.Action.ResourceId;
        if (run.Action.Name == "migrate_to")
        {
            var target = run.Action.Parameters.GetValueOrDefault("CRM_meta_migrate_target") ?? "";
            _begun[resource] = new MigrationGrounds(Cluster, resource, run.Node.Name, target);
        }

        if (run.Action.Name == "start") _begun.Remove(resource);
        if (run.Action.Name != "stop" || !_begun.TryGetValue(resource, out var migration)) return;

        // A stop of the empty source ends only a migration that has arrived. Otherwise the stop that does the harm follows.
        if (!run.Node.Agents.IsActive(resource) && !migration.HasArrived) return;
        if (run.Node.Agents.IsActive(resource) && !_unwanted.Contains(resource))
        {
            var harm = $"{resource} is stopped on {run.Node.Name} while it is on its way";
            if (HasUnreachableGuest(resource, run.Node)) LetPass(Excuses.MigrationOfCutOffGuest, harm);
            else if (IsLeaving(migration.Target)) LetPass(Excuses.MigrationToLeavingNode, harm);
            else if (migration.Exist(_failed.Contains(resource))) LetPass(Excuses.MigrationBesideFault, harm);
            else Report("MIG-1", harm);
        }

        _begun.Remove(resource);
    }

    public override void Ended(AgentRun run)
    {
        if (run is { Action.Name: "migrate_from", ExitCode: 0 }) _begun.GetValueOrDefault(run.Action.ResourceId)?.HasArrived = true;

        // An agent that fails is a reason.
        if (run.ExitCode == 0 || run is { Action.Name: "monitor", ExitCode: 7 or 8 }) return;
        Fail(run.Action.ResourceId);
        if (run.Action.Name is "migrate_to" or "migrate_from") _begun.Remove(run.Action.ResourceId);
        if (run.Action.Name != "stop") return;

        // A node that cannot stop something is fenced: whatever is on its way from or to it has to start anew.
        var node = run.Node.Name;
        Disturbed(node);
        foreach (var (resource, migration) in _begun.ToList())
        {
            if (migration.Source == node || migration.Target == node) _begun.Remove(resource);
        }
    }

    /// <summary>A guest may have to leave with its host.</summary>
    private bool IsLeaving(string target) =>
        _leaving.Contains(target)
        || (Cluster.FindHost(target) is SimRemoteHost { Carrier: { } carrier } && _leaving.Contains(carrier.Name));

    private void Fail(string service)
    {
        _failed.Add(service);
        Disturbed(service);
    }

    /// <summary>The cluster may first notice a cut when it moves the guest's connection. It then fences the guest by a stop.</summary>
    private bool HasUnreachableGuest(string machine, SimHost host) =>
        host is SimNode member && Cluster.Remotes.Exists(guest => guest.Machine == machine && guest.IsCutFrom(member));
}
