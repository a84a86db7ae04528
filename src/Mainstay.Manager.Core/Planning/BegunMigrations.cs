using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>What plans need to know of unfinished migrations besides the <see cref="MigrationHistories"/>.</summary>
internal static class BegunMigrations
{
    /// <summary>
    /// Gives each target the least score that breaks a tie. The scheduler would otherwise take the node with the fewest resources.
    /// If that count changed during the migration, it would restart the service to get it to another target.
    /// </summary>
    public static void PreferTargets(XElement? constraints, ReplicatedState state)
    {
        var sent = state.Migrations.Where(state.CanResume).Select(migration => migration.Order);
        foreach (var migration in sent.Concat(state.HalfDoneOpenMigrations()))
        {
            // A constraint cannot name the instance of a clone, and a connection keeps its target without one.
            if (migration.IsConnection || migration.Attribute("CRM_meta_clone") is not null) continue;
            if (migration.Attribute("CRM_meta_migrate_target") is not { } target) continue;
            constraints?.Add(new XElement(
                "rsc_location",
                new XAttribute("id", $"mainstay-migration-{migration.ResourceId}-{target}"),
                new XAttribute("rsc", migration.ResourceId),
                new XAttribute("node", target),
                new XAttribute("score", "1")));
        }
    }

    /// <summary>
    /// Tells the scheduler which remote nodes are connected. Like Pacemaker's, it otherwise takes a remote target for lost. It would
    /// restart the service after a successful <c>migrate_to</c>, and would not stop it on the target after a failed one.
    /// </summary>
    public static void MarkConnectedRemotes(XElement? status, ReplicatedState state)
    {
        var connected = state.RemoteNodes
            .Where(node => node.Remote is { IsUp: true, Owner: not 0 })
            .Select(node => node.CibId)
            .ToHashSet(StringComparer.Ordinal);
        if (connected.Count == 0) return;
        foreach (var node in status?.Elements("node_state") ?? [])
        {
            if (connected.Contains(node.Id() ?? "")) node.SetAttributeValue(ClusterNode.ConnectedAttribute, "true");
        }
    }

    /// <summary>Why an action on a migrating resource must wait; null if it need not.</summary>
    public static Wait? FindWait(GraphRun run, Step step, uint nodeId, ReplicatedState state)
    {
        if (!state.Data.AllSpeakRelease5) return state.AwaitsTargetsProbe(run, step, nodeId) ? Wait.ForMigrationProbe() : null;
        if (LacksFirstHalf(step, state)) return Wait.ForFirstHalf();
        if (state.Migrations.Count == 0 || step.IsProbe) return null;
        foreach (var migration in state.Migrations.Where(migration => migration.Resource == step.Resource))
        {
            if (FindWait(migration, run, step, state) is { } wait) return wait;
        }

        return FindMachineWait(run, step, state);
    }

    /// <summary>Why a node may not shut down yet. A service that arrived after its manager had left could not be stopped.</summary>
    public static Wait? FindShutdownWait(NodeRecord node, ReplicatedState state)
    {
        var incoming = state.Migrations.FirstOrDefault(migration =>
            migration.MayDeliver && migration.Target == node.Name && state.IsAwaited(migration));
        return incoming is null ? null : Wait.ForAction(incoming.Order, state);
    }

    /// <summary>The stop of a guest's connection begins the restart of its machine, so it waits as the machine's stop does.</summary>
    private static Wait? FindMachineWait(GraphRun run, Step step, ReplicatedState state)
    {
        if (!state.Data.Quorum.IsQuorate) return null;
        if (state.FindRemote(step.Resource)?.Remote?.Facts?.Container is not { } machine) return null;
        var migration = state.Migrations.FirstOrDefault(migration => migration.Resource == machine);
        return migration is null ? null : FindFencedEnd(migration, run, step, state);
    }

    /// <summary>The scheduler can plan the second half without the first, if the target's connection moves in the same plan.</summary>
    private static bool LacksFirstHalf(Step step, ReplicatedState state) =>
        step.Action is { Task: "migrate_from", Resource: { } agent }
        && !RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)
        && !state.Migrations.Any(migration => migration.Resource == step.Resource && migration.Phase != MigrationPhase.Sending);

    private static Wait? FindWait(Migration migration, GraphRun run, Step step, ReplicatedState state)
    {
        var task = step.Action.Task;
        if (task == "start" && migration is { TargetState: MigrationTarget.OutOfReach, IsShared: false })
        {
            return Wait.ForMigrationTarget(migration.Target);
        }

        // A plan monitors both ends if it cannot finish the migration, as for an unmanaged service.
        var hasLeft = migration is { IsConnection: false, IsSourceSettled: false, Phase: MigrationPhase.Sent or MigrationPhase.Arrived };
        if (task == "monitor" && hasLeft && step.Action.NodeName == migration.Source) return Wait.ForMigrationSource(migration.Source);

        // Without quorum, others count on the stops.
        if (!state.Data.Quorum.IsQuorate) return null;

        // A stop on the target would have to be repeated once the source can no longer deliver.
        if (task == "stop" && migration.MayDeliver && run.IsFencing(migration.Source)) return Wait.ForFencing(migration.Source);
        return FindFencedEnd(migration, run, step, state) ?? FindLook(migration, run, state);
    }

    /// <summary>
    /// The service works between the halves, and could not start before the fencing of an end anyway. If that node's manager returns
    /// instead, the migration goes on. The fencing of a guest is itself a stop, so only members count.
    /// </summary>
    private static Wait? FindFencedEnd(Migration migration, GraphRun run, Step step, ReplicatedState state)
    {
        if (step.Action.Task != "stop" || migration is not { Phase: MigrationPhase.Sent, IsConnection: false }) return null;
        if (state.FindNode(step.Action.NodeName) is not { IsMember: true, IsShuttingDown: false }) return null;
        var end = Array.Find([migration.Source, migration.Target], name => run.IsFencing(name) && state.FindRemote(name) is null);
        if (end is not null) return Wait.ForFencing(end);

        // The fencing of the source has failed. Half a restart would leave the service down until that node is back.
        if (state.FindNode(migration.Source) is not { Remote: null, IsMember: false } source) return null;
        if (state.Copies.Find(migration.Resource, source.Id) is not { } copy) return null;
        var isStartBlocked = run.Beginnings(migration.Resource).Any(start => CopyGate.Counts(state, copy, start.Action.NeedsFencing));
        return isStartBlocked ? Wait.ForCopy(copy, "start", state) : null;
    }

    /// <summary>
    /// A plan takes a node for down while its connection or its machine is unknown, and would give the migration up. The results
    /// of these steps lead to a plan that goes on with it.
    /// </summary>
    private static Wait? FindLook(Migration migration, GraphRun run, ReplicatedState state)
    {
        List<string?> concerned = [migration.Resource];
        foreach (var end in (NodeRecord?[])[state.FindRemote(migration.Source), state.FindRemote(migration.Target)])
        {
            if (end?.Remote is not { } remote) continue;
            if (remote is { IsUp: true, Owner: 0 } && run.Beginnings(end.Name).Any(IsUnderWay)) return Wait.ForConnectionChange(end.Name);
            concerned.Add(end.Name);
            concerned.Add(remote.Facts?.Container);
        }

        if (!run.HasOpenProbes) return null;
        var probe = run.Steps.FirstOrDefault(step =>
            step.IsProbe
            && IsUnderWay(step)
            && concerned.Contains(step.Resource)
            && state.FindNode(step.Action.NodeName)?.IsMember == true);
        return probe is null ? null : Wait.ForProbe(probe);
    }

    private static bool IsUnderWay(Step step) => step is { IsOpen: true, IsSkipped: false };
}
