using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>The steps that cause a fault on purpose, and measure what follows.</summary>
internal sealed class DrillSteps(RoutineSession session)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(50);

    // A cluster at rest may still promote a replica after its next monitor.
    private static readonly TimeSpan s_grace = TimeSpan.FromMinutes(1);

    private string Node => session.Node;

    private TimeProvider Clock => session.Context.Clock;

    private long Now => session.Context.Now.ToUnixTimeSeconds();

    /// <summary>Fences the drained node.</summary>
    public void Fence()
    {
        // An earlier attempt may have left the node out, and only the fencing of a member proves something.
        if (!session.Cluster.View().IsOnline(Node)) new RollingSteps(session).Start();
        RememberBoot();
        session.Refuse(session.Guards.BeforeStop(session.Record));
        var hasFailedBefore = false;
        session.Edit(cib =>
        {
            hasFailedBefore = FencingProof.Read(cib, Node, Now).UnfinishedSince is not null;
            FencingProof.Begin(cib, Node, Now);
        });

        // That write can wait for a long time, and it does so just when another node is in trouble.
        RefuseBeforeFencing(() => session.Guards.BeforeStop(session.Record), removesMark: !hasFailedBefore);
        var result = RequestFencing();
        RefuseSurvivor();
        Keep(result);
    }

    /// <summary>Waits until the fenced host has booted, which completes the proof.</summary>
    public void Boot()
    {
        session.AwaitBoot();

        // A device that also hits another node has not passed.
        session.Refuse(RoutineGuards.LostMembers(session.Record, session.Cluster.View()));
        if (session.Record.Kind == RoutineKind.Drill) RecordProof();
        else TryRemove(ReservedRecords.UnprovenAttribute);
    }

    /// <summary>Bans the service from its node until it runs elsewhere.</summary>
    public void Move()
    {
        Measure(place =>
        {
            session.Edit(cib => RoutineEdits.Constrain(cib, place, "-INFINITY"));
            return new DrillResult(Node);
        });
        session.Settle();
        session.Edit(RoutineEdits.RemoveConstraints);
    }

    /// <summary>Fences the node while the service runs on it.</summary>
    public void Crash()
    {
        DrillResult? fencing = null;
        try
        {
            Measure(_ => fencing = RequestFencing());
        }
        finally
        {
            // This check comes last, because a call to a dead host would delay the measurement. A survivor can be the
            // reason why the measurement has failed, and is the worse news.
            if (fencing is not null)
            {
                RefuseSurvivor();
                var hasHitOthers = RoutineGuards.LostMembers(session.Record, session.Cluster.View()).Any();
                if (!hasHitOthers) TryRemove(ReservedRecords.UnprovenAttribute);
            }
        }
    }

    private void RecordProof()
    {
        var device = session.Record.Results.FirstOrDefault(result => result.Node == Node)?.Device;
        DrillScope? scope = null;
        session.Edit(cib =>
        {
            FencingProof.Pass(cib, Node, Now, device);
            scope = FencingProof.Read(cib, Node, Now).Scope;
        });
        if (scope?.DescribeGap(Node) is { } gap) session.Context.Emit(new Report(ReportSeverity.Warning, gap));
    }

    /// <summary>Causes a fault unless an earlier attempt has.</summary>
    private void Measure(Func<ServicePlace, DrillResult> causeFault)
    {
        var id = session.Record.Service!;
        if (session.Record.Results.Count > 0) return;
        session.Settle();
        var place = session.Cluster.View().Service(id);
        if (place is null || place.Home != Node || WasFenced())
        {
            if (session.Record.Boot is null)
            {
                throw CommandFailure.Of("drill-service-gone", $"{id:resource} no longer runs on {Node:node}");
            }

            Keep(new DrillResult(Node));
            return;
        }

        session.Refuse(session.Guards.BeforeTurn(Node));
        var fences = session.Record.Kind == RoutineKind.FailoverByFencing;
        if (fences) new Drills(session.Context).RequireProof(Node, id);
        using var probe = session.Record.Probe is { } target ? new ConnectionProbe(target, Clock) : null;
        RememberBoot();
        if (fences) session.Edit(cib => RoutineEdits.SetAttribute(cib, Node, ReservedRecords.UnprovenAttribute, $"{Now}"));

        // Another node may have left while the probe connected or the write waited.
        RefuseBeforeFencing(() => session.Guards.BeforeTurn(Node), removesMark: fences);
        var began = Clock.GetTimestamp();
        var result = causeFault(place);
        var successor = AwaitSuccessor(place);
        result = result with { Successor = successor, RecoveryMs = MillisecondsSince(began) };
        Keep(probe is null ? result : result with { GapMs = AwaitGap(probe) });
    }

    // The service may be back on its node by the time somebody resumes the drill.
    private bool WasFenced() =>
        session.Record is { Kind: RoutineKind.FailoverByFencing, Boot: { } boot } && session.Hosts.BootOf(Node) != boot;

    private string AwaitSuccessor(ServicePlace before)
    {
        var missing = Message.Of("drill-no-failover", $"{before.Id:resource} has not started on another node");
        string? successor = null;
        AwaitRecovery(missing, () =>
        {
            var now = session.Cluster.View().Service(before.Id);
            successor = now is not null && now.ServesLike(before) ? now.Home : null;
            return successor is not null && successor != Node;
        });
        return successor!;
    }

    private long AwaitGap(ConnectionProbe probe)
    {
        var missing = Message.Of(
            "drill-probe-down", $"{session.Record.Probe:address} accepts no connection after the failover");
        AwaitRecovery(missing, () => probe.Finish() is not null);
        return (long)probe.Finish()!.Value.TotalMilliseconds;
    }

    // The service is down, so the drill does not use up its whole limit once the cluster has nothing more to do.
    private void AwaitRecovery(Message missing, Func<bool> isRecovered)
    {
        var began = Clock.GetTimestamp();
        session.Await(Poll, missing, s_poll);

        bool Poll()
        {
            var isHopeless = Clock.GetElapsedTime(began) > s_grace && session.Cluster.IsSettled();
            if (isRecovered()) return true;
            return isHopeless ? throw new UnexpectedStateException([new Surprise(null, missing)]) : false;
        }
    }

    private DrillResult RequestFencing()
    {
        var began = Clock.GetTimestamp();
        try
        {
            var device = session.Cluster.Fence(Node);
            return new DrillResult(Node) { Device = device, FenceMs = MillisecondsSince(began) };
        }
        catch (CommandFailure) when (!session.Context.Cancellation.IsCancellationRequested)
        {
            WithdrawProof();
            throw;
        }
        catch (CommandFailure)
        {
            session.Context.Emit(Report.Warning(
                "drill-fencing-goes-on",
                $"a request for fencing cannot be withdrawn, so the cluster may still fence {Node:node}"));
            throw;
        }
    }

    private void RefuseSurvivor()
    {
        if (Peers.Try(Node, session.Hosts.BootOf).Value != session.Record.Boot) return;
        WithdrawProof();
        throw CommandFailure.Of(
            "drill-node-survived",
            $"the fencing was reported as successful, but {Node:node} still runs; in a real failure this can destroy "
            + $"data: check which plug the device switches for this node");
    }

    private void RememberBoot()
    {
        var boot = session.Hosts.BootOf(Node);
        session.Save((record, _) => record with { Boot = boot });
    }

    /// <summary>A drill that stops before its fencing has not failed.</summary>
    private void RefuseBeforeFencing(Func<IEnumerable<Surprise>> find, bool removesMark)
    {
        try
        {
            session.Refuse(find());
        }
        catch (Exception error) when (removesMark && error is UnexpectedStateException or CommandFailure)
        {
            TryRemove(ReservedRecords.UnprovenAttribute);
            throw;
        }
    }

    private void WithdrawProof() => TryRemove(ReservedRecords.ProofAttribute);

    private void TryRemove(string attribute)
    {
        try
        {
            session.Edit(cib => RoutineEdits.SetAttribute(cib, Node, attribute, ""));
        }
        catch (CommandFailure failure)
        {
            // This failure must not hide that of the fencing.
            foreach (var report in failure.Reports) session.Context.Emit(report.AsWarning());
        }
    }

    private void Keep(DrillResult result)
    {
        session.Save((record, _) =>
            record with { Results = [.. record.Results.Where(earlier => earlier.Node != result.Node), result] });
        session.Context.Emit(Report.Info("drill-result", $"Result: {result.Describe(session.Record.Service):result}"));
    }

    private long MillisecondsSince(long timestamp) => (long)Clock.GetElapsedTime(timestamp).TotalMilliseconds;
}
