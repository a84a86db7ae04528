using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>The execution state of a planned action.</summary>
internal enum StepState
{
    /// <summary>Its inputs are not confirmed, or it may not be fired yet.</summary>
    Waiting,

    /// <summary>It is under way.</summary>
    Fired,

    /// <summary>It is done.</summary>
    Confirmed,

    /// <summary>The action failed or could not be run.</summary>
    Failed,
}

/// <summary>One action of a plan in execution.</summary>
internal sealed class Step(GraphAction action, Synapse synapse, long transition, string coordinator)
{
    public GraphAction Action { get; } = action;

    /// <summary>The action's cluster-wide id. It is created on demand, because most actions are never fired.</summary>
    public string TransitionKey => field ??= new TransitionKey(Action.Id, transition, Action.TargetResult, coordinator).ToString();

    public StepState State { get; set; }

    /// <summary>Inputs not confirmed yet.</summary>
    public int Missing { get; set; }

    /// <summary>Numbers of the actions it waits for, done or not.</summary>
    public IReadOnlyList<int> Inputs { get; set; } = synapse.Inputs;

    /// <summary>
    /// Whether the action is a probe. This reads the key, because attributes are built only for fired actions.
    /// </summary>
    public bool IsProbe => Action.Task == "monitor" && Action.Key.EndsWith("_0", StringComparison.Ordinal);

    /// <summary>Whether the step is running or ready. It then depends on no step, so waiting for it cannot deadlock.</summary>
    public bool IsOpen => State == StepState.Fired || (State == StepState.Waiting && Missing == 0);

    /// <summary>Whether this plan will not fire the step, although it is open.</summary>
    public bool IsSkipped { get; set; }

    /// <summary>Why the step is not fired although it is ready; null if it does not wait.</summary>
    public Wait? Wait { get; set; }

    /// <summary>Whether the action fences a node. Unfencing and the pseudo fencing of a guest do not count.</summary>
    public bool TakesNodeDown =>
        Action is { Kind: GraphActionKind.CrmEvent, Task: "stonith" }
        && Action.Attribute("CRM_meta_stonith_action") != "on";

    /// <summary>The probe it was last held back for (<see cref="AwaitedProbes"/>).</summary>
    public Step? AwaitedProbe { get; set; }

    /// <summary>Whether this is a probe that its node's shutdown waits for (<see cref="ProbeDependencies"/>).</summary>
    public bool IsAwaitedByShutdown { get; set; }

    /// <summary>Steps that wait for this one.</summary>
    public List<Step> Dependents { get; } = [];

    /// <summary>
    /// Whether the step completes work that has begun, as a post-notification does. Such a step runs even if its inputs
    /// failed or the plan was aborted.
    /// </summary>
    public bool CompletesWork { get; } = synapse.Priority >= Score.InfinityValue;

    /// <summary>
    /// If the step continues a recovery that no later plan would know of, the configuration that it was planned under.
    /// An aborted plan still runs such a step while that configuration is in force.
    /// </summary>
    public CibDocument? RecoversUnder { get; set; }

    /// <summary>The resource's id in the history; null if the action has no resource.</summary>
    public string? Resource => Action.Resource?.Id ?? Action.Task switch
    {
        "clear_failcount" => Without("_clear_failcount_0"),
        "lrm_delete" or "delete" => Without("_lrm_delete_0"),
        _ => null,
    };

    private string Without(string suffix) =>
        Action.Key.EndsWith(suffix, StringComparison.Ordinal) ? Action.Key[..^suffix.Length] : Action.Key;
}

/// <summary>
/// Tracks which actions of a running plan are ready (spec/manager.md section 9.2). Steps are taken in the order of
/// their numbers.
/// </summary>
internal sealed class GraphRun
{
    private readonly SortedDictionary<int, Step> _steps;
    private readonly SortedSet<int> _ready = [];
    private readonly SortedDictionary<uint, Queue<Step>> _deferredProbes = [];
    private OrdinalMap<List<Step>>? _beginnings;
    private List<Step>? _fencings;
    private List<Step>? _unmanagedProbes;
    private int _fired;
    private int _openProbes;

    public GraphRun(TransitionGraph graph, long id, string coordinator, ReplicatedState state, bool runsRemotes)
    {
        Graph = graph;
        Id = id;
        _steps = GraphCorrections.Apply(graph, id, coordinator, state, runsRemotes);
        foreach (var synapse in graph.Synapses)
        {
            foreach (var action in synapse.Actions) Connect(_steps[action.Id]);
        }

        HasStuckSteps = _steps.Values.Any(step => step.Wait is not null);
        _openProbes = _steps.Values.Count(step => step.IsProbe);
        UnseenGuests = new UnseenGuests(_steps, state);
        UnaskedRemotes = new UnaskedRemotes(_steps, state);
    }

    public TransitionGraph Graph { get; }

    public long Id { get; }

    /// <summary>The position of the state that the plan was made from.</summary>
    public long Base { get; init; }

    /// <summary>Whether any action of the plan has failed.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Whether a step is skipped or lies on a cycle, so that this plan will end without it.</summary>
    public bool HasStuckSteps { get; private set; }

    /// <summary>Whether any action of the plan is running.</summary>
    public bool IsBusy => _fired > 0;

    public BlockedStarts BlockedStarts => field ??= new BlockedStarts(Graph.Changes, _steps.Values);

    public UnseenGuests UnseenGuests { get; }

    public UnaskedRemotes UnaskedRemotes { get; }

    /// <summary>Whether any probe has not finished yet.</summary>
    public bool HasOpenProbes => _openProbes > 0;

    public IEnumerable<Step> Steps => _steps.Values;

    /// <summary>Returns the steps that the plan's ordering allows to fire, sorted by number.</summary>
    public List<Step> TakeReady() => [.. _ready.Select(id => _steps[id])];

    /// <summary>Whether the plan's own order lets any action be fired, now or when its node has room.</summary>
    public bool HasReadySteps => _ready.Count > 0 || _deferredProbes.Values.Any(waiting => waiting.Count > 0);

    /// <summary>Sets a ready probe aside until its node has room, so that no round of firing has to look at it meanwhile.</summary>
    public void Defer(Step probe, uint node)
    {
        _ready.Remove(probe.Action.Id);
        if (!_deferredProbes.TryGetValue(node, out var waiting)) _deferredProbes[node] = waiting = new Queue<Step>();
        waiting.Enqueue(probe);
    }

    /// <summary>Skips a ready step. It counts as incomplete, and the next plan decides again.</summary>
    public void Skip(Step step)
    {
        step.IsSkipped = true;
        HasStuckSteps = true;
        _ready.Remove(step.Action.Id);
    }

    /// <summary>Makes as many deferred probes ready again as each node has room for. It returns whether there were any.</summary>
    public bool Resume(Func<uint, int> roomOf)
    {
        var before = _ready.Count;
        foreach (var (node, waiting) in _deferredProbes)
        {
            for (var room = roomOf(node); room > 0 && waiting.TryDequeue(out var probe); room--) _ready.Add(probe.Action.Id);
        }

        return _ready.Count > before;
    }

    /// <summary>The step with a number, if the graph has it.</summary>
    public Step? Find(int id) => _steps.GetValueOrDefault(id);

    /// <summary>The steps that start or promote a resource.</summary>
    public IEnumerable<Step> Beginnings(string resource)
    {
        if (_beginnings is null)
        {
            _beginnings = [];
            foreach (var step in _steps.Values)
            {
                if (step.Action.Task is not ("start" or "promote") || step.Resource is not { } id) continue;
                if (!_beginnings.TryGetValue(id, out var steps)) _beginnings[id] = steps = [];
                steps.Add(step);
            }
        }

        return _beginnings.GetValueOrDefault(resource) ?? [];
    }

    /// <summary>The given steps, and all unfinished steps that they wait for, directly or through further steps.</summary>
    public IEnumerable<Step> WithUnfinishedInputs(IEnumerable<Step> steps)
    {
        var pending = new Stack<Step>(steps);
        var seen = new HashSet<Step>(pending);
        while (pending.TryPop(out var step))
        {
            yield return step;
            foreach (var number in step.Inputs)
            {
                if (Find(number) is { State: StepState.Waiting or StepState.Fired } input && seen.Add(input)) pending.Push(input);
            }
        }
    }

    /// <summary>The probes of resources that the cluster leaves alone on their nodes.</summary>
    public List<Step> UnmanagedProbes(ReplicatedState state) => _unmanagedProbes ??=
        [.. _steps.Values.Where(step => step.IsProbe && state.Managed.IsLeftAlone(step.Resource ?? "", step.Action.NodeName ?? ""))];

    /// <summary>Whether a fencing that takes a node down is under way, or waits for no other step.</summary>
    public bool IsFencing(string node)
    {
        _fencings ??= [.. _steps.Values.Where(step => step.TakesNodeDown)];
        return _fencings.Exists(step => step.IsOpen && step.Action.NodeName == node);
    }

    public int Count(StepState state) => _steps.Values.Count(step => step.State == state);

    public void Move(Step step, StepState state)
    {
        if (step.State == state) return;
        if (step.State == StepState.Fired) _fired--;
        if (state == StepState.Fired) _fired++;
        step.State = state;
        _ready.Remove(step.Action.Id);
        if (state is not (StepState.Confirmed or StepState.Failed)) return;
        HasFailed |= state == StepState.Failed;
        if (step.IsProbe) _openProbes--;
        foreach (var dependent in step.Dependents)
        {
            if (state == StepState.Failed && !dependent.CompletesWork) continue;
            if (--dependent.Missing == 0 && dependent.State == StepState.Waiting) _ready.Add(dependent.Action.Id);
        }
    }

    private void Connect(Step step)
    {
        foreach (var input in step.Inputs)
        {
            // An input without a step can never be confirmed, so its dependents do not run in this transition.
            step.Missing++;
            if (_steps.TryGetValue(input, out var before)) before.Dependents.Add(step);
        }

        if (step.Missing == 0) _ready.Add(step.Action.Id);
    }
}
