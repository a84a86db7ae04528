using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Crm.Language;
using Mainstay.Cli.Commands.Explain;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Api.Changes;

/// <summary>
/// What the cluster would do with a draft if certain things happened: the actions, their reasons, and what would not run.
/// </summary>
internal sealed class PlannedFuture(ApiSession session, List<ApiReport> reports)
{
    // The reasons of a resource are a walk through all that it depends on.
    private const int ExplainedMax = 100;

    /// <summary>What steps stand for.</summary>
    public List<Assumption> Assumed { get; } = [];

    /// <summary>The nodes that a step confirms to be down, so that they need no fence device.</summary>
    public List<string> Confirmed { get; } = [];

    /// <summary>Forgets failures in a draft's status, as <c>resource cleanup [ID] [node=NODE]</c> will.</summary>
    public void CleanUp(XDocument cib, IReadOnlyList<string> arguments)
    {
        var node = arguments.FirstOrDefault(word => word.StartsWith("node=", StringComparison.Ordinal))?["node=".Length..];
        var named = arguments.FirstOrDefault(word => !word.Contains('=', StringComparison.Ordinal));
        var resources = named is null ? CibTree.Resources(cib) : (CibTree.FindResource(cib, named)
            ?? throw new ApiException(ApiCodes.NotFound, $"there is no resource '{named}'", ("id", named))).DescendantsAndSelf();
        var ids = resources.Where(CibTree.IsResource).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var options = PlanningInput.Circumstances(session.Now / 1000, isSanitized: false);
        var failures = Planner.ReadState(Upgraded(cib), options).FailedOperations;
        foreach (var state in cib.Root!.Elements("status").Elements().Where(state => node is null || state.Text("uname") == node))
        {
            state.Descendants("nvpair")
                .Where(pair => pair.Text("name") is { } name && name.StartsWith("fail-count-", StringComparison.Ordinal)
                && ids.Contains(ResourceStatus.BaseId(name["fail-count-".Length..].Split('#')[0]))).Remove();
            var calls = failures.Where(one => one.Node.Name == state.Text("uname") && ids.Contains(ResourceStatus.BaseId(one.ResourceId)))
                .Select(one => (one.Key, $"{one.CallId}")).ToHashSet();
            state.Descendants("lrm_rsc_op").Where(one => calls.Contains((one.Text("operation_key") ?? "", one.Text("call-id") ?? "")))
                .Remove();
        }
    }

    /// <summary>Plans.</summary>
    /// <param name="draft">The CIB with the change.</param>
    /// <param name="assumptions">What else happens.</param>
    /// <param name="passing">Moves and restarts, whose edit is in the draft but will not stay.</param>
    public List<PlannedMove> Plan(XDocument draft, IReadOnlyList<Assumption> assumptions, List<CheckedStep> passing)
    {
        List<Assumption> all = [.. Assumed, .. assumptions];
        if (all.Exists(one => one is null)) throw new ApiException(ApiCodes.InvalidRequest, "an assumption is an object");
        var cib = Upgraded(draft);
        var now = PlanningInput.Time(cib, all.FindLast(one => one.Kind == "time-is")?.Subject, session.Context.Now, out var problem)
            ?? throw new ApiException("value-invalid", problem);
        var options = PlanningInput.Circumstances(now, isSanitized: false);
        var scenario = Scenario(all, Planner.ReadState(cib, options));
        var hasQuorum = !all.Exists(one => one.Kind == "quorum-lost") & TellLosses(cib, options, scenario);
        if (!hasQuorum) cib.Root.SetAttributeValue("have-quorum", "0");
        foreach (var leaving in scenario.Nodes.Where(one => one.Event == NodeEvent.Down)) AskToLeave(cib, leaving.Node, now);
        scenario = scenario with { Nodes = [.. scenario.Nodes.Where(one => one.Event != NodeEvent.Down)] };
        var injected = Simulation.Run(cib, new SimulationOptions { Planning = options, Scenario = scenario, Plan = false }).Input;
        var cluster = new PlannedCluster(injected, options, showsLines: false);
        var isRestart = passing.Exists(step => step.Name == "resource restart");
        foreach (var move in passing.Where(step => step.Name == "resource move")) TellReturn(injected, options, move.Arguments[0]);
        TellIdle(cluster, draft);
        return
        [
            .. cluster.Plan.PlannedChanges.Nodes.Select(change => new PlannedMove(
                change.Task.Split(' ')[0].ToLowerInvariant(), change.Node, null, null, IsBlocked: false, [change.Reason])),
            .. cluster.Plan.PlannedChanges.Resources.Where(change => change.Change != "Leave")
                .Select((change, index) => isRestart && change.Change == "Stop"
                ? new PlannedMove("restart", ResourceStatus.BaseId(change.Resource), change.Origin, change.Origin, change.IsBlocked, [])
                : new PlannedMove(
                    change.Change.ToLowerInvariant(), ResourceStatus.BaseId(change.Resource), change.Origin, change.Destination,
                    change.IsBlocked,
                    Why(cluster, change, index < ExplainedMax))),
        ];
    }

    private static CibDocument Upgraded(XDocument cib) =>
        PlanningInput.Prepare(CibDocument.FromRoot(new XElement(cib.Root!)), out var problems)
        ?? throw new CommandFailure([.. problems.Select(problem => problem.ToString())], NativeExit.Configuration);

    // The simulator's "down" is a node that has left already: what runs on it would seem to start from nowhere.
    private static void AskToLeave(CibDocument cib, string node, long now)
    {
        var state = cib.Status!.Elements().First(one => one.Text("uname") == node);
        var request = new XElement("nvpair", new XAttribute("name", "shutdown"), new XAttribute("value", now));
        CrmObject.Child(CrmObject.Child(state, "transient_attributes"), "instance_attributes").AddFirst(request);
    }

    private static string Loss(ServiceLoss loss) =>
        loss switch { ServiceLoss.Degraded => "have fewer instances", ServiceLoss.NotPromoted => "have no primary", _ => "not run" };

    private static List<string> Why(PlannedCluster cluster, PlannedResourceChange change, bool isFull)
    {
        List<string> brief = change.Reason is { } reason ? [$"Due to {reason}."] : [];
        return isFull && cluster.Find(change.Resource) is { } resource
            && new ResourceAnswers(cluster).Explain(resource, node: null, triesChanges: false).Why is { Count: > 0 } why ? why : brief;
    }

    private static SimulationScenario Scenario(List<Assumption> assumptions, ClusterState state)
    {
        var (nodes, tickets, operations) = (new List<ScenarioNode>(), new List<ScenarioTicket>(), new List<string>());
        foreach (var (kind, subject) in assumptions)
        {
            ApiException Missing(string what) => new(ApiCodes.NotFound, $"there is no {what} '{subject}'", ("id", subject));
            switch (kind)
            {
                case "node-fails" or "node-stops" or "node-starts":
                    var node = state.FindNode(subject) ?? throw Missing("node");
                    if (node.Online == (kind == "node-starts")) break;
                    nodes.Add(new(kind == "node-fails" ? NodeEvent.Fail : kind == "node-stops" ? NodeEvent.Down : NodeEvent.Up, node.Name));
                    break;
                case "ticket-granted" or "ticket-revoked":
                    tickets.Add(new(kind == "ticket-granted" ? TicketEvent.Grant : TicketEvent.Revoke, subject));
                    break;
                case "resource-fails":
                    var active = ResourceStatus.Find(state, subject).SelectMany(ResourceStatus.Primitives).Where(ResourceStatus.IsActive)
                        .OrderByDescending(one => one.CurrentRole).FirstOrDefault() ?? throw Missing("running resource");
                    operations.Add($"{ResourceStatus.Name(active)}_monitor_1@{active.ActiveNodes[0].Name}=1");
                    break;
                case not ("time-is" or "quorum-lost"):
                    throw new ApiException(ApiCodes.InvalidRequest, $"'{kind}' is no kind of assumption: docs/api.md lists them");
            }
        }

        return new SimulationScenario { Nodes = nodes, Tickets = tickets, Operations = operations };
    }

    /// <summary>Reports what would not run without the nodes that go; says whether the rest has quorum.</summary>
    private bool TellLosses(CibDocument cib, PlannerOptions options, SimulationScenario scenario)
    {
        List<string> lost = [.. scenario.Nodes.Where(one => one.Event != NodeEvent.Up).Select(one => one.Node)];
        if (lost.Count == 0) return true;
        var live = session.Source.IsLive ? LiveVotes.Read(session.Context) : null;
        var check = new ResilienceCheck(cib, options, QuorumAssumption.Majority, live);
        var stopped = scenario.Nodes.Where(node => node.Event == NodeEvent.Down).Select(node => node.Node);
        var outcome = check.Evaluate(lost, [.. stopped, .. Confirmed]);
        reports.AddRange(outcome.Doubts.Select(reason => ApiReport.Warning(
            "outcome-unknown", $"The outcome is not certain: {reason}", ("reason", reason))));
        if (!outcome.HasQuorum) reports.Add(ApiReport.Warning("would-lose-quorum", "The nodes that are left would have no quorum."));
        reports.AddRange(outcome.Services.Select(service => ApiReport.Warning(
            service.Loss == ServiceLoss.Degraded ? "would-degrade" : "would-not-run",
            $"{service.Resource} would {Loss(service.Loss)}: {service.Reason}",
            ("resource", service.Resource), ("reason", service.Reason))));
        reports.AddRange(outcome.FencingGaps.Select(gap => ApiReport.Warning(
            "would-lack-fencing", $"{gap.Device ?? gap.Node}: {gap.Reason}", ("id", gap.Device ?? gap.Node ?? ""))));
        return outcome.HasQuorum;
    }

    private void TellReturn(CibDocument cib, PlannerOptions options, string id)
    {
        var moved = Simulation.Run(cib, new SimulationOptions { Planning = options });
        MoveConstraints.Clear(moved.Output.Xml, id, node: null, expiredOnly: false, session.Context.Now);
        if (PlannedCluster.Outcome(moved.Plan!, id) == PlannedCluster.Outcome(Planner.Plan(moved.Output, options), id)) return;
        reports.Add(
            ApiReport.Warning("would-return", $"{id} would not stay there without a constraint or more stickiness.", ("resource", id)));
    }

    // A new resource that cannot start is no action of the plan: silence would look like success.
    private void TellIdle(PlannedCluster cluster, XDocument draft)
    {
        var known = draft.Descendants("lrm_resource").Select(one => ResourceStatus.BaseId(CibTree.Id(one)))
            .ToHashSet(StringComparer.Ordinal);
        foreach (var resource in cluster.State.Resources.Where(resource => PlannedCluster.Outcome(cluster.Plan, resource.Id).Length == 0
            && ResourceStatus.Primitives(resource)
            .All(one => !known.Contains(ResourceStatus.BaseId(one.Id)) && !ResourceStatus.IsDisabled(one))).Take(ExplainedMax))
        {
            var reason = string.Join(' ', new ResourceAnswers(cluster).Explain(resource, node: null, triesChanges: false).Why);
            reports.Add(ApiReport.Warning(
                "would-not-run", $"{resource.Id} would not run: {reason}", ("resource", resource.Id), ("reason", reason)));
        }
    }
}
