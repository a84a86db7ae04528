using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>Whether the remaining nodes keep quorum when nodes are lost.</summary>
public enum QuorumAssumption
{
    /// <summary>
    /// The votes of the running cluster decide. If they are unknown, quorum needs a majority of the configured cluster
    /// nodes, or one node out of two (<c>two_node</c>).
    /// </summary>
    Majority,

    /// <summary>The rest always has quorum (last_man_standing, a quorum device).</summary>
    Kept,

    /// <summary>The rest never has quorum.</summary>
    Lost,
}

/// <summary>
/// Simulates the loss of nodes. It lets the cluster settle, removes the nodes, executes all planned actions and
/// compares the result with the earlier state. It is pure and reentrant, so several threads may evaluate scenarios at
/// once.
/// </summary>
public sealed class ResilienceCheck
{
    private readonly ForecastOptions _options;
    private readonly QuorumAssumption _quorum;
    private readonly CibDocument _present;
    private readonly ClusterForecast _before;
    private readonly ServiceCensus _census;
    private readonly ServiceCensus? _presentCensus;

    /// <summary>Where the services run now, which can differ from where they would come to rest.</summary>
    private readonly ServiceCensus _placedCensus;
    private readonly LiveFacts _live;
    private readonly FenceCoverage _coverage;

    /// <summary>Brings the cluster to rest, as the starting point of all scenarios.</summary>
    /// <param name="cib">The CIB in the form of the newest schema; not changed.</param>
    /// <param name="options">Time and other circumstances.</param>
    /// <param name="quorum">What is assumed of quorum.</param>
    /// <param name="live">Facts about the running cluster that are not in its CIB, or null for a CIB file.</param>
    public ResilienceCheck(CibDocument cib, PlannerOptions options, QuorumAssumption quorum, LiveFacts? live = null)
    {
        _live = live ?? new LiveFacts();
        var means = new FencingMeans(cib, options.Now);
        _coverage = new FenceCoverage(cib, means, options.Now, live);
        _options = new ForecastOptions(options, live) { KeepsTransitions = false, AssumesPromotion = false };
        _quorum = quorum;
        _present = cib;
        _before = ClusterForecast.Of(cib, _options);
        _census = ServiceCensus.Of(_before.State);
        _placedCensus = cib == _before.Cib ? _census : ServiceCensus.Of(Planner.ReadState(cib, options));

        // A running cluster can be idle although a new plan would move resources. A node loss then affects the current
        // placement.
        if (live is not null && cib != _before.Cib && CapacityRisk.Applies(_before.State))
        {
            _presentCensus = ServiceCensus.Of(Planner.Plan(cib, options).State);
        }

        var online = _before.State.NodeList.FindAll(n => n is { IsOnlineAndClean: true, Pending: false });
        Nodes = [.. online.Where(n => n.Kind == NodeKind.Cluster || LostNodes.CarrierOf(_before.State, n) is not null).Select(n => n.Name)];
        OverflowsBefore = Overflows(_before.State);
        FencingGapsBefore = _coverage.Gaps(_before.State, []);
        var unasked = means.Devices.Where(device => means.IsEnabled && !_live.Targets.ContainsKey(device.Id));
        AssumedDevices = [.. unasked.Where(device => Nodes.Any(node => device.Covers(node) is null)).Select(d => d.Id)];
        OtherNodes = [.. online.Select(n => n.Name).Except(Nodes, StringComparer.Ordinal)];
    }

    /// <summary>The cluster, remote and guest nodes whose loss can be simulated, in natural order.</summary>
    public IReadOnlyList<string> Nodes { get; }

    /// <summary>The bundle nodes. Losing one means losing a container, which is not simulated.</summary>
    public IReadOnlyList<string> OtherNodes { get; }

    /// <summary>Whether lost nodes are fenced before what ran there is started elsewhere (<c>fencing-enabled</c>).</summary>
    public bool IsFencingEnabled => _before.State.Options.FencingEnabled;

    /// <summary>Actions that are planned again and again although nothing is lost.</summary>
    public IReadOnlyList<string> Unsettled => _before.Remaining;

    /// <summary>Services that do not run although nothing is lost: they are left out of the scenarios.</summary>
    public IReadOnlyList<string> StoppedBefore => _census.Stopped;

    /// <summary>Nodes that exceed their capacity even before a loss.</summary>
    public IReadOnlyList<NodeOverflow> OverflowsBefore { get; }

    /// <summary>Fencing that would not work although nothing is lost.</summary>
    public IReadOnlyList<FencingGap> FencingGapsBefore { get; }

    /// <summary>
    /// Fence devices that have no host list and were not queried. They are assumed to cover every node.
    /// </summary>
    public IReadOnlyList<string> AssumedDevices { get; }

    /// <summary>The work that it took to bring the cluster to rest, as <see cref="WorkCounter"/> counts it.</summary>
    internal long Steps => _before.Steps;

    /// <summary>Simulates one scenario.</summary>
    /// <param name="lost">Names out of <see cref="Nodes"/>.</param>
    /// <param name="knownDown">
    /// The lost nodes that need no fencing, because they shut down cleanly or an administrator confirms that they are
    /// down.
    /// </param>
    /// <returns>What would become of the services.</returns>
    public ScenarioOutcome Evaluate(IReadOnlyList<string> lost, IReadOnlyList<string>? knownDown = null)
    {
        var state = _before.State;
        var nodes = state.NodeList.FindAll(n => lost.Contains(n.Name, StringComparer.OrdinalIgnoreCase));
        var doubts = new List<Message>(_before.Doubts);
        bool hasQuorum = HasQuorum(state, nodes, doubts);
        var toFence = nodes
            .Where(n => IsFencingEnabled && !n.IsGuest && n.Online)
            .Where(n => knownDown?.Contains(n.Name, StringComparer.Ordinal) != true)
            .ToList();
        var unfenced = new List<string>();
        foreach (var node in toFence)
        {
            var path = _coverage.PathTo(state, node, nodes);
            doubts.AddRange(path.Doubts);
            if (!path.CanBeFenced) unfenced.Add(node.Name);
        }

        var after = Recover(nodes, hasQuorum, _options with { KnownDown = knownDown ?? [] });
        doubts.AddRange(after.Doubts);
        unfenced.AddRange(after.Unfenced);
        var further = state.NodeList.FindAll(node => node is { Kind: NodeKind.Cluster, Online: true }
            && !nodes.Contains(node) && after.Fenced.Contains(node.Name, StringComparer.Ordinal));
        doubts.AddRange(further.Select(FencedToo));
        if (further.Count > 0) hasQuorum = HasQuorum(state, [.. nodes, .. further], doubts);
        var gaps = _coverage.Gaps(after.State, [.. nodes.Select(n => n.Name)])
            .FindAll(g => !FencingGapsBefore.Any(b => b.Device == g.Device && b.Node == g.Node));
        bool isAnyLeft = after.State.NodeList.Exists(node => node is { Kind: NodeKind.Cluster, Online: true });
        bool isHalted = !hasQuorum && (state.Options.QuorumPolicy != QuorumPolicy.Ignore || !isAnyLeft);
        if (!isHalted) gaps.AddRange(LeftUnclean(after.State, toFence.Where(n => !unfenced.Contains(n.Name))));
        var left = ServiceCensus.Of(
            after.State,
            isDown: (id, node) => HasFailedToStart(id, node) || (!hasQuorum && _coverage.ResetsItself(node.Name)));
        var services = new List<LostService>();
        var successors = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        int recovered = 0;
        var carriers = nodes.Select(n => LostNodes.CarrierOf(state, n)?.Id).OfType<string>().ToList();
        foreach (var (id, had) in _census.Services)
        {
            // A lost node's connection or hosting resource is part of the loss, so it is not a lost service.
            if (carriers.Contains(id, StringComparer.Ordinal)) continue;
            var has = left.CountOf(id);
            var placed = _placedCensus.CountOf(id);
            if (placed.Nodes.Exists(host => nodes.Exists(gone => gone.Name == host.Name))) successors[id] = has.NodesBeyond(placed);
            if (Compare(after.State, id, had, has, nodes) is { } loss) services.Add(loss);
            else if (had.Nodes.Exists(nodes.Contains) && has.Active >= had.Active) recovered++;
        }

        return new ScenarioOutcome
        {
            Lost = [.. nodes.Select(n => n.Name)],
            HasQuorum = hasQuorum,
            IsHalted = isHalted,
            Services = services,
            Overflows = Overflows(after.State).FindAll(o => !OverflowsBefore.Any(b => b.Node == o.Node && b.Attribute == o.Attribute
                && b.Used >= o.Used)),
            FencingGaps = [.. unfenced.Select(name => new FencingGap(null, name, FenceCoverage.Uncovered)).Union(gaps)],
            Doubts = [.. doubts.DistinctBy(doubt => doubt.Text, StringComparer.Ordinal)],
            Recovered = recovered,
            Successors = successors,
            Steps = after.Steps,
            Unsettled = [.. after.RemainingWithout(nodes).Except(_before.Remaining, StringComparer.Ordinal)],
        };
    }

    private ClusterForecast Recover(List<ClusterNode> lost, bool hasQuorum, ForecastOptions options)
    {
        long now = options.Planning.Now;
        var after = ClusterForecast.Of(LostNodes.Mark(_before.Cib, _before.State, lost, hasQuorum, now), options);
        if (_presentCensus is null) return after;

        var start = LostNodes.Mark(_present, _before.State, lost, hasQuorum, now);
        after.AddCapacityDoubts(start, options);
        after.AddDoubts(LosingInstances(_presentCensus, start, lost, options).Select(CapacityRisk.DoubtAbout));
        return after;
    }

    // Returns the services that lose instances compared with the current state. A new plan may have room for fewer
    // instances than run now, so a comparison with that plan would miss the loss.
    private IEnumerable<string> LosingInstances(
        ServiceCensus present, CibDocument start, List<ClusterNode> lost, ForecastOptions options)
    {
        var left = ServiceCensus.Of(new Forecaster(start, options).Run().State);
        foreach (var (id, had) in present.Services)
        {
            int surviving = had.Nodes.Count(node => !lost.Exists(gone => gone.Name == node.Name));
            bool runsMoreThanAtRest = had.Active > _census.CountOf(id).Active;
            if (runsMoreThanAtRest && left.CountOf(id).Active < Math.Max(1, surviving)) yield return id;
        }
    }

    private static Message FencedToo(ClusterNode node) =>
        Message.Of("loss-further-fencing", $"{node:node} would be fenced too during the recovery");

    // Whether a service has failed to start on a node. With on-fail=block or ignore, the scheduler still considers it
    // active there.
    private bool HasFailedToStart(string service, ClusterNode node) =>
        _live.DefectOf(ResourceStatus.BaseId(service), node.Name) is not null
        && !_census.CountOf(service).Nodes.Exists(earlier => earlier.Name == node.Name);

    /// <summary>The scheduler asks for no fencing while it manages no resource, although a device would work.</summary>
    private static IEnumerable<FencingGap> LeftUnclean(ClusterState after, IEnumerable<ClusterNode> lost)
    {
        if (after.AllResources.Count == 0) return [];
        var reason = Message.Of(
            "loss-fencing-not-planned", "the cluster fences no node while it manages no resource, as in maintenance");
        return lost.Where(node => after.FindNode(node.Name) is { Kind: NodeKind.Cluster, Unclean: true })
            .Select(node => new FencingGap(null, node.Name, reason));
    }

    private bool HasQuorum(ClusterState state, List<ClusterNode> lost, List<Message> doubts)
    {
        if (_quorum != QuorumAssumption.Majority) return _quorum == QuorumAssumption.Kept;
        if (!state.HasQuorum) return false;
        if (_live.Votes is { } votes)
        {
            List<string> names = [.. lost.Select(n => n.Name), .. _before.Fenced];
            bool hasQuorum = votes.HasQuorumWithout(names);
            bool restsOnDevice = hasQuorum && !votes.HasQuorumWithout(names, withDevice: false);
            if (restsOnDevice && votes.DeviceDoubt is { } doubt) doubts.Add(doubt);
            return hasQuorum;
        }

        if (_live.VotesProblem is { } problem) doubts.Add(problem);
        var all = state.NodeList.FindAll(n => n.Kind == NodeKind.Cluster);
        int left = all.Count(n => n is { IsOnlineAndClean: true, Pending: false } && !lost.Contains(n));
        return left * 2 > all.Count || (all.Count == 2 && left == 1);
    }

    private LostService? Compare(ClusterState after, string id, ServiceCount had, ServiceCount has, List<ClusterNode> lost)
    {
        ServiceLoss loss;
        if (has.Active == 0) loss = ServiceLoss.Stopped;
        else if (had.Promoted > 0 && has.Promoted == 0) loss = ServiceLoss.NotPromoted;
        else if (has.Active < had.Active && had.Active - has.Active > had.Nodes.Count(lost.Contains)) loss = ServiceLoss.Degraded;
        else return null;
        var (cause, reason) = LossReason.Of(after, has.Instances, loss, lost, _live);
        return new LostService(id, loss, had.Active, has.Active, cause, reason);
    }

    private static List<NodeOverflow> Overflows(ClusterState state)
    {
        var found = new List<NodeOverflow>();
        foreach (var node in state.NodeList)
        {
            if (!node.IsAvailable) continue;
            foreach (var (name, free) in node.Utilization)
            {
                if (free >= 0) continue;
                int used = state.AllResources.Where(r => r.IsPrimitive && r.AssignedNode == node)
                    .Sum(r => r.Settings.Utilization.GetValueOrDefault(name));
                found.Add(new NodeOverflow(node.Name, name, free + used, used));
            }
        }

        return found;
    }
}
