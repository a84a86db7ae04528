using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// MIG-1: a live migration that nothing speaks against is carried through: the service is not stopped on the way because something that
/// does not concern it has changed.
/// </summary>
internal sealed class MigrationChecker : ManagerChecker
{
    private readonly Dictionary<string, (long Since, string Source, string? Target)> _begun = new(StringComparer.Ordinal);

    /// <summary>A ring that stands still can deliver a node's request to shut down after a migration to it has begun.</summary>
    private readonly HashSet<string?> _leaving = new(StringComparer.Ordinal);

    /// <summary>The services that an administrator has deleted, disabled or told to restart.</summary>
    private readonly HashSet<string> _unwanted = new(StringComparer.Ordinal);

    public override void ShutdownOrdered(SimHost node) => _leaving.Add(node.Name);

    public override void ManagerGone(SimHost node) => _leaving.Remove(node.Name);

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
            _begun[resource] = (Cluster.Now, run.Node.Name, run.Action.Parameters.GetValueOrDefault("CRM_meta_migrate_target"));
        }

        if (run.Action.Name != "stop" || !_begun.TryGetValue(resource, out var migration)) return;
        if (run.Node.Agents.IsActive(resource) && !_unwanted.Contains(resource))
        {
            var harm = $"{resource} is stopped on {run.Node.Name} while it is on its way";
            if (HasUnreachableGuest(resource, run.Node)) LetPass(Excuses.MigrationOfCutOffGuest, harm);
            else if (_leaving.Contains(migration.Target)) LetPass(Excuses.MigrationToLeavingNode, harm);
            else if (Cluster.LastDisturbance >= migration.Since) LetPass(Excuses.MigrationBesideFault, harm);
            else Report("MIG-1", harm);
        }

        _begun.Remove(resource);
    }

    public override void Ended(AgentRun run)
    {
        // An agent that fails is a reason.
        if (run.ExitCode == 0) return;
        if (run.Action.Name is "migrate_to" or "migrate_from") _begun.Remove(run.Action.ResourceId);
        if (run.Action.Name != "stop") return;

        // A node that cannot stop something is fenced: whatever is on its way from or to it has to start anew.
        var node = run.Node.Name;
        foreach (var (resource, migration) in _begun.ToList())
        {
            if (migration.Source == node || migration.Target == node) _begun.Remove(resource);
        }
    }

    /// <summary>The cluster may first notice a cut when it moves the guest's connection. It then fences the guest by a stop.</summary>
    private bool HasUnreachableGuest(string machine, SimHost host) =>
        host is SimNode member && Cluster.Remotes.Exists(guest => guest.Machine == machine && guest.IsCutFrom(member));
}
