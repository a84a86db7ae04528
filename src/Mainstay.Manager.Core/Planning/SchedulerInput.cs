using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>What a plan depends on besides the replicated state.</summary>
/// <param name="Now">The time of the plan.</param>
/// <param name="Options">The cluster's options at that time.</param>
/// <param name="Directory">The ring's node list.</param>
/// <param name="RunsRemotes">Whether all members know remote nodes.</param>
/// <param name="Events">The ages of events, as this member has measured them.</param>
/// <param name="Failures">The ages of failures, as this member has measured them.</param>
/// <param name="Returned">The fenced nodes that have come back.</param>
/// <param name="Rivals">The copies that have kept the last plan from a start or a promotion.</param>
/// <param name="Restarts">The restarts that are under way. Only the coordinator knows them.</param>
internal sealed record PlanningFacts(
    CoreTime Now,
    ClusterOptionValues Options,
    SortedDictionary<uint, ListedNode> Directory,
    bool RunsRemotes,
    EventAges Events,
    FailureAges Failures,
    ReturnedNodes Returned,
    RivalCopies Rivals,
    BegunRestarts Restarts)
{
    /// <summary>Whether a tool will play plans through on the input, until the cluster is at rest.</summary>
    public bool IsPrediction { get; private init; }

    /// <summary>The facts for such a tool. Its questions must not change what the member has measured.</summary>
    public PlanningFacts ForPrediction() => this with { Failures = Failures.Copy(), Returned = Returned.Admitted(), IsPrediction = true };
}

/// <summary>The only place that prepares the scheduler's input. <see cref="GraphCorrections"/> corrects its output.</summary>
internal static class SchedulerInput
{
    /// <summary>Composes the CIB from the state, and adds what the scheduler cannot learn from histories.</summary>
    public static CibDocument Prepare(ReplicatedState state, PlanningFacts facts)
    {
        var document = StatusView.Compose(
            state.Configuration, state.Version, state, forScheduler: true, keepsRoles: facts.IsPrediction, forTools: facts.IsPrediction);
        EditConfiguration(document, state, facts);
        EditStatus(document, state, facts);
        return document;
    }

    private static void EditConfiguration(CibDocument document, ReplicatedState state, PlanningFacts facts)
    {
        var nodes = document.Section("nodes");
        NodeEntries.Align(nodes, facts.Directory);

        // The scheduler shuts down only nodes that are in the node list.
        var leaving = state.Data.Nodes.Values.Where(node => node is { IsShuttingDown: true, Remote: null });
        NodeEntries.Complete(nodes, leaving.Select(node => (node.Id, node.Name)));
        StartState.Apply(nodes, state);
        if (!facts.RunsRemotes) UnsupportedResources.Disable(document.Section("resources"));
        BegunMigrations.PreferTargets(document.Section("constraints"), state);
        FrozenPlaces.BanNewcomers(document.Section("constraints"), state, facts.Options);
    }

    private static void EditStatus(CibDocument document, ReplicatedState state, PlanningFacts facts)
    {
        var status = document.PackedRoot.Element("status");
        NodeQuarantine.Decorate(document, state, facts.Now.EpochSeconds);
        BegunMigrations.MarkConnectedRemotes(status, state);
        LeftNodes.KeepDown(status, state, facts.Events, facts.Now, facts.Options.Milliseconds("cluster-recheck-interval"));
        CopyMarks.Decorate(document, state, facts.Rivals.Doubted);
        facts.Restarts.Mark(status);
        facts.Failures.Date(status, state, facts.Now);

        // This comes last, because it removes all that the status says about a node.
        facts.Returned.MarkDown(status, state);
    }
}
