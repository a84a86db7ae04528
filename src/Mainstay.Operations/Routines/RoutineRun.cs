using Mainstay.Api;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>Takes the steps of a routine that this process has claimed, and records each.</summary>
internal sealed class RoutineRun(RoutineSession session)
{
    private readonly RollingSteps _rolling = new(session);
    private readonly DrillSteps _drill = new(session);

    private RoutineRecord Record => session.Record;

    /// <summary>Drives the routine to its end.</summary>
    /// <exception cref="CommandFailure">It has stopped or was aborted.</exception>
    public void Drive()
    {
        var handover = new RoutineHandover(session);
        string? successor = null;
        try
        {
            // A command may have claimed the hosts before it could see the record.
            session.Guards.RefuseClaimedHosts(session.Hosts);
            while (Record.IsOpen && Record.Node != session.Hosts.Self.Node) TakeStep();
            if (Record.IsOpen) successor = handover.Prepare();
        }
        catch (Exception error)
            when (error is CommandFailure or HostException or UnexpectedStateException or ApiException && !session.IsDismissed)
        {
            throw Halt(error);
        }

        if (successor is not null) handover.Follow(successor);
        else Conclude();
    }

    private void TakeStep()
    {
        session.Refresh();
        session.Context.Emit(Report.Info(
            "routine-progress",
            $"[{Record.Done + 1:number}/{Record.Nodes.Count:count}] {Record.Node:node}: "
            + $"{RoutinePlan.Describe(Record.Step):step}"));
        ActionOf(Record.Step)();
        session.Save((record, cib) =>
        {
            var next = RoutinePlan.Advance(record);
            var isNodeUp = record.Step is RoutineStep.Check or RoutineStep.Drain or RoutineStep.Verify;
            var endsHere = record.IsAborting && isNodeUp && next.IsOpen;
            return endsHere ? RoutineEdits.EndStandby(next, cib).Closed(RoutineState.Aborted) : next;
        });
    }

    private Action ActionOf(RoutineStep step) => step switch
    {
        RoutineStep.Check => _rolling.Check,
        RoutineStep.Drain => _rolling.Drain,
        RoutineStep.Stop => _rolling.Stop,
        RoutineStep.Run => _rolling.Run,
        RoutineStep.Reboot => _rolling.Reboot,
        RoutineStep.Start => _rolling.Start,
        RoutineStep.Release => _rolling.Release,
        RoutineStep.Return => _rolling.Return,
        RoutineStep.Verify => _rolling.Verify,
        RoutineStep.Fence => _drill.Fence,
        RoutineStep.Boot => _drill.Boot,
        RoutineStep.Move => _drill.Move,
        RoutineStep.Crash => _drill.Crash,
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };

    private void Conclude()
    {
        new RoutineKeys(session.Context, session.Cluster, session.Hosts).Erase(Record);
        if (Record.State == RoutineState.Aborted)
        {
            throw CommandFailure.Of(
                "routine-was-aborted",
                $"an administrator has aborted the work after {Record.Done:done} of {Record.Nodes.Count:count} nodes");
        }

        session.Context.Emit(Report.Info(
            "routine-finished",
            $"'{RoutinePlan.Command(Record.Kind):command}' has finished on "
            + $"{Message.Join(ListStyle.And, Record.Nodes):nodes}"));
    }

    private CommandFailure Halt(Exception error)
    {
        var surprises = (error as UnexpectedStateException)?.Surprises ?? [];
        List<Report> reports = error switch
        {
            CommandFailure failure => [.. failure.Reports],
            HostException failure => [new PeerAnswer<bool>(Record.Node, false, failure).Error!],
            UnexpectedStateException => [.. surprises.Select(surprise => new Report(ReportSeverity.Error, surprise.Reason))],
            _ => [new Report(ReportSeverity.Error, Message.Verbatim(error.Message))],
        };
        List<string> keys = [.. surprises.Select(surprise => surprise.Key).OfType<string>()];
        RecordStop(string.Join("; ", reports), keys);
        if (Record.OwnsStandby)
        {
            reports.Add(Report.Warning("routine-stays-standby", $"{Record.Node:node} stays in standby"));
        }

        reports.ForEach(session.Context.Emit);
        return CommandFailure.Of(
            "routine-stopped",
            $"the work has stopped at {Record.Node:node} while {RoutinePlan.Describe(Record.Step):step}: run "
            + $"'mainstay cluster rolling resume' or 'mainstay cluster rolling abort' on a node that is online",
            exitCode: session.Context.Cancellation.IsCancellationRequested ? 130 : 1);
    }

    private void RecordStop(string problem, List<string> keys)
    {
        try
        {
            session.Save((record, cib) =>
            {
                RoutineEdits.RemoveConstraints(cib);

                // Nothing was done to the node yet, and a service that has started nowhere else needs it.
                if (record.Step == RoutineStep.Drain) record = RoutineEdits.EndStandby(record, cib);
                return record with
                {
                    State = RoutineState.Stopped,
                    Driver = null,
                    IsAborting = false,
                    Problem = problem,
                    Pending = keys,
                };
            });
        }
        catch (Exception error) when (error is CommandFailure or ApiException)
        {
            // The record still has the step, and the next command finds that this process has ended.
            session.Context.Emit(Report.Warning(
                "routine-stop-unrecorded", $"the reason for the stop was not recorded: {error.Message:reason}"));

            // Neither a resumption nor an abort can be stored without a quorum, and the services are down meanwhile.
            if (!Record.OwnsStandby || Record.Step is RoutineStep.Drain or RoutineStep.Release) return;
            session.Context.Emit(Report.Warning(
                "routine-vote-missing",
                $"if the cluster has lost its quorum, 'mainstay cluster start {Record.Node:node}' brings back the vote "
                + $"of the node that this work has taken out"));
        }
    }
}
