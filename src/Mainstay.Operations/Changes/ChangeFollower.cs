using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>
/// Follows the actions that a written change has caused. Trouble of other resources neither delays nor fails the
/// change, because an administrator must be able to work on a cluster that is in trouble.
/// </summary>
internal sealed class ChangeFollower
{
    /// <summary>The code of a change that is made, but whose actions have not all succeeded.</summary>
    public const string ActionsFailed = "actions-failed";

    private const int PatienceMinutes = 30;
    private static readonly TimeSpan s_poll = TimeSpan.FromSeconds(2);

    private readonly ApiSession _session;
    private readonly IReadOnlyList<CheckedStep> _steps;
    private readonly IRunningCluster? _standIn;
    private readonly bool _hidesObjects;
    private readonly long _begunSeconds;

    // It is null if the cluster did not run on this node before the change.
    private readonly ChangeReach? _reach;
    private readonly bool _followsAll;

    private ChangeFollower(ApiSession session, IReadOnlyList<CheckedStep> steps)
    {
        // Access control lists may hide the status from the caller, and then nothing would seem to fail.
        _session = session.Unlimited;
        _steps = steps;
        _hidesObjects = session.IsUnderAcls;
        _standIn = session.Context.StandIn<IRunningCluster>();
        _begunSeconds = session.Now / 1000;
        _reach = TryBeginReach();
        _followsAll = _reach is null || steps.Any(step => step.ActsWithoutLastingEdit);
    }

    private PlannerOptions Planning => PlanningInput.ManagerOptions(_session.Now / 1000);

    /// <summary>Notes the state before a change. Returns null for a file, in which nothing happens.</summary>
    public static ChangeFollower? Begin(ApiSession session, IReadOnlyList<CheckedStep> steps) =>
        StopBeforeRemoval.IsRunningCluster(session) ? new ChangeFollower(session, steps) : null;

    /// <summary>Returns when the actions of the change have succeeded. All its steps have been taken.</summary>
    /// <param name="done">The requests that the steps have carried out.</param>
    /// <param name="written">The whole configuration after the change; null for the present one.</param>
    /// <param name="signal">Ends the wait.</param>
    /// <returns>Warnings about resources that stay down although no action has failed.</returns>
    /// <exception cref="ApiException">An action has failed or is blocked, or its outcome is unknown.</exception>
    public List<ApiReport> Follow(IReadOnlyList<StepRequest> done, XDocument? written, CancellationToken signal)
    {
        var nodes = new NodeSteps(_session, _steps, done);
        if (nodes.StopsAll) return [];
        List<ApiReport> reports;
        try
        {
            nodes.AwaitStarted(_reach?.StateBefore);
            _reach?.Find(written ?? _session.Source.Read(), done);
            reports = _followsAll || _reach!.Affected.Count > 0 ? AwaitActions(nodes, signal) : [];
        }
        catch (CommandFailure failure) when (_steps.Any(step => step.ChangesMembership))
        {
            // A node that has stopped itself has done what was asked, and cannot see the cluster any more.
            var unseen = Message.Of(
                "change-actions-unseen",
                $"the steps are done, but the state of the resources is unknown: {failure.Reason:reason}");
            return [ApiReport.Of("warning", "outcome-unknown", unseen)];
        }
        catch (CommandFailure failure)
        {
            throw new ApiException("outcome-unknown", Message.Of(
                "change-outcome-unknown",
                $"the change is stored, but the outcome of its actions is unknown: {failure.Reason:reason}"));
        }

        if (!_followsAll) reports.AddRange(_reach!.Unplaced.Select(NotStarted));
        var hasFailed = reports.Exists(report => report.Code != "not-running");
        if (_hidesObjects) reports.Clear();
        return hasFailed ? throw new ApiException([Summary(), .. reports]) : reports;
    }

    private static (string, string, int) Key(FailedOperation failure) =>
        (failure.Key, failure.Node.Name, failure.CallId);

    private static string IdOf(PlannedResourceChange change) => ResourceStatus.BaseId(change.Resource);

    private static ApiReport Unfinished(List<string> resources) => ApiReport.Of("error", ActionsFailed, Message.Of(
        "change-actions-unfinished",
        $"the cluster has not finished its work on {Message.Join(ListStyle.Commas, resources):resources}"));

    private static ApiReport NotStarted(string id) => ApiReport.Of("warning", "not-running", Message.Of(
        "change-resource-not-started",
        $"the cluster does not start {id:resource}: 'mainstay explain {id:_}' shows why"));

    private ApiReport Summary()
    {
        var message = _followsAll
            ? Message.Of(
                "change-consequences-failed",
                "the steps are done, but not all actions that followed have succeeded: 'status' shows what runs now")
            : Message.Of(
                "change-actions-failed",
                "the change is stored, but not all of its actions have succeeded: 'status' shows what runs now");
        return ApiReport.Of("error", ActionsFailed, message);
    }

    private ChangeReach? TryBeginReach()
    {
        try
        {
            return new ChangeReach(_session.Source.Read(), Planning);
        }
        catch (CommandFailure)
        {
            // A step may start the cluster. A step that needs a running cluster reports the failure itself.
            return null;
        }
    }

    private List<ApiReport> AwaitActions(NodeSteps nodes, CancellationToken signal)
    {
        var known = (_reach?.StateBefore.FailedOperations ?? []).Select(Key).ToHashSet();
        var deadline = _session.Now + (PatienceMinutes * 60_000L);
        var wasIdle = false;
        while (true)
        {
            var isIdle = AwaitIdle();
            var plan = Planner.Plan(_session.PredictionCibAt(moment: null).Upgraded, Planning);
            var failures = plan.State.FailedOperations
                .Where(failure => IsCaused(failure) && !known.Contains(Key(failure)))
                .Where(failure => !failure.IsMaskableProbe || !Runs(plan, failure.ResourceId));
            List<ApiReport> problems = [.. failures.Select(ClusterProblems.Of), .. Fencings(nodes)];
            if (problems.Count > 0) return problems;

            // Work that is under way may still free a blocked action.
            var open = OpenWork(plan);
            var blocked = BlockedWork(plan);
            var isLate = _session.Now > deadline || signal.IsCancellationRequested;
            var isFinal = isIdle || isLate || !blocked.Exists(report => report.Severity == "error");
            if (open.Count == 0 && isFinal) return blocked;

            // A manager is idle with work left while it pauses between attempts to fence. A second look rules out
            // that the work has only just come in.
            if (isLate || (isIdle && wasIdle)) return [Unfinished(open)];
            wasIdle = isIdle;
        }
    }

    private static bool Runs(Plan plan, string resource) =>
        ResourceStatus.Find(plan.State, ResourceStatus.BaseId(resource)).SelectMany(ResourceStatus.Primitives)
            .Any(instance => Plan.WillRunOn(instance) is not null);

    private bool IsAffected(string resource) => _reach?.Affected.Contains(ResourceStatus.BaseId(resource)) == true;

    private bool IsFollowed(string resource) => _followsAll || IsAffected(resource);

    // A monitor of just any resource may fail at the same time by chance.
    private bool IsCaused(FailedOperation failure) =>
        IsAffected(failure.ResourceId) || (_followsAll && failure.Task != "monitor");

    /// <summary>The affected resources with an action that is planned or under way.</summary>
    private List<string> OpenWork(Plan plan)
    {
        var planned = plan.PlannedChanges.Resources
            .Where(change => change is { IsBlocked: false, Change: not "Leave" })
            .Select(IdOf);
        var running = plan.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(instance => instance.PendingTask is not (null or "monitor"))
            .Select(instance => ResourceStatus.BaseId(instance.Id));
        return [.. planned.Concat(running).Where(IsFollowed).Distinct(StringComparer.Ordinal)];
    }

    private List<ApiReport> BlockedWork(Plan plan) =>
    [
        .. plan.PlannedChanges.Resources
            .Where(change => change.IsBlocked && IsFollowed(change.Resource) && _reach?.WasBlocked(change) != true)
            .Select(change => Blocked(change, plan.State))
            .DistinctBy(report => (report.Code, report.Message)),
    ];

    private ApiReport Blocked(PlannedResourceChange change, ClusterState state)
    {
        var id = IdOf(change);
        var message = Message.Of(
            "change-action-blocked",
            $"the cluster cannot act on {id:resource} now: 'mainstay explain {id:_}' shows why");

        // The dependants of a disabled resource stop as they should, and then wait for it with a blocked start.
        var canAct = state.HasQuorum && !state.Nodes.Any(node => node.Unclean);
        var isStoppedOnPurpose = canAct && _reach?.HadRole(change) == true;
        return IsAffected(id) && !isStoppedOnPurpose
            ? ApiReport.Of("error", "action-blocked", message)
            : ApiReport.Of("warning", "not-running", message);
    }

    private bool AwaitIdle()
    {
        if (_standIn is null)
        {
            return LocalManager.Ask(_session.Context, (client, token) => client.WaitIdleAsync(s_poll, token)).Idle;
        }

        _standIn.WaitUntilIdle();
        return true;
    }

    // A node that is fenced for a failed stop takes the record of that failure with it.
    private IEnumerable<ApiReport> Fencings(NodeSteps nodes)
    {
        if (_standIn is not null) return [];
        var history = LocalManager.Ask(_session.Context, (client, token) => client.GetFencingHistoryAsync(token));
        return history.Where(entry => entry.Action != "on" && entry.Requested >= _begunSeconds)
            .Where(entry => !nodes.Fences(entry.Target))
            .Where(entry => _reach?.StateBefore.FindNode(entry.Target) is { Online: true, Unclean: false })
            .GroupBy(entry => entry.Target, entry => entry.State == "success", StringComparer.Ordinal)
            .Select(successes => Fencing(successes.Key, isDone: successes.Contains(value: true)));
    }

    private static ApiReport Fencing(string node, bool isDone)
    {
        var message = isDone
            ? Message.Of("change-node-fenced", $"{node:node} had to be fenced")
            : Message.Of("change-node-unfenced", $"{node:node} must be fenced, and that has not succeeded yet");
        return ApiReport.Of("warning", "node-fenced", message);
    }
}
