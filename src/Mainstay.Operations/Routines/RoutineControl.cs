using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>Begins, resumes and aborts routines. A cluster has at most one that is not at its end.</summary>
public sealed class RoutineControl(OperationContext context, HostSession session)
{
    private static readonly TimeSpan s_usualLimit = TimeSpan.FromMinutes(30);
    private readonly IRoutineCluster _cluster = LiveRoutineCluster.Of(context);
    private readonly IRoutineHosts _hosts = context.StandIn<IRoutineHosts>() ?? new LiveRoutineHosts(context, session);

    private RoutineStore Store => field ??= new RoutineStore(CibSource.Of(context), _hosts.ReadKey);

    private RoutineGuards Guards => new(_cluster);

    private RoutineKeys Keys => new(context, _cluster, _hosts);

    /// <summary>The latest routine, or null.</summary>
    public RoutineRecord? Latest() => Store.Read();

    /// <summary>Whether a process works on a routine; null if its node is online but cannot be asked.</summary>
    public bool? IsDriven(RoutineRecord record)
    {
        if (record.Driver is not { } driver || !_cluster.View().IsOnline(driver.Node)) return false;
        return Peers.Try<bool?>(driver.Node, _ => _hosts.IsAlive(driver)).Value;
    }

    /// <summary>Checks all nodes, and then works on one after the other.</summary>
    /// <exception cref="CommandFailure">The routine is refused, or has stopped.</exception>
    public void Begin(RoutineRequest request)
    {
        var record = Plan(request);
        Drive(Store.Change((stored, _) =>
        {
            RefuseOpen(stored);
            return record;
        }));
    }

    /// <summary>Continues with the step at which the routine has stopped.</summary>
    /// <param name="force">Accepts what has stopped it, and dismisses a driver that cannot be asked.</param>
    /// <param name="limit">A new limit for each wait.</param>
    public void Resume(bool force, TimeSpan? limit) => Drive(Store.Change((stored, cib) =>
    {
        var record = RequireOpen(stored);
        var isDriven = IsDriven(record);
        if (isDriven == true)
        {
            throw CommandFailure.Of(
                "routine-still-driven",
                $"process {record.Driver!.Process:process} on {record.Driver.Node:node} is still doing this work");
        }

        if (isDriven is null && !force)
        {
            throw new CommandFailure(Report.Error(
                "routine-driver-unknown",
                $"the node agent of {record.Driver!.Node:node} does not say whether the work still runs there")
                .AsForceable());
        }

        // A host that is no longer a node would pass for one that is stopped, and be rebooted without any check.
        _ = _cluster.View().Node(record.Node);
        RequireGenuine(record);
        RoutineEdits.RemoveConstraints(cib);
        return record with
        {
            State = RoutineState.Running,
            Driver = _hosts.Self,

            // Only a handover leaves this request in a stopped record, and the successor has to honor it.
            IsAborting = record is { IsAborting: true, State: RoutineState.Stopped },
            LimitSeconds = Seconds(limit ?? record.Limit),
            Accepted = force ? [.. record.Accepted, .. record.Pending] : record.Accepted,
            Pending = [],
            Problem = null,
            Handover = null,
        };
    }));

    /// <summary>Ends the routine. A driver that still works first brings its present node back.</summary>
    /// <param name="force">Does not wait for the driver.</param>
    public void Abort(bool force)
    {
        var result = Store.Change((stored, cib) =>
        {
            var record = RequireOpen(stored);
            var mayBeDriven = IsDriven(record) != false;
            if (mayBeDriven && !force) return record with { IsAborting = true };
            RoutineEdits.RemoveConstraints(cib);

            // Services must not move to a node that is half upgraded, or that is about to go down. An edited record
            // could name any node and any step.
            var isFit = record is { Step: RoutineStep.Drain or RoutineStep.Release, IsDoubtful: false };
            return (isFit ? RoutineEdits.EndStandby(record, cib) : record).Closed(RoutineState.Aborted);
        });
        if (result.IsOpen)
        {
            context.Emit(Report.Info(
                "routine-abort-requested",
                $"{result.Driver!.Node:driver} ends the work as soon as {result.Node:node} is in service"));
            return;
        }

        context.Emit(Report.Info(
            "routine-aborted", $"The work is aborted after {result.Done:done} of {result.Nodes.Count:count} nodes"));
        Keys.Erase(result);
        if (!result.OwnsStandby) return;
        context.Emit(Report.Warning(
            "routine-node-left-out",
            $"{result.Node:node} stays in standby: check the host, then run 'mainstay cluster start {result.Node:_}' "
            + $"and 'mainstay node unstandby {result.Node:_}'"));
    }

    /// <summary>Like <see cref="Begin"/>, but it gives way to any routine that has begun after a known one.</summary>
    internal bool TryBeginAfter(RoutineRecord? known, RoutineRequest request)
    {
        RoutineRecord planned;
        try
        {
            planned = Plan(request);
        }
        catch (CommandFailure) when (Latest()?.Id != known?.Id)
        {
            return false;
        }

        var winner = Store.Change((stored, _) => stored is null || stored.Id == known?.Id ? planned : stored);
        if (winner.Id != planned.Id) return false;
        Drive(planned);
        return true;
    }

    private static long Seconds(TimeSpan time) =>
        Math.Clamp((long)Math.Ceiling(time.TotalSeconds), 0, RoutineLimits.WaitSecondsMax);

    private static RoutineRecord RequireOpen(RoutineRecord? record) => record is { IsOpen: true }
        ? record
        : throw CommandFailure.Of("routine-none-open", "no rolling work or drill is unfinished");

    private static void RefuseOpen(RoutineRecord? record)
    {
        if (record is not { IsOpen: true }) return;
        throw CommandFailure.Of(
            "routine-busy",
            $"'{RoutinePlan.Command(record.Kind):command}' is unfinished at {record.Node:node}: see "
            + $"'mainstay cluster rolling status', then wait for it, resume it or abort it");
    }

    private void RequireGenuine(RoutineRecord record)
    {
        if (record.IsDoubtful)
        {
            throw CommandFailure.Of(
                "routine-record-doubtful",
                $"the cluster property {ReservedRecords.RoutineProperty:name} was edited, or {_hosts.Self.Node:node} lacks the "
                + $"key of this work: resume on a node that was online when the work began, or run "
                + $"'mainstay cluster rolling abort' and begin again");
        }

        // Nobody reads the status before a handover, so an earlier record with an intact seal must not pass either.
        if (context.Environment(RoutineHandover.Variable) is { } job && job != $"{record.Handover}")
        {
            throw CommandFailure.Of(
                "routine-handover-replaced",
                "the stored progress was replaced during the handover: see 'mainstay cluster rolling status'");
        }
    }

    private RoutineRecord Plan(RoutineRequest request)
    {
        var record = Rehearse(request);
        Peers.All(record.Nodes, node =>
        {
            // The command stays out of the record. Readers of the CIB must not see it, and writers must not change it.
            if (request.Command is not null) _hosts.PrepareJob(node, record.Id, request.Command);
            return true;
        });
        Keys.Share(record);
        return record;
    }

    /// <summary>Runs the checks of <see cref="Begin"/>, and changes nothing.</summary>
    /// <exception cref="CommandFailure">The routine would be refused.</exception>
    public RoutineRecord Rehearse(RoutineRequest request)
    {
        RefuseOpen(Latest());
        NonMembers.Refuse(NodeSection.Remotes(CibSource.Of(context).Read()), request.Nodes, MemberWork.Restart);
        Guards.RefuseClaimedHosts(_hosts);
        Guards.RefuseStoppingNodes();
        var named = request.Nodes.Count > 0 ? request.Nodes : _cluster.View().Nodes.Select(node => node.Name);

        // This node comes last, so that the routine changes its driver only once.
        List<string> nodes = [.. named.Distinct(StringComparer.Ordinal).OrderBy(node => node == _hosts.Self.Node)];
        var record = new RoutineRecord
        {
            Id = Guid.NewGuid(),
            Key = RoutineSeal.NewKey(),
            Kind = request.Kind,
            Began = context.Now.ToUnixTimeSeconds(),
            Nodes = nodes,
            LimitSeconds = Seconds(request.Limit ?? s_usualLimit),
            ReturnsServices = request.ReturnsServices,
            Service = request.Service,
            Probe = request.Probe,
            Driver = _hosts.Self,
        };
        record = record with { Accepted = Accept(request, nodes, RoutinePlan.Steps(record).Contains(RoutineStep.Reboot)) };
        Peers.All(nodes, node =>
        {
            _hosts.CheckReady(node, RoutinePlan.Reboots(record));
            return true;
        });
        return record;
    }

    private List<string> Accept(RoutineRequest request, List<string> nodes, bool reboots)
    {
        List<Surprise> found = [.. nodes.SelectMany(Guards.BeforeTurn), .. _cluster.Health()];

        // A host that does not answer is refused later, with its own reason.
        if (reboots) found.AddRange(Peers.Each(nodes, _hosts.AgainstReboot).SelectMany(answer => answer.Value ?? []));
        var errors = new List<Report>();
        foreach (var surprise in found)
        {
            var error = new Report(ReportSeverity.Error, surprise.Reason);
            if (surprise.Key is null || request.IsUnattended) errors.Add(error);
            else if (request.Force || surprise.IsMinor || surprise.IsOfUpgrade) context.Emit(error.AsWarning());
            else errors.Add(error.AsForceable());
        }

        if (errors.Count > 0) throw new CommandFailure(errors);

        // A host that cannot be inspected after its upgrade gives the same key as before it, and has to stop the work.
        List<string> keys = [.. found.Where(surprise => !surprise.IsOfUpgrade).Select(surprise => surprise.Key!)];
        if (!found.Exists(surprise => surprise.IsOfUpgrade)) keys.Add(Surprise.ServicesCheckedKey);
        return keys;
    }

    private void Drive(RoutineRecord record) =>
        new RoutineRun(new RoutineSession(context, _cluster, _hosts, record)).Drive();
}
