using System.Runtime.InteropServices;
using Mainstay.Client;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Resources;

/// <summary>
/// Restarts resources by changing the configuration, so that the cluster keeps all its orders. The change is taken back
/// whatever ends the wait for the stop.
/// </summary>
/// <param name="context">The caller, who works on a running cluster.</param>
/// <param name="ids">The resources.</param>
/// <param name="node">The only node on which a clone restarts, or null.</param>
public sealed class ResourceRestart(OperationContext context, IReadOnlyList<string> ids, string? node = null)
{
    /// <summary>Waits until the cluster has settled, and throws if it has not.</summary>
    public required Action Wait { get; init; }

    /// <summary>The target role afterwards. Without it, each resource gets back the role that it had.</summary>
    public string? FinalRole { get; init; }

    /// <summary>Writes the role Stopped, for a caller who has further edits that belong in the same change.</summary>
    public Action<CibSource>? WriteStop { get; init; }

    /// <summary>Restarts a running resource, with the reports and exit codes of <c>crm_resource</c>.</summary>
    /// <param name="selection">The resource and the node.</param>
    /// <param name="timeout">The limit for the stop, and again for the start.</param>
    /// <exception cref="CommandFailure">The resource does not run, or has not stopped or started.</exception>
    public static void Run(ResourceSelection selection, TimeSpan timeout)
    {
        var caller = selection.Context;
        var id = selection.Id;
        var nodeName = selection.Node()?.Name;
        if (CibEditor.IsFile(caller)) throw NotRunning(id, nodeName);
        RequireRunning(selection);
        var restart = new ResourceRestart(caller, [id], nodeName) { Wait = () => WaitOrFail(selection, timeout) };
        var outcome = restart.Run();
        if (outcome != RestartOutcome.Restarted)
        {
            var missing = outcome == RestartOutcome.NotStarted ? "started again" : "stopped";
            throw CommandFailure.Of(
                "native-restart-incomplete", $"{id:resource} has not {missing:_}: 'mainstay explain {id:_}' says why");
        }

        caller.Emit(Report.Info("resource-restarted", $"{id:id} successfully restarted"));
    }

    /// <summary>Refuses the restart of a resource that does not run, or not on the selected node.</summary>
    public static void RequireRunning(ResourceSelection selection)
    {
        var nodeName = selection.Node()?.Name;
        if (!IsRunning(selection.Context, selection.Id, nodeName)) throw NotRunning(selection.Id, nodeName);
    }

    /// <summary>Stops the resources, lets them run again, and waits for their start.</summary>
    public RestartOutcome Run()
    {
        // An instance of a clone may come back on another node, but the other instances must not hide its absence.
        var expectedInstances = node is null ? 0 : CountInstances();
        var members = RunningMembers();
        var stuck = StopAndRelease();
        Wait();
        if (stuck.Count > 0) return RestartOutcome.NotStopped;
        if (node is not null && CountInstances() < expectedInstances) return RestartOutcome.NotStarted;
        var haveStarted = ids.All(id => IsRunning(context, id, nodeName: null)) && RunningMembers().IsSupersetOf(members);
        return haveStarted ? RestartOutcome.Restarted : RestartOutcome.NotStarted;
    }

    /// <summary>Stops the resources and lets them run again. It does not wait for their start.</summary>
    /// <returns>The resources that have not stopped.</returns>
    public IReadOnlyList<string> StopAndRelease()
    {
        // The restart goes on when the terminal is lost. The SSH session may well depend on the resource itself.
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal => signal.Cancel = true);

        // Other signals end the wait, but no write: the release has to know whether the stop is stored.
        var cluster = new CibLiveSource(context.WithoutCancellation(), user: null);
        var holds = ids.Select(id => new RestartHold(cluster, ResourceSelection.Open(context, id), node)).ToList();
        try
        {
            holds.ForEach(hold => hold.Mark());
            if (WriteStop is null) holds.ForEach(hold => hold.Place());
            else WriteStop(cluster);
            Wait();
            return [.. ids.Where(id => IsRunning(context, id, node))];
        }
        finally
        {
            ReleaseAll(holds);
        }
    }

    /// <summary>The primitives that run and have not failed. A group counts as running as long as one of its members does.</summary>
    private HashSet<string> RunningMembers() => ids
        .SelectMany(id => ResourceSelection.Open(context, id).Instances())
        .SelectMany(ResourceStatus.Primitives)
        .Where(primitive => primitive is { IsFailed: false, ActiveNodes.Count: > 0 })
        .Select(ResourceStatus.Name)
        .ToHashSet(StringComparer.Ordinal);

    private int CountInstances() => ids.SelectMany(id => ResourceSelection.Open(context, id).Locations()).Count();

    private void ReleaseAll(List<RestartHold> holds)
    {
        var errors = new List<Report>();
        var exitCode = NativeExit.Ok;
        foreach (var hold in holds)
        {
            try
            {
                hold.Release(FinalRole);
            }
            catch (CommandFailure failure)
            {
                errors.AddRange(failure.Reports);
                errors.Add(hold.DescribeRemainder());
                exitCode = failure.ExitCode;
            }
        }

        if (errors.Count > 0) throw new CommandFailure(errors, exitCode);
    }

    private static CommandFailure NotRunning(string id, string? nodeName)
    {
        var place = nodeName is null ? "anywhere" : "on " + nodeName;
        return CommandFailure.Of(
            "native-restart-not-running",
            $"Error performing operation: {id:resource} is not running {place:_} and so cannot be restarted",
            exitCode: NativeExit.NoSuchObject);
    }

    private static void WaitOrFail(ResourceSelection selection, TimeSpan timeout)
    {
        if (ClusterSettling.TryWait(selection.Context, timeout)) return;
        throw CommandFailure.Of(
            "native-restart-timed-out",
            $"{selection.Id:resource} was not restarted in time; its target role is as before",
            exitCode: ManagerExitCodes.Timeout);
    }

    private static bool IsRunning(OperationContext caller, string id, string? nodeName)
    {
        var locations = ResourceSelection.Open(caller, id).Locations();
        return locations.Any(
            location => nodeName is null || location.Node.Equals(nodeName, StringComparison.OrdinalIgnoreCase));
    }
}
