using Mainstay.Api;
using Mainstay.Operations.Health.Rules;
using Mainstay.Scheduler;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>What the other parts of a health check have found out.</summary>
/// <param name="Survey">The last survey, unless it is too old. It may be of another situation.</param>
/// <param name="Fencing">How each node would be fenced.</param>
/// <param name="Readiness">Whether the nodes could run the services.</param>
/// <param name="Databases">The replicated databases.</param>
/// <param name="Blockers">What keeps the whole cluster from recovering.</param>
internal sealed record VerdictInputs(
    HealthSurvey? Survey,
    IReadOnlyList<NodeFencingView> Fencing,
    ReadinessRules Readiness,
    IReadOnlyList<DatabaseView> Databases,
    ClusterBlockers Blockers)
{
    /// <summary>Whether the services would find their files and data; null if the asking node cannot know.</summary>
    public FileRules? Files { get; init; }

    /// <summary>The replicated volumes.</summary>
    public IReadOnlyList<VolumeView> Volumes { get; init; } = [];
}

/// <summary>Answers for each service, and for all together, whether it runs and whether it would survive.</summary>
internal sealed class ServiceVerdicts
{
    private readonly ClusterFacts _cluster;
    private readonly RunFacts _runFacts;
    private readonly SurvivalFacts _survivalFacts;

    public ServiceVerdicts(ClusterFacts cluster, VerdictInputs inputs)
    {
        _cluster = cluster;
        var storage = new StorageNeeds(cluster, inputs.Volumes);
        _runFacts = new RunFacts(cluster, inputs.Survey, inputs.Databases, storage);
        _survivalFacts = new SurvivalFacts(cluster, inputs, _runFacts, storage);
        var services = JudgedService.AllOf(cluster);
        var verdicts = services.ConvertAll(Judge);
        var down = services.Where((service, index) => IsDown(service, verdicts[index])).ToList();
        var blockers = new ServiceBlockers(cluster, inputs, services, down);
        Services = [.. verdicts.Zip(services, (verdict, service) => verdict with { Blockers = blockers.Of(service) })];

        var wanted = Services.FindAll(verdict => !verdict.IsSwitchedOff);
        var wantedServices = services.Where((_, index) => !verdicts[index].IsSwitchedOff).ToList();
        Runs = ConcludeRuns(wanted);
        Survives = ConcludeSurvives(wanted, _survivalFacts.OfOtherNodes(wantedServices));
    }

    public List<ServiceVerdict> Services { get; }

    public Conclusion Runs { get; }

    public Conclusion Survives { get; }

    private static Conclusion NothingToRun { get; } =
        new(VerdictAnswer.Unknown, Message.Of("verdict-no-services", "The cluster has no service that should run."));

    private ILookup<string, string> Addresses => field ??= EffectiveResource.Primitives(_cluster.Cib.Section("resources"))
        .Where(definition => definition.Type is "Address" or "IPaddr2" or "IPaddr" && definition.Parameter("ip") is not null)
        .ToLookup(definition => definition.Id, definition => definition.Parameter("ip")!, StringComparer.Ordinal);

    /// <summary>The answers of a node that cannot see the cluster.</summary>
    public static Conclusion Unseen(Message reason) => Conclusions.Of(
        [new VerdictFact(FactKind.View, FactState.Missing, FactSource.Manager, reason)], () => reason);

    private static VerdictFact Repeat(FactKind kind, ServiceVerdict service, Conclusion conclusion)
    {
        var usualSource = kind == FactKind.Runs ? FactSource.Agent : FactSource.Simulation;
        var source = Conclusions.DecidingFact(conclusion.Facts)?.Source ?? usualSource;
        return new VerdictFact(kind, Conclusions.StateOf(conclusion.Answer), source, conclusion.Reason) { Resource = service.Name };
    }

    private static Conclusion ConcludeRuns(List<ServiceVerdict> services)
    {
        if (services.Count == 0) return NothingToRun;
        var facts = services.ConvertAll(service => Repeat(FactKind.Runs, service, service.Runs));
        var all = Conclusions.Of(facts, () => Message.Of("verdict-all-run", "All services run."));
        var names = services.Where(service => service.Runs.Answer == all.Answer).Select(service => service.Name).ToList();
        return all.Answer switch
        {
            VerdictAnswer.No => all with { Reason = Message.Of("verdict-down", $"Down: {HealthRules.Few(names):resources}.") },
            VerdictAnswer.Unknown => WithOthers(all, names),
            _ => all,
        };
    }

    private static Conclusion ConcludeSurvives(List<ServiceVerdict> services, IEnumerable<VerdictFact> ofOtherNodes)
    {
        if (services.Count == 0) return NothingToRun;
        List<VerdictFact> facts = [.. services.Select(service => Repeat(FactKind.Recovery, service, service.Survives)), .. ofOtherNodes];
        var all = Conclusions.Of(facts, () => Message.Of("verdict-all-survive", "All services would survive the loss of any one node."));
        var names = facts.Where(fact => fact.State == Conclusions.StateOf(all.Answer))
            .Select(fact => fact.Resource!)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        return all.Answer == VerdictAnswer.Yes ? all : WithOthers(all, names);
    }

    /// <summary>The reason of the first service stands for all that have the same answer.</summary>
    private static Conclusion WithOthers(Conclusion conclusion, List<string> names)
    {
        if (names.Count < 2) return conclusion;
        var reason = Message.Of(
            "verdict-with-others", $"{conclusion.Reason:reason} This answer holds for {HealthRules.Few(names):resources}.");
        return conclusion with { Reason = reason };
    }

    private ServiceVerdict Judge(JudgedService service)
    {
        var name = service.Name;
        var resources = service.Tops.Select(top => top.Id).ToList();
        var addresses = service.Tops.SelectMany(ResourceStatus.Primitives).Select(ResourceFamily.ConfiguredId)
            .SelectMany(id => Addresses[id])
            .Distinct(StringComparer.Ordinal)
            .ToList();
        var nodes = ServingNodes(service);
        var facts = service.Parts.Count > 0 ? _runFacts.Of(service) : [];
        if (WhySwitchedOff(service, facts) is { } reason)
        {
            // A disabled service can still be active, as during a maintenance.
            var state = nodes.Count > 0 ? FactState.Missing : FactState.Fails;
            var off = Conclusions.Of([new VerdictFact(FactKind.Active, state, FactSource.Configuration, reason)], () => reason);
            return new ServiceVerdict(name, resources, off, off) { IsSwitchedOff = true, Nodes = nodes, Addresses = addresses };
        }

        if (Conclusions.AnswerOf(facts) == VerdictAnswer.Yes) nodes = Proven(service, nodes);
        var runs = Conclusions.Of(facts, () => Message.Of("verdict-runs", $"{name:resource} runs on {HealthRules.Few(nodes):nodes}."));
        var survives = Conclusions.Of(
            _survivalFacts.Of(service, runs),
            () => Message.Of("verdict-survives", $"{name:resource} would survive the loss of {Message.Join(ListStyle.Or, nodes):nodes}."));
        return new ServiceVerdict(name, resources, runs, survives) { Nodes = nodes, Addresses = addresses };
    }

    private Message? WhySwitchedOff(JudgedService service, List<VerdictFact> facts)
    {
        if (service.Parts.Count == 0) return Message.Of("database-disabled", $"{service.Name:resource} is disabled.");
        var isUnpromoted = service.Parts.TrueForAll(part => part.Instances.Any(instance => instance.ActiveNodes.Count > 0));
        var waitsForTicket = Conclusions.AnswerOf(facts) == VerdictAnswer.No && _cluster.Tickets.Delay(service.Main, isUnpromoted);
        return waitsForTicket ? TicketWaits.Describe(service.Name) : null;
    }

    private static List<string> ServingNodes(JudgedService service)
    {
        var hasPrimary = service.Parts.Exists(part => part.NeedsPromotion);
        var instances = ResourceStatus.Primitives(service.Main)
            .Where(instance => !instance.IsImplicit || service.Instances.Contains(instance))
            .Where(instance => !hasPrimary || instance.CurrentRole == Role.Promoted);
        var names = instances.SelectMany(JudgedService.HostsOf).Select(node => node.Name);
        return [.. names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    /// <summary>One working instance makes a yes, which says nothing of the others.</summary>
    private List<string> Proven(JudgedService service, List<string> nodes)
    {
        if (nodes.Count < 2) return nodes;
        var doubtful = service.Parts.SelectMany(_runFacts.DoubtfulNodes).Select(node => node.Name);
        return nodes.Except(doubtful, StringComparer.Ordinal).ToList() is [_, ..] proven ? proven : nodes;
    }

    /// <summary>Whether a service needs a recovery. One that is merely not watched does not.</summary>
    private bool IsDown(JudgedService service, ServiceVerdict verdict)
    {
        if (verdict.IsSwitchedOff || _runFacts.View.State != FactState.Holds) return false;
        if (verdict.Runs.Answer != VerdictAnswer.Unknown) return verdict.Runs.Answer == VerdictAnswer.No;
        if (service.Parts.Exists(part => _runFacts.AwaitedCopyOf(part) is not null)) return true;
        return verdict.Runs.Facts.Any(fact => fact is { Kind: FactKind.Active, State: FactState.Missing } && NeedsRecovery(service, fact));
    }

    // A node that has left in order during a maintenance has left its services running.
    private bool NeedsRecovery(JudgedService service, VerdictFact fact) => _cluster.State.FindNode(fact.Node) switch
    {
        null => !_cluster.State.HasQuorum,
        { Online: true } => service.Instances.Exists(instance => instance.IsFailed),
        var node => node.Unclean || node.ExpectedUp,
    };
}
