using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>Where an action of a plan stands.</summary>
internal enum StepState
{
    /// <summary>Its inputs are not confirmed, or it may not be fired yet.</summary>
    Waiting,

    /// <summary>It is under way.</summary>
    Fired,

    /// <summary>It is done.</summary>
    Confirmed,

    /// <summary>It was done in vain, or could not be done.</summary>
    Failed,
}

/// <summary>One action of a plan in execution.</summary>
internal sealed class Step(GraphAction action, Synapse synapse, long transition, string coordinator)
{
    public GraphAction Action { get; } = action;

    /// <summary>The action's identity in the cluster; made when it is fired, which most are not.</summary>
    public string TransitionKey => field ??= new TransitionKey(Action.Id, transition, Action.TargetResult, coordinator).ToString();

    public StepState State { get; set; }

    /// <summary>Inputs not confirmed yet.</summary>
    public int Missing { get; set; }

    /// <summary>Numbers of the actions it waits for, done or not.</summary>
    public IReadOnlyList<int> Inputs { get; set; } = synapse.Inputs;

    /// <summary>It finds out whether something runs. Told by its key: attributes are made only for what is fired.</summary>
    public bool IsProbe => Action.Task == "monitor" && Action.Key.EndsWith("_0", StringComparison.Ordinal);

    /// <summary>The probe it was last held back for (<see cref="AwaitedProbes"/>).</summary>
    public Step? AwaitedProbe { get; set; }

    /// <summary>It is a probe on a node that waits for the answer to shut down (<see cref="ProbeDependencies"/>).</summary>
    public bool IsAwaitedByShutdown { get; set; }

    /// <summary>Steps that wait for this one.</summary>
    public List<Step> Dependents { get; } = [];

    /// <summary>
    /// Completes what has begun (notifications after an action): it is done also where its inputs failed, and where the plan was given up.
    /// </summary>
    public bool CompletesWork { get; } = synapse.Priority >= Score.InfinityValue;

    /// <summary>The resource concerned by its id in the history; null where there is none.</summary>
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
/// A plan in execution: which of its actions are ready (spec/manager.md section 9.2). Steps are taken in the order of their numbers.
/// </summary>
internal sealed class GraphRun
{
    private readonly SortedDictionary<int, Step> _steps = [];
    private readonly SortedSet<int> _ready = [];
    private readonly SortedDictionary<uint, Queue<Step>> _deferredProbes = [];
    private OrdinalMap<List<Step>>? _beginnings;
    private List<Step>? _fencings;
    private int _fired;
    private int _openProbes;

    public GraphRun(TransitionGraph graph, long id, string coordinator, ReplicatedState state, bool runsRemotes)
    {
        Graph = graph;
        Id = id;
        foreach (var synapse in graph.Synapses)
        {
            foreach (var action in synapse.Actions) _steps[action.Id] = new Step(action, synapse, id, coordinator);
        }

        if (runsRemotes) ConnectionOrders.Loosen(_steps);
        if (runsRemotes) ProbeCircles.Break(_steps);
        ProbeDependencies.Add(_steps);
        if (runsRemotes) GuestFencings.AwaitProof(_steps, state);
        foreach (var synapse in graph.Synapses)
        {
            foreach (var action in synapse.Actions) Connect(_steps[action.Id]);
        }

        _openProbes = _steps.Values.Count(step => step.IsProbe);
    }

    public TransitionGraph Graph { get; }

    public long Id { get; }

    /// <summary>The position of the state that the plan was made from.</summary>
    public long Base { get; init; }

    /// <summary>An action of it has failed.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Actions of it are under way.</summary>
    public bool IsBusy => _fired > 0;

    /// <summary>Something is still being looked for.</summary>
    public bool HasOpenProbes => _openProbes > 0;

    public IEnumerable<Step> Steps => _steps.Values;

    /// <summary>What may be fired as far as the plan's own order says, ascending by number.</summary>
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

    /// <summary>Leaves a ready step undone. It counts as incomplete, and the next plan decides anew.</summary>
    public void Skip(Step step) => _ready.Remove(step.Action.Id);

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

    /// <summary>Whether a fencing that takes a node down is under way, or waits for no other step.</summary>
    public bool IsFencing(string node)
    {
        _fencings ??= [.. _steps.Values.Where(step => step.Action is { Kind: GraphActionKind.CrmEvent, Task: "stonith" })];
        return _fencings.Exists(step =>
            step is { State: StepState.Fired } or { State: StepState.Waiting, Missing: 0 }
            && step.Action.NodeName == node
            && step.Action.Attribute("CRM_meta_stonith_action") != "on");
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
            // An input that is no step is unattainable: what waits for it does not run in this transition.
            step.Missing++;
            if (_steps.TryGetValue(input, out var before)) before.Dependents.Add(step);
        }

        if (step.Missing == 0) _ready.Add(step.Action.Id);
    }
}
