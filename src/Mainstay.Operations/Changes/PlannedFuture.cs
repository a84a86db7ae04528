using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Explain;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.Sessions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>
/// Plays a change through, step by step. After each step the cluster comes to rest, and the next step begins with
/// that status. The result has the actions, their reasons, and warnings about what would not run.
/// </summary>
internal sealed class PlannedFuture
{
    private static readonly TimeSpan s_answerLimit = TimeSpan.FromSeconds(5);

    private readonly ApiSession _session;
    private readonly PreviewWarnings _warnings;
    private readonly MoveList _moves = new();
    private readonly PlannerOptions _options;
    private readonly List<Assumption> _assumed;
    private readonly HashSet<string> _known;
    private readonly HashSet<string> _gone = new(StringComparer.Ordinal);
    private readonly XDocument _present;
    private readonly PreviewFacts? _hosts;
    private ClusterForecast? _end;

    /// <summary>Begins with the present CIB. The assumptions come true together with the first step.</summary>
    public PlannedFuture(
        ApiSession session, List<ApiReport> reports, XDocument present, IReadOnlyList<Assumption> assumptions)
    {
        _assumed = [.. assumptions];
        if (_assumed.Exists(assumption => assumption is null))
        {
            var malformed = Message.Of("assumption-malformed", "an assumption must be an object");
            throw new ApiException(ApiCodes.InvalidRequest, malformed);
        }

        _session = session;
        _warnings = new PreviewWarnings(reports);
        _present = present;
        _hosts = session.Source.IsLive ? OpenHosts() : null;
        var date = _assumed.FindLast(assumption => assumption.Kind == "time-is")?.Subject;
        _options = PlanningInput.ManagerOptions(TimeOf(present, date));
        _known = present.Descendants("lrm_resource").Select(history => ResourceStatus.BaseId(CibTree.Id(history)))
            .ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>The nodes that a step confirms to be down, so that they need no fence device.</summary>
    public List<string> Confirmed { get; } = [];

    /// <summary>Whether to mark the moves that a default stickiness would prevent. That takes a second plan.</summary>
    public bool MarksNeedlessMoves { get; init; }

    /// <summary>Null if the scheduler cannot read the present configuration, which the change may be about to repair.</summary>
    private ClusterState? PresentState => field ??=
        PlanningInput.Prepare(CibDocument.FromRoot(new XElement(_present.Root!)), out _) is { } cib
            ? Planner.ReadState(cib, _options)
            : null;

    /// <summary>A copy of a CIB in the form that the scheduler reads.</summary>
    public static CibDocument Upgraded(XDocument cib) =>
        PlanningInput.Prepare(CibDocument.FromRoot(new XElement(cib.Root!)), out var problems)
        ?? throw new CommandFailure([.. problems.Select(problem => problem.ToReport())], NativeExit.Configuration);

    /// <summary>A copy of a CIB with the status and the quorum of another.</summary>
    public static XDocument WithStatusOf(XDocument cib, XDocument other)
    {
        var root = new XElement("cib", cib.Root!.Attributes(), CibTree.Configuration(cib));
        root.Add(other.Root!.Element("status"));
        root.SetAttributeValue("have-quorum", other.Root.Text("have-quorum"));
        return new XDocument(root);
    }

    /// <summary>Assumes that a step has the same effect on each of some nodes.</summary>
    public void Assume(string kind, IEnumerable<string> nodes) =>
        _assumed.AddRange(nodes.Select(node => new Assumption(kind, node)));

    /// <summary>Says why the preview may be wrong.</summary>
    public void Doubt(Message reason) => _warnings.Doubt(reason);

    /// <summary>Says how old the facts about the hosts are, unless the hosts were asked just now.</summary>
    public void NameAgeOfFacts()
    {
        if (_hosts?.AgeSeconds is { } seconds) _warnings.NameAgeOfFacts(seconds);
    }

    /// <summary>Adds the fencing of a node that runs nothing, which the scheduler does not plan.</summary>
    public void FenceDrained(string node) => _moves.Moves.Add(new PlannedMove("fence", node, From: null, To: null, IsBlocked: false, []));

    /// <summary>What runs where in a draft.</summary>
    public ClusterState StateOf(XDocument draft) => Planner.ReadState(Upgraded(draft), _options);

    /// <summary>Forgets failures in a draft's status.</summary>
    public void CleanUp(XDocument draft, CleanupScope scope) => FailureCleanup.Apply(draft, scope, _options);

    /// <summary>Lets the cluster come to rest, and returns the draft with the status of that moment.</summary>
    public XDocument Settle(XDocument draft) => WithStatusOf(draft, Forecast(draft).Cib.Xml);

    /// <summary>Stops the resources that an edit removes. What depends on them stops too.</summary>
    /// <returns>The edited draft with the status after the stop.</returns>
    public XDocument StopRemoved(XDocument before, XDocument after)
    {
        var removed = StopBeforeRemoval.ToStop(before, after);
        if (removed.Count == 0 || !StopBeforeRemoval.IsRunningCluster(_session)) return after;
        return WithStatusOf(after, Settle(StopBeforeRemoval.Disabled(before, removed)));
    }

    /// <summary>Plays a restart: the resource is disabled, and enabled again once it has stopped.</summary>
    /// <param name="before">The draft before the restart.</param>
    /// <param name="disabled">The draft in which the resource is held down.</param>
    /// <param name="isMarked">Whether the command marks its stop. It does not for one instance of a clone.</param>
    public XDocument Restart(XDocument before, XDocument disabled, bool isMarked)
    {
        var first = _moves.Moves.Count;
        var stopped = WithStatusOf(before, Settle(isMarked ? WithStickyPlaces(disabled) : disabled));
        var started = Settle(stopped);
        started.Descendants("node_state").Attributes(ClusterNode.RestartingAttribute).Remove();
        _moves.JoinRestarts(first);
        return started;
    }

    /// <summary>The draft in which a restart on one node holds the resource down.</summary>
    public XDocument HoldOn(XDocument before, string id, string node)
    {
        var resource = CibTree.FindResource(before, id) ?? throw NotFound(id);
        var state = Planner.ReadState(Upgraded(before), _options);
        var name = state.FindNode(node)?.Name;
        if (!ResourceStatus.Locations(ResourceStatus.Find(state, id)).Any(place => place.Node == name))
        {
            throw CommandFailure.Of(
                "preview-restart-not-running",
                $"{id:resource} does not run on {node:node}: name a node on which it runs");
        }

        if (!CibTree.IsClone(resource)) return StopBeforeRemoval.Disabled(before, [id]);
        var held = new XDocument(before);
        CibTree.Configuration(held).Element("constraints")!.Add(RestartHold.Ban(id, name!));
        return held;
    }

    /// <summary>Plays a move. Like the command, it keeps the constraint if the resource would return.</summary>
    public XDocument Move(XDocument before, XDocument constrained, string id)
    {
        var moved = Settle(constrained);
        var released = WithStatusOf(before, moved);
        if (PlaceOf(moved, id) == PlaceOf(released, id)) return released;
        _warnings.WouldReturn(id);
        return moved;
    }

    /// <summary>Lets the cluster come to rest after the last step, and returns all actions.</summary>
    public List<PlannedMove> Finish(XDocument draft)
    {
        var end = Forecast(draft);
        _end = end;
        if (_hosts?.NewNeeds(end.Cib) is var (missing, doubts))
        {
            missing.ForEach(_warnings.WouldLack);
            doubts.ForEach(_warnings.Doubt);
        }

        if (_session.Source.IsLive && EndsMaintenance(end.State))
        {
            _warnings.Doubt(Message.Of(
                "preview-was-unwatched",
                "the cluster has not watched the services that it takes back, and it recovers any that were stopped or moved by hand"));
        }

        var idle = Idle(end.State).Take(MoveList.ExplainedMax).ToList();
        if (idle.Count == 0) return _moves.Moves;
        var cluster = new PlannedCluster(end.Cib, _options, showsLines: false);
        var defects = FactsFor(end.Cib)?.Unrunnable ?? [];
        foreach (var resource in idle)
        {
            _warnings.WouldStayDown(cluster, cluster.Find(resource.Id)!, defects);
        }

        return _moves.Moves;
    }

    /// <summary>Compares the present cluster with the one that <see cref="Finish"/> has reached.</summary>
    public SafetyComparison CompareSafety()
    {
        // The change may be the repair of a configuration that the scheduler cannot read.
        var before = PlanningInput.Prepare(CibDocument.FromRoot(new XElement(_present.Root!)), out _);
        if (before is null) return new SafetyComparison([], [], IsComplete: false);
        var after = _end!.Cib;
        var safety = new SafetyCheck(before, after, _options).Compare(() => _hosts?.For(before), () => FactsFor(after));
        return _hosts is { CoversMembers: false } ? safety with { IsComplete = false } : safety;
    }

    private static ApiException NotFound(string id) =>
        new(ApiCodes.NotFound, Message.Of("preview-resource-not-found", $"there is no resource '{id:id}'"));

    private bool EndsMaintenance(ClusterState end)
    {
        if (PresentState is not { } present) return false;
        var unwatched = present.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(primitive => primitive is { IsManaged: false, IsBlocked: false })
            .Select(ResourceStatus.Name)
            .ToHashSet(StringComparer.Ordinal);
        return end.Resources.SelectMany(ResourceStatus.Primitives)
            .Any(primitive => primitive.IsManaged && unwatched.Contains(ResourceStatus.Name(primitive)));
    }

    /// <summary>The new resources that stay down as a whole, and then the new members and enabled resources.</summary>
    private IEnumerable<ClusterResource> Idle(ClusterState end)
    {
        var whole = end.Resources.Where(StaysDown).ToList();
        if (PresentState is not { } present) return whole;
        var parts = ChangeReach.WantedInVain(present, end);
        return whole.Concat(parts.Except(whole.SelectMany(ResourceStatus.Primitives)));
    }

    // A new resource that cannot start is no action of the plan, and silence would look like success.
    private bool StaysDown(ClusterResource resource) => ResourceStatus.Primitives(resource).All(instance =>
        !instance.IsRemoved
        && !ResourceStatus.IsActive(instance)
        && !ResourceStatus.IsDisabled(instance)
        && !_known.Contains(ResourceStatus.BaseId(instance.Id)));

    private string PlaceOf(XDocument cib, string id) =>
        PlannedCluster.Outcome(Planner.Plan(Upgraded(cib), _options), id);

    /// <summary>As the manager does for a <see cref="RestartMark"/>, lets all that stops keep its stickiness.</summary>
    private XDocument WithStickyPlaces(XDocument draft)
    {
        var marked = new XDocument(draft);
        var places =
            from primitive in StateOf(draft).Resources.SelectMany(ResourceStatus.Primitives)
            from node in primitive.ActiveNodes
            select (Node: node.Name, Id: ResourceStatus.Name(primitive));
        var running = places.ToLookup(place => place.Node, place => place.Id, StringComparer.Ordinal);
        foreach (var node in marked.Descendants("node_state"))
        {
            var ids = string.Join(' ', running[node.Text("uname") ?? ""]);
            node.SetAttributeValue(ClusterNode.RestartingAttribute, ids);
        }

        return marked;
    }

    private ClusterForecast Forecast(XDocument draft)
    {
        var cib = Upgraded(draft);
        if (_assumed.Count > 0) cib = ApplyAssumptions(cib);
        var options = new ForecastOptions(_options, FactsFor(cib)) { KnownDown = Confirmed };
        var forecast = ClusterForecast.Of(cib, options);
        var needless = MarksNeedlessMoves ? NeedlessMoves.Find(cib, options, forecast) : [with(StringComparer.Ordinal)];
        _moves.Add(forecast, _options, Confirmed, needless);
        _warnings.Add(forecast);
        return forecast;
    }

    private CibDocument ApplyAssumptions(CibDocument cib)
    {
        var state = Planner.ReadState(cib, _options);
        var scenario = AssumedEvents.Scenario(_assumed, state);
        var keepsQuorum = LoseNodes(cib, scenario);
        if (!keepsQuorum || _assumed.Exists(assumption => assumption.Kind == "quorum-lost"))
        {
            cib.Root.SetAttributeValue("have-quorum", "0");
        }

        if (!state.HasQuorum && scenario.Nodes.Any(node => node.Event == NodeEvent.Up))
        {
            _warnings.Doubt(Message.Of(
                "preview-quorum-may-return", "the nodes that start may bring quorum back, and then resources start"));
        }

        _assumed.Clear();
        return AssumedEvents.Inject(cib, _options, scenario);
    }

    /// <summary>Reports what would not run without the nodes that go. Says whether the rest has quorum.</summary>
    private bool LoseNodes(CibDocument cib, SimulationScenario scenario)
    {
        _gone.ExceptWith(scenario.Nodes.Select(node => node.Node));
        List<string> lost = [.. scenario.Nodes.Where(node => node.Event != NodeEvent.Up).Select(node => node.Node)];
        if (lost.Count == 0) return true;
        var check = new ResilienceCheck(cib, _options, QuorumAssumption.Majority, FactsFor(cib));
        var stopped = scenario.Nodes.Where(node => node.Event == NodeEvent.Down).Select(node => node.Node);
        var outcome = check.Evaluate(lost, [.. stopped, .. Confirmed]);
        _warnings.Add(outcome);
        _gone.UnionWith(lost);
        return outcome.HasQuorum;
    }

    /// <summary>The facts of the running cluster as they are after the steps until now.</summary>
    private LiveFacts? FactsFor(CibDocument cib)
    {
        if (!_session.Source.IsLive) return null;
        var live = _hosts?.For(cib) ?? LiveVotes.Read(_session.Context);
        if (live.Votes is not { } votes) return live;
        var members = votes.Members.Where(member => !_gone.Contains(member.Key)).ToDictionary(StringComparer.Ordinal);
        return live with { Votes = votes with { Members = members } };
    }

    private long TimeOf(XDocument cib, string? date)
    {
        var header = CibDocument.FromRoot(new XElement("cib", cib.Root!.Attributes()));
        if (PlanningInput.Time(header, date, _session.Context.Now, out _) is { } time) return time;
        throw new ApiException("value-invalid", PlanningInput.NoDate(date!).Message);
    }

    private List<InspectedHost> Inspect(ClusterFacts cluster, IReadOnlyList<AgentId> agents) =>
        new MemberInspections(_session.Context, cluster) { FurtherAgents = agents, AnswerLimit = s_answerLimit }
            .Collect(DeviceCheckScope.None);

    // 'apply' makes a preview first. Facts that cannot be read must not keep it from the change.
    private PreviewFacts? OpenHosts()
    {
        try
        {
            var cluster = ClusterFacts.ReadLive(_session.Context, isBrief: true);

            // With lms, a node keeps the device's vote after it has lost the arbiter. Only that node knows it.
            var survey = LiveVotes.UsesLms(_session.Context) ? null : HealthMemory.Load(_session.Paths).Survey;
            var stored = new StoredEvidence(cluster, survey);
            return new PreviewFacts(cluster, stored, agents => Inspect(cluster, agents))
            {
                Readiness = Health.Readiness.ReadinessSurvey.Of(_session.Context, cluster),
            };
        }
        catch (CommandFailure failure)
        {
            _warnings.Doubt(failure.Reason);
            return null;
        }
    }
}
