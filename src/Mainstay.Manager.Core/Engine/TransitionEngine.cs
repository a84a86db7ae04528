using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// Executes plans on the coordinator (spec/manager.md section 9). A change causes a new plan at once. A running action
/// is neither repeated nor undone. Its resource family is held until it ends, and is then planned again. All other
/// families follow the new plan without waiting. The engine is not replicated. A new coordinator plans from the
/// replicated state, which lists every running action.
/// </summary>
internal sealed partial class TransitionEngine
{
    private readonly List<GivenUpRun> _givenUp = [];
    private readonly OrdinalMap<(GraphRun Run, Step Step)> _byTransitionKey = [];
    private readonly OrdinalMap<Step> _byFencing = [];
    private readonly SortedSet<string> _held = new(StringComparer.Ordinal);
    private readonly DeliveredNotifications _notified = new();
    private readonly ChangeWaits _changes = new();

    /// <summary>Why each family was busy at the last look.</summary>
    private Dictionary<string, Wait> _busy = [with(StringComparer.Ordinal)];
    private AwaitedAttributes _attributes = new();
    private ResourceFamilies _families = new();
    private CibDocument? _familiesOf;
    private GraphRun? _run;
    private bool _mustPlan;
    private bool _isVerified;
    private long _plannedAt;
    private int _size;

    /// <summary>Number of the transition in execution.</summary>
    public long Id { get; private set; } = -1;

    /// <summary>The position of the state that the plan was made from; -1 without a plan.</summary>
    public long Base { get; private set; } = -1;

    /// <summary>
    /// The live nodes whose managers get time to return. Resources that may run on them are left alone.
    /// </summary>
    public SortedSet<uint> Returning { get; set; } = [];

    /// <summary>Every member keeps this record up to date, because it may become the coordinator.</summary>
    public ConnectingMembers Connecting { get; } = new();

    /// <summary>The copies that have kept the last plan from a start or a promotion.</summary>
    public RivalCopies Rivals { get; } = new();

    /// <summary>The restarts that the next plan is to finish.</summary>
    public BegunRestarts Restarts { get; } = new();

    /// <summary>When a plan is due although nothing happens (monotonic milliseconds).</summary>
    public long NextPlanMs { get; private set; } = long.MaxValue;

    /// <summary>When the scheduler asked to be run again (seconds since 1970).</summary>
    public long? RecheckBy { get; private set; }

    /// <summary>Nothing is being carried out.</summary>
    public bool IsAtRest => _run is null && _givenUp.Count == 0 && _held.Count == 0;

    /// <summary>The steps of the current plan that wait for each other.</summary>
    public IEnumerable<Step> StepsInCycles => _run?.Steps.Where(step => step.Wait?.Kind == WaitKind.Cycle) ?? [];

    /// <summary>Discards all plans of this coordinator and requests a new plan.</summary>
    public void Reset()
    {
        _run = null;
        _givenUp.Clear();
        _byTransitionKey.Clear();
        _byFencing.Clear();
        _held.Clear();
        _busy.Clear();
        _leftOver.Clear();
        _notified.Clear();
        Restarts.Clear();
        _familiesOf = null;
        Base = -1;
        _mustPlan = true;
        _isVerified = false;
    }

    /// <summary>
    /// Clears an expired plan deadline. If planning is still blocked, the event that unblocks it triggers the plan.
    /// </summary>
    public void PassTime(long nowMs)
    {
        if (NextPlanMs <= nowMs) NextPlanMs = long.MaxValue;
    }

    /// <summary>Requests a new plan for a reason that the replicated state does not show.</summary>
    public void RequestPlan() => _mustPlan = true;

    public bool NeedsPlan(ReplicatedState state, long nowMs)
    {
        NextPlanMs = long.MaxValue;
        if (_mustPlan || Base < state.Data.LastTrigger || Rivals.NeedPlan(state)) return true;
        if (!HasIdleHeldFamily(state)) return false;

        // Families are released one by one. Planning takes longer in a larger cluster, so it waits to batch more of
        // them.
        var due = _plannedAt + (_size * state.Data.MemberOrder.Count / 100);
        if (due <= nowMs) return true;
        NextPlanMs = due;
        return false;
    }

    /// <summary>Replaces the running plan with a new plan.</summary>
    /// <param name="state">The state that the plan was made from.</param>
    /// <param name="graph">The plan.</param>
    /// <param name="coordinator">The incarnation of this manager.</param>
    /// <param name="nowMs">The monotonic time.</param>
    /// <param name="runsRemotes">Whether all members know remote nodes.</param>
    public void Begin(
        ReplicatedState state, TransitionGraph graph, string coordinator, long nowMs, bool runsRemotes = false)
    {
        _plannedAt = nowMs;
        _leftOver.Clear();
        Rivals.BeginPlan(state);
        var isFollowUp = Base >= state.Data.LastTrigger && _mustPlan;

        // The new plan adopts a running fencing if it still needs it.
        foreach (var step in _byFencing.Values) _run?.Move(step, StepState.Waiting);
        _byFencing.Clear();
        _busy = BusyFamilies(state);
        GiveUp();
        Restarts.Note(graph, IsHeld, state.Managed);
        _mustPlan = false;
        _isVerified = isFollowUp && _isVerified;

        // The last plan's announcement may not be delivered yet. The maximum keeps action keys unique in that case too.
        Id = Math.Max(Id, state.Data.Transition.Id) + 1;
        Base = state.Data.Position;
        RecheckBy = new[] { graph.RecheckBy, graph.ReconnectBy }.Min();
        _run = graph.IsEmpty ? null : new GraphRun(graph, Id, coordinator, state, runsRemotes) { Base = Base };
        foreach (var step in _run?.Steps ?? []) AdoptFencing(step, state);
        _notified.KeepFor(_run, IsHeld);
    }

    /// <summary>
    /// Fires the steps that complete work already begun. This covers aborted plans while their families are held, and
    /// the current plan if it is about to be replaced. Returns the commands to multicast, in order.
    /// </summary>
    public List<Command> FireGivenUp(ReplicatedState state, FiringPolicy policy, bool isPlanDue, long wallMs)
    {
        var firing = new Firing(state, policy, wallMs);
        foreach (var (run, families) in _givenUp) Complete(run, resource => families.Contains(_families.Find(resource)), firing);

        // The end of an action may itself trigger the next plan, which would lack that action's post-notifications.
        if (isPlanDue && _run is { } present) Complete(present, resource => !IsHeld(resource), firing);
        _givenUp.RemoveAll(givenUp => !givenUp.Run.IsBusy);
        return firing.Finish();
    }

    /// <summary>Fires what is ready. Returns the commands to multicast, in order.</summary>
    public List<Command> Fire(ReplicatedState state, FiringPolicy policy, long wallMs)
    {
        var firing = new Firing(state, policy, wallMs);
        if (_run is not { } run) return [];
        FireReady(run, IsFree, firing);

        // Resumed probes may meet another limit. The rest then stays deferred, because nothing more can be fired now.
        var isProgress = true;
        while (isProgress && run.Resume(node => policy.RoomForProbes(state, node))) isProgress = FireReady(run, IsFree, firing);
        return firing.Finish();

        bool IsFree(Step step)
        {
            step.Wait = FindHold(run, step, state);
            return step.Wait is null;
        }
    }

    /// <summary>An action in flight has ended.</summary>
    public void OnActionEnded(string transitionKey, bool isSuccess)
    {
        if (!_byTransitionKey.Remove(transitionKey, out var place)) return;
        place.Run.Move(place.Step, isSuccess ? StepState.Confirmed : StepState.Failed);
        if (isSuccess && DeliveredNotifications.IsAnnouncement(place.Step)) _notified.Add(place.Step);
    }

    /// <summary>A fencing operation has ended.</summary>
    public void OnFenceEnded(string target, string action, bool isSuccess)
    {
        if (!_byFencing.Remove(FencingBackOff.Key(target, action), out var step)) return;
        _run?.Move(step, isSuccess ? StepState.Confirmed : StepState.Failed);
    }

    /// <summary>Returns the outcome once, when the plan is carried out as far as it can be; otherwise null.</summary>
    public Message? TryComplete(ReplicatedState state)
    {
        if (_run is not { IsBusy: false } run || _givenUp.Count > 0 || _held.Count > 0 || run.HasReadySteps)
        {
            return null;
        }

        var incomplete = run.Count(StepState.Waiting);
        var outcome = TransitionText.Outcome(
            Id, run.Count(StepState.Confirmed), run.Count(StepState.Failed), incomplete);
        if (run.HasStuckSteps) _leftOver.AddRange(ListWaits());
        _run = null;
        _notified.Clear();

        // Plan once more to verify that the desired state was reached. This is not repeated without a new event, so
        // that a plan that cannot be fulfilled does not keep the cluster busy.
        if (!run.HasFailed && !_isVerified && (incomplete > 0 || !ReplacesFailedPromotion(run, state)))
        {
            _isVerified = true;
            _mustPlan = true;
        }

        return outcome;
    }

    /// <summary>Saves or restores an engine that is at rest.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(ref _mustPlan);
        checkpoint.Keep(ref _isVerified);
        checkpoint.Keep(ref _plannedAt);
        Id = checkpoint.Pass(Id);
        Base = checkpoint.Pass(Base);
        NextPlanMs = checkpoint.Pass(NextPlanMs);
        RecheckBy = checkpoint.Pass(RecheckBy);
        checkpoint.Keep(_leftOver);
        checkpoint.Keep(Returning);
        Rivals.Keep(checkpoint.Of(nameof(Rivals)));
        Connecting.Keep(checkpoint.Of(nameof(Connecting)));
        Restarts.Keep(checkpoint.Of(nameof(Restarts)));
    }

    /// <summary>
    /// Whether the plan promotes a resource after a failed promotion. The failed instance has restarted and has the
    /// best score again, so a verifying plan would demote the working instance.
    /// </summary>
    private static bool ReplacesFailedPromotion(GraphRun run, ReplicatedState state) => run.Steps.Any(step =>
        step is { Action.Task: "promote", Resource: { } resource }
        && state.Data.Nodes.Values.Any(node =>
            node.History.GetValueOrDefault(resource)?.Entries.GetValueOrDefault($"{resource}_last_failure_0")?.Operation == "promote"));

    private static string FenceAction(GraphAction action) => action.Attribute("CRM_meta_stonith_action") ?? "reboot";

    private bool IsHeld(string resource) => _held.Count > 0 && _held.Contains(_families.Find(resource));

    /// <summary>Whether a held family is no longer busy and so needs a new plan.</summary>
    private bool HasIdleHeldFamily(ReplicatedState state)
    {
        if (_held.Count == 0) return false;
        _busy = BusyFamilies(state);
        return !_held.All(_busy.ContainsKey);
    }

    private Dictionary<string, Wait> BusyFamilies(ReplicatedState state)
    {
        if (!ReferenceEquals(_familiesOf, state.Configuration))
        {
            var families = ResourceFamilies.Of(state.Configuration);
            _changes.Note(state, _familiesOf, _families, families);
            _attributes = AwaitedAttributes.Of(state.Configuration, families);
            _familiesOf = state.Configuration;
            _families = families;
            _size = state.Configuration.Section("resources")?.Descendants("primitive").Count() ?? 0;
        }

        var busy = new Dictionary<string, Wait>(StringComparer.Ordinal);
        foreach (var action in state.Data.InFlight.Values) busy.TryAdd(_families.Find(action.ResourceId), Wait.ForAction(action, state));
        if (state.Data.Quorum.IsQuorate)
        {
            // Without quorum these precautions would only delay the stops that the other side counts on.
            foreach (var resource in _changes.Waiting(state)) busy.TryAdd(_families.Find(resource), Wait.ForEarlierConfiguration());
            foreach (var family in _attributes.WaitingFamilies(state, _families)) busy.TryAdd(family, Wait.ForAttribute());
        }

        foreach (var id in Returning)
        {
            if (!state.Data.Nodes.TryGetValue(id, out var node)) continue;
            foreach (var resource in node.History.Keys) busy.TryAdd(_families.Find(resource), Wait.ForManager(node.Name));
        }

        return busy;
    }

    /// <summary>
    /// Aborts the current run and holds the busy families. A family belongs to that run unless it was already held.
    /// </summary>
    private void GiveUp()
    {
        // A configuration change can merge or split families. Each is named after one of its resources, so look it up
        // again.
        var earlier = _held.Select(_families.Find).ToHashSet(StringComparer.Ordinal);
        for (var i = 0; i < _givenUp.Count; i++)
        {
            var families = _givenUp[i].Families.Select(_families.Find).Where(_busy.ContainsKey);
            _givenUp[i] = _givenUp[i] with { Families = [with(StringComparer.Ordinal), .. families] };
        }

        var added = _busy.Keys.Where(family => !earlier.Contains(family));
        if (_run is { IsBusy: true }) _givenUp.Add(new GivenUpRun(_run, [with(StringComparer.Ordinal), .. added]));
        _held.Clear();
        _held.UnionWith(_busy.Keys);
    }

    /// <summary>
    /// Makes a fencing step wait for a matching operation that is already running, instead of repeating it.
    /// </summary>
    private void AdoptFencing(Step step, ReplicatedState state)
    {
        var action = step.Action;
        if (action.Kind != GraphActionKind.CrmEvent || action.Task != "stonith") return;
        var target = action.NodeName ?? "";
        var operation = FenceAction(action);
        if (state.FindFencing(target, operation) is null) return;
        _run?.Move(step, StepState.Fired);
        _byFencing[FencingBackOff.Key(target, operation)] = step;
    }

    private void Complete(GraphRun run, Func<string, bool> isOwn, Firing firing) => FireReady(
        run,
        step => step.Action.Kind switch
        {
            GraphActionKind.PseudoEvent => true,
            GraphActionKind.ResourceOperation =>
                (step.CompletesWork || ConnectionOrders.ContinuesRecovery(step, firing.State))
                && step.Resource is { } resource
                && isOwn(resource),
            _ => false,
        },
        firing);

    /// <summary>Returns whether any step was fired.</summary>
    private bool FireReady(GraphRun run, Func<Step, bool> isWanted, Firing firing)
    {
        var hasFired = false;
        bool isProgress;
        do
        {
            isProgress = false;
            foreach (var step in run.TakeReady())
            {
                if (isWanted(step)) isProgress |= FireStep(run, step, firing);
            }

            hasFired |= isProgress;
        }
        while (isProgress);

        return hasFired;
    }

    private bool FireStep(GraphRun run, Step step, Firing firing)
    {
        var action = step.Action;
        if (action.Kind == GraphActionKind.PseudoEvent)
        {
            if (firing.Policy.RunsRemotes
                && ClusterActions.ForRemoteNodes(action, run.Base) is { } notice
                && !GuestFencings.IsUnproven(notice, firing.State))
            {
                firing.Commands.Add(notice with { Time = firing.WallMs, Lineage = firing.State.Data.Lineage });
            }

            run.Move(step, StepState.Confirmed);
            return true;
        }

        if (action.Kind == GraphActionKind.CrmEvent && action.Task == "stonith") return FireFencing(run, step, firing);
        if (action.Task == "do_shutdown" && FiringPolicy.FindShutdownWait(firing.State, action) is { } wait)
        {
            step.Wait = wait;
            return false;
        }

        if (action.Kind == GraphActionKind.CrmEvent || action.Task == "delete")
        {
            if (ClusterActions.For(step, firing.State, firing.WallMs) is { } command) firing.Commands.Add(command);
            run.Move(step, StepState.Confirmed);
            return true;
        }

        return FireResourceAction(run, step, firing);
    }

    private bool FireResourceAction(GraphRun run, Step step, Firing firing)
    {
        var action = step.Action;
        if (ActionRoute.Of(action, firing.State, firing.Policy.RunsRemotes) is not { } route)
        {
            run.Move(step, StepState.Failed);
            return true;
        }

        step.Wait = FindWait(run, step, route, firing);
        if (step.Wait is { } wait)
        {
            // While anything is under way, a probe may still answer, or the connection may come about.
            if (wait.NeedsRunningAction && !run.IsBusy) Skip(run, step, route, firing);
            if (wait.Kind == WaitKind.ProbeLimit) run.Defer(step, route.NodeId);
            return false;
        }

        if (_notified.IsExhausted(step))
        {
            run.Move(step, StepState.Confirmed);
            return true;
        }

        firing.Policy.CountFired(firing.State, route, action);
        firing.Gate.CountFired(action, route.NodeId);
        if (!DeliveredNotifications.IsAnnouncement(step) && step.Resource is { } resource)
        {
            // Any other action may change what the agents have prepared, so the next announcement is sent in any case.
            _notified.Forget(notified => _families.Find(notified) == _families.Find(resource));
        }

        firing.Dispatched.Add(ClusterActions.Dispatch(step, route));
        _byTransitionKey[step.TransitionKey] = (run, step);
        run.Move(step, action.IsConfirmedWhenSent ? StepState.Confirmed : StepState.Fired);
        return true;
    }

    private bool FireFencing(GraphRun run, Step step, Firing firing)
    {
        var action = step.Action;
        var target = action.NodeName ?? "";
        var operation = FenceAction(action);
        if (FinalShutdown.Spares(target, run, firing.State))
        {
            run.Move(step, StepState.Confirmed);
            return true;
        }

        if (firing.Policy.GivesUpFencing(firing.State, target, operation))
        {
            run.Move(step, StepState.Failed);
            return true;
        }

        step.Wait = ConnectionOrders.FindLostOwner(run, target, firing.State) is { } owner
            ? Wait.ForFencing(owner)
            : firing.Policy.FindFencingWait(firing.State, target, operation);
        if (step.Wait is not null) return false;
        var command = ClusterActions.Fence(step, operation, run.Graph, firing.State, firing.Policy.TwoNodeDelayMs, firing.WallMs);
        var isRemote = firing.Policy.RunsRemotes && firing.State.ConfiguredRemotes.Contains(target);
        firing.Commands.Add(isRemote ? command with { IsRemote = true } : command);
        _byFencing[FencingBackOff.Key(target, operation)] = step;
        run.Move(step, StepState.Fired);
        return true;
    }

    /// <summary>A plan that was aborted while some of its actions were running.</summary>
    /// <param name="Run">The plan.</param>
    /// <param name="Families">
    /// The families held for this plan ever since, in which it still completes its work. Families that a later plan has
    /// taken over are excluded.
    /// </param>
    private sealed record GivenUpRun(GraphRun Run, HashSet<string> Families);

    /// <summary>
    /// The commands of one round of firing. Cluster actions are sent one by one, then all resource actions together.
    /// </summary>
    private sealed class Firing(ReplicatedState state, FiringPolicy policy, long wallMs)
    {
        public ReplicatedState State { get; } = state;

        public FiringPolicy Policy { get; } = policy;

        public long WallMs { get; } = wallMs;

        public CopyGate Gate => field ??= new(State);

        public RefusedRestarts Refused => field ??= new(State, Gate);

        public List<Command> Commands { get; } = [];

        public List<InFlightAction> Dispatched { get; } = [];

        public List<Command> Finish()
        {
            if (Dispatched.Count > 0) Commands.Add(new DispatchCommand(Dispatched) { Time = WallMs, Lineage = State.Data.Lineage });
            return Commands;
        }
    }
}
