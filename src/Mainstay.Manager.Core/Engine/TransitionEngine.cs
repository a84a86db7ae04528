using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// The coordinator's execution of plans (spec/manager.md section 9). A change makes a new plan at once. What is under way then is neither
/// repeated nor undone: its family of resources is held until it has ended, and planned anew from what came of it; all other families go on
/// by the new plan without waiting. Volatile: a new coordinator plans afresh from the replicated state, which knows every action under way.
/// </summary>
internal sealed class TransitionEngine
{
    private readonly List<GivenUpRun> _givenUp = [];
    private readonly OrdinalMap<(GraphRun Run, Step Step)> _byTransitionKey = [];
    private readonly OrdinalMap<Step> _byFencing = [];
    private readonly SortedSet<string> _held = new(StringComparer.Ordinal);
    private readonly DeliveredNotifications _notified = new();
    private readonly ChangeWaits _changes = new();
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

    /// <summary>Position of the state the plan was made from; -1 where there is none.</summary>
    public long Base { get; private set; } = -1;

    /// <summary>
    /// Nodes that are alive while their managers are gone, which are given time to come back: what may run there is left alone.
    /// </summary>
    public SortedSet<uint> Returning { get; set; } = [];

    /// <summary>When a plan is due although nothing happens (monotonic milliseconds).</summary>
    public long NextPlanMs { get; private set; } = long.MaxValue;

    /// <summary>When the scheduler asked to be run again (seconds since 1970).</summary>
    public long? RecheckBy { get; private set; }

    /// <summary>Nothing is being carried out.</summary>
    public bool IsAtRest => _run is null && _givenUp.Count == 0 && _held.Count == 0;

    /// <summary>Nothing of this coordinator's past counts: plan from the state.</summary>
    public void Reset()
    {
        _run = null;
        _givenUp.Clear();
        _byTransitionKey.Clear();
        _byFencing.Clear();
        _held.Clear();
        _notified.Clear();
        _familiesOf = null;
        Base = -1;
        _mustPlan = true;
        _isVerified = false;
    }

    /// <summary>The time for a plan has come; where it cannot be made yet, what it waits for brings it.</summary>
    public void PassTime(long nowMs)
    {
        if (NextPlanMs <= nowMs) NextPlanMs = long.MaxValue;
    }

    /// <summary>Something the replicated state does not show calls for a new plan.</summary>
    public void RequestPlan() => _mustPlan = true;

    public bool NeedsPlan(ReplicatedState state, long nowMs)
    {
        NextPlanMs = long.MaxValue;
        if (_mustPlan || Base < state.Data.LastTrigger) return true;
        if (!IsHeldInVain(state)) return false;

        // Families are released one by one. A plan takes longer the larger the cluster is, and then waits for more of them.
        var due = _plannedAt + (_size * state.Data.MemberOrder.Count / 100);
        if (due <= nowMs) return true;
        NextPlanMs = due;
        return false;
    }

    /// <summary>Takes a new plan in place of what was being executed.</summary>
    /// <param name="state">The state that the plan was made from.</param>
    /// <param name="graph">The plan.</param>
    /// <param name="coordinator">The incarnation of this manager.</param>
    /// <param name="nowMs">The monotonic time.</param>
    /// <param name="runsRemotes">Whether all members know remote nodes.</param>
    public void Begin(
        ReplicatedState state, TransitionGraph graph, string coordinator, long nowMs, bool runsRemotes = false)
    {
        _plannedAt = nowMs;
        var isFollowUp = Base >= state.Data.LastTrigger && _mustPlan;

        // Fencing under way belongs to the new plan, where that still wants it.
        foreach (var step in _byFencing.Values) _run?.Move(step, StepState.Waiting);
        _byFencing.Clear();
        GiveUp(BusyFamilies(state));
        _mustPlan = false;
        _isVerified = isFollowUp && _isVerified;

        // Also where the last plan is announced and the announcement not delivered: an action's key is never given twice.
        Id = Math.Max(Id, state.Data.Transition.Id) + 1;
        Base = state.Data.Position;
        RecheckBy = new[] { graph.RecheckBy, graph.ReconnectBy }.Min();
        _run = graph.IsEmpty ? null : new GraphRun(graph, Id, coordinator, state, runsRemotes) { Base = Base };
        foreach (var step in _run?.Steps ?? []) AdoptFencing(step, state);
        _notified.KeepFor(_run, IsHeld);
    }

    /// <summary>
    /// Fires what completes begun work: of plans that were given up, as long as the new plan leaves its family alone, and of the present
    /// one where it is about to be. Returns the commands to multicast, in order.
    /// </summary>
    public List<Command> FireGivenUp(ReplicatedState state, FiringPolicy policy, bool isPlanDue, long wallMs)
    {
        var firing = new Firing(state, policy, wallMs);
        foreach (var (run, families) in _givenUp) Complete(run, resource => families.Contains(_families.Find(resource)), firing);

        // The end of its last action may be the very reason for the next plan, which would know nothing of the notifications after it.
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

        bool IsFree(Step step) => !MustWaitForFamily(step, state);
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
        _run = null;
        _notified.Clear();

        // One look whether the state reached is the one wanted; never twice without something new, so that a plan that cannot
        // be fulfilled does not keep the cluster busy.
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
        checkpoint.Keep(Returning);
    }

    /// <summary>
    /// The copy that failed is restarted by now and has the best score again: a look would take the role from the one that works.
    /// </summary>
    private static bool ReplacesFailedPromotion(GraphRun run, ReplicatedState state) => run.Steps.Any(step =>
        step is { Action.Task: "promote", Resource: { } resource }
        && state.Data.Nodes.Values.Any(node =>
            node.History.GetValueOrDefault(resource)?.Entries.GetValueOrDefault($"{resource}_last_failure_0")?.Operation == "promote"));

    private static string FenceAction(GraphAction action) => action.Attribute("CRM_meta_stonith_action") ?? "reboot";

    /// <summary>
    /// A plan starts a connection without waiting for the fencing of its owner. An owner that still lives would see its connection
    /// fail, and the healthy remote node would be fenced too. If the fencing fails, the start goes ahead as planned.
    /// </summary>
    private static bool AwaitsOwnersFencing(GraphRun run, GraphAction action, ReplicatedState state) =>
        action.Task == "start"
        && state.FindRemote(action.Resource?.Id)?.Remote is { IsUp: true } remote
        && run.IsFencing(state.NodeName(remote.LastOwner));

    private bool IsHeld(string resource) => _held.Count > 0 && _held.Contains(_families.Find(resource));

    private bool MustWaitForFamily(Step step, ReplicatedState state)
    {
        if (step.Resource is not { } resource || !IsHeld(resource)) return false;
        if (!step.IsAwaitedByShutdown) return true;

        // A long start on another node does not change what this probe finds, so it must not delay the shutdown.
        var family = _families.Find(resource);
        var node = state.FindNode(step.Action.NodeName ?? "");
        return state.Data.InFlight.Values
            .Where(action => action.NodeId == node?.Id || action.Task is "migrate_to" or "migrate_from")
            .Any(action => _families.Find(action.ResourceId) == family);
    }

    /// <summary>The work that a family was held for has ended: what it wants now is not known yet.</summary>
    private bool IsHeldInVain(ReplicatedState state)
    {
        if (_held.Count == 0) return false;
        var busy = BusyFamilies(state);
        return !_held.IsSubsetOf(busy);
    }

    private SortedSet<string> BusyFamilies(ReplicatedState state)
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

        var busy = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var action in state.Data.InFlight.Values) busy.Add(_families.Find(action.ResourceId));
        if (state.Data.Quorum.IsQuorate)
        {
            // Without quorum these precautions would only delay the stops that the other side counts on.
            busy.UnionWith(_changes.Waiting(state).Select(_families.Find));
            busy.UnionWith(_attributes.WaitingFamilies(state, _families));
        }

        foreach (var id in Returning)
        {
            if (!state.Data.Nodes.TryGetValue(id, out var node)) continue;
            foreach (var resource in node.History.Keys) busy.Add(_families.Find(resource));
        }

        return busy;
    }

    /// <summary>Holds what is busy for the run that made it so: the last one, unless the family has been held before it.</summary>
    private void GiveUp(SortedSet<string> busy)
    {
        // A change of the configuration joins families or parts them: each is named after one of its resources.
        var earlier = _held.Select(_families.Find).ToHashSet(StringComparer.Ordinal);
        for (var i = 0; i < _givenUp.Count; i++)
        {
            _givenUp[i] = _givenUp[i] with { Families = [.. _givenUp[i].Families.Select(_families.Find).Where(busy.Contains)] };
        }

        if (_run is { IsBusy: true }) _givenUp.Add(new GivenUpRun(_run, [.. busy.Where(family => !earlier.Contains(family))]));
        _held.Clear();
        _held.UnionWith(busy);
    }

    /// <summary>A fencing under way is what the plan wants: it is waited for, not repeated.</summary>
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
            GraphActionKind.ResourceOperation => step.CompletesWork && step.Resource is { } resource && isOwn(resource),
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
            if (firing.Policy.RunsRemotes && ClusterActions.ForRemoteNodes(action, run.Base) is { } notice)
            {
                firing.Commands.Add(notice with { Time = firing.WallMs, Lineage = firing.State.Data.Lineage });
            }

            run.Move(step, StepState.Confirmed);
            return true;
        }

        if (action.Kind == GraphActionKind.CrmEvent && action.Task == "stonith") return FireFencing(run, step, firing);
        if (action.Task == "do_shutdown" && !firing.Policy.MayShutDown(firing.State, action)) return false;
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

        var nodeId = route.NodeId;
        if (AwaitsOwnersFencing(run, action, firing.State)) return false;
        if (firing.Unconfirmed.Forbid(step, nodeId) || ConnectionOrders.AwaitsConnection(run, step, firing.State))
        {
            // While anything is under way, a probe may still answer, or the connection may come about.
            if (!run.IsBusy) run.Skip(step);
            return false;
        }

        if (AwaitedProbes.Delay(run, step, nodeId, firing.State)) return false;
        if (_notified.IsExhausted(step))
        {
            run.Move(step, StepState.Confirmed);
            return true;
        }

        if (step.IsProbe && firing.Policy.RoomForProbes(firing.State, nodeId) <= 0)
        {
            run.Defer(step, nodeId);
            return false;
        }

        if (!firing.Policy.TryDispatch(firing.State, route, action)) return false;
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

        switch (firing.Policy.JudgeFencing(firing.State, target, operation))
        {
            case FencingVerdict.Hold:
                return false;
            case FencingVerdict.GivenUp:
                run.Move(step, StepState.Failed);
                return true;
            default:
                break;
        }

        var command = ClusterActions.Fence(step, operation, run.Graph, firing.State, firing.Policy.TwoNodeDelayMs, firing.WallMs);
        var isRemote = firing.Policy.RunsRemotes && firing.State.ConfiguredRemotes.Contains(target);
        firing.Commands.Add(isRemote ? command with { IsRemote = true } : command);
        _byFencing[FencingBackOff.Key(target, operation)] = step;
        run.Move(step, StepState.Fired);
        return true;
    }

    /// <summary>A plan that was given up while actions of it were under way.</summary>
    /// <param name="Run">The plan.</param>
    /// <param name="Families">
    /// Where it still completes what it began: families that have been held for it ever since. One that a later plan got is that plan's.
    /// </param>
    private sealed record GivenUpRun(GraphRun Run, HashSet<string> Families);

    /// <summary>What one round of firing sends: cluster actions one by one, then all resource actions together.</summary>
    private sealed class Firing(ReplicatedState state, FiringPolicy policy, long wallMs)
    {
        public ReplicatedState State { get; } = state;

        public FiringPolicy Policy { get; } = policy;

        public long WallMs { get; } = wallMs;

        public UnconfirmedCopies Unconfirmed { get; } = new(state);

        public List<Command> Commands { get; } = [];

        public List<InFlightAction> Dispatched { get; } = [];

        public List<Command> Finish()
        {
            if (Dispatched.Count > 0) Commands.Add(new DispatchCommand(Dispatched) { Time = WallMs, Lineage = State.Data.Lineage });
            return Commands;
        }
    }
}
