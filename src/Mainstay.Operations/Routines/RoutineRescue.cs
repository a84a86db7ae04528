using System.Diagnostics.CodeAnalysis;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>Ends the standby of a drained node if the routine has lost its driver's node, and a service runs nowhere.</summary>
public sealed class RoutineRescue(OperationContext context, HostSession session)
{
    private readonly IRoutineCluster _cluster = LiveRoutineCluster.Of(context);
    private readonly IRoutineHosts _hosts = context.StandIn<IRoutineHosts>() ?? new LiveRoutineHosts(context, session);

    /// <summary>Stops such a routine, so that an administrator can resume it. Any other routine stays as it is.</summary>
    public void Run()
    {
        var store = new RoutineStore(CibSource.Of(context), _hosts.ReadKey);
        var record = store.Read();
        if (!IsStranded(record))
        {
            context.Emit(Report.Info("routine-nothing-to-rescue", "Nothing was changed: no service waits for a drained node"));
            return;
        }

        var problem = Message.Of(
            "routine-rescued",
            $"{record.Driver!.Node:driver} has directed the work and is lost, so {record.Node:node} has left standby to run the services");
        store.Change((stored, cib) => IsStranded(stored) && stored.Driver == record.Driver
            ? Stopped(RoutineEdits.EndStandby(stored, cib), problem)
            : throw CommandFailure.Of("routine-rescue-overtaken", "the work or the cluster has changed meanwhile, so nothing was done"));
        context.Emit(new Report(ReportSeverity.Warning, problem));
    }

    /// <summary>The work on the host has not begun, or has succeeded. In the other steps, the host may be half upgraded.</summary>
    private static bool IsHostSound(RoutineStep step) =>
        step is RoutineStep.Drain or RoutineStep.Stop or RoutineStep.Fence or RoutineStep.Start or RoutineStep.Release;

    private static RoutineRecord Stopped(RoutineRecord record, Message problem)
    {
        var stopped = record with { State = RoutineState.Stopped, Driver = null, IsAborting = false, Problem = problem.Text };

        // A resumption must move the services away again before it takes the node out.
        return record.Step is RoutineStep.Stop or RoutineStep.Fence ? stopped with { Step = RoutineStep.Drain, Boot = null } : stopped;
    }

    private bool IsStranded([NotNullWhen(true)] RoutineRecord? record)
    {
        if (record is not { State: RoutineState.Running, OwnsStandby: true, IsDoubtful: false, Driver: { } driver }) return false;

        // Until the cluster is at rest, a third node may still take the services.
        if (!IsHostSound(record.Step) || !_cluster.IsSettled()) return false;
        var view = _cluster.View();

        // A node that is not fenced yet may be alive beyond a split, and may go on with the work.
        var isDriverDown = view.Nodes.Any(node => node.Name == driver.Node && node is { IsOnline: false, IsUnclean: false });
        var isReady = view.Nodes.Any(node => node.Name == record.Node && node is { IsOnline: true, IsStopping: false });
        if (view.IsFencingOff || !isDriverDown || !isReady) return false;
        var isServiceDown = record.Places.Any(place => view.Service(place.Id)?.ServesLike(place) != true);
        return isServiceDown && !WouldHarmOthers(record, view);
    }

    /// <summary>The node has not passed its check yet. A service that prefers it would stop on a third node, and fail here.</summary>
    private bool WouldHarmOthers(RoutineRecord record, RoutineView view)
    {
        var hasThirdNode = view.Nodes.Any(node => node.IsOnline && node.Name != record.Node);
        return record.Step == RoutineStep.Start && hasThirdNode && _cluster.Health().Any(surprise => surprise.UnfitNode == record.Node);
    }
}
