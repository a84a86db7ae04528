using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Takeover;

/// <summary>Begins, resumes or reverses a takeover, and runs its steps.</summary>
/// <param name="context">The caller, who gets the progress.</param>
/// <param name="hosts">The nodes.</param>
/// <param name="request">What is asked.</param>
public sealed class TakeoverDriver(OperationContext context, ITakeoverHosts hosts, TakeoverRequest request)
{
    /// <summary>Runs until the target manages the cluster, or throws at the first surprise.</summary>
    /// <remarks>If that surprise has left the cluster without managers, the stack that ran before is brought back first.</remarks>
    public void Run()
    {
        try
        {
            DeadNodes.LeaveOut(hosts, request.Without);
            ClaimAndDrive();
        }
        catch (CommandFailure failure) when (failure.Reports.Any(IsAboutLostNode))
        {
            throw new CommandFailure([.. failure.Reports, DeadNodes.Hint]);
        }
    }

    private static bool IsAboutLostNode(Report report) => report.Message.Code == "takeover-unreachable";

    // After any other failure, a node is out of reach or still at work, or the administrator has intervened.
    private static bool IsFaultOfStack(CommandFailure failure) =>
        failure.Reports[0].Message.Code is "takeover-command-failed" or "takeover-timeout";

    private void ClaimAndDrive()
    {
        using var claim = hosts.Claim();
        var journal = new TakeoverJournal(hosts);
        DeadNodes.RequireFit(journal.Latest, request);
        try
        {
            DriveOrReturn(journal);
        }
        catch (CommandFailure failure) when (journal.Latest is { Step: not TakeoverStep.Done } record)
        {
            var state = new Report(ReportSeverity.Info, TakeoverProgress.Stopped(record));
            throw new CommandFailure([.. failure.Reports, state]);
        }
    }

    private void DriveOrReturn(TakeoverJournal journal)
    {
        var steps = new TakeoverSteps(context, hosts, journal, request);
        try
        {
            Drive(journal, steps);
        }
        catch (CommandFailure failure) when (IsFaultOfStack(failure))
        {
            if (!NeedsReturn(journal, steps)) throw;
            foreach (var report in failure.Reports) context.Emit(report);
            throw Return(journal);
        }
    }

    private bool NeedsReturn(TakeoverJournal journal, TakeoverSteps steps)
    {
        // A return has nowhere to return to.
        if (journal.Latest is not { ReversedAt: null } record || record.Target != request.Target) return false;
        try
        {
            // A node that has rebooted has lost the claim, and would refuse every change.
            return hosts.Nodes.All(hosts.IsClaimed) && steps.HasLeftNoManager();
        }
        catch (CommandFailure)
        {
            // A node that cannot be asked may run a manager. The first failure is the one to report.
            return false;
        }
    }

    /// <summary>Brings back the stack that ran before, and returns the failure with which the command ends.</summary>
    private CommandFailure Return(TakeoverJournal journal)
    {
        var failed = journal.Current;
        var step = TakeoverProgress.Title(failed.Step);
        context.Emit(Report.Warning(
            "takeover-unwatched", $"no manager of {failed.Target:stack} watches the services, so the command reverses the change"));

        // The missing vote may be the very fault, and what the administrator has accepted concerns the other stack.
        var back = request with { Target = failed.Replaced, AcceptsChanges = false, MayLackVotes = true };
        try
        {
            new TakeoverDriver(context, hosts, back).Drive(journal, new TakeoverSteps(context, hosts, journal, back));
        }
        catch (CommandFailure failure)
        {
            var summary = Report.Error(
                "takeover-return-failed",
                $"the change to {failed.Target:stack} has failed, and the return to {back.Target:earlier} needs your help");
            return new CommandFailure([.. failure.Reports, summary]);
        }

        return CommandFailure.Of(
            "takeover-returned",
            $"the change to {failed.Target:stack} has failed at step {step:step}.\n"
            + $"The cluster has returned to {back.Target:earlier}. Remove the cause of the first error, and begin again.");
    }

    private void Drive(TakeoverJournal journal, TakeoverSteps steps)
    {
        if (journal.Latest is { Step: not TakeoverStep.Done } unfinished)
        {
            RequireSameNodes(unfinished);
            if (unfinished.Target == request.Target) Resume(journal, steps);
            else Reverse(journal);
        }
        else if (hosts.Nodes.All(node => hosts.IsInstalled(node, request.Target)))
        {
            // The last write of an interrupted command may have reached only some nodes.
            if (journal.Latest is { } finished) journal.Write(finished);
            context.Emit(Report.Info("takeover-needless", $"All nodes have {request.Target:stack} already."));
            return;
        }
        else
        {
            Begin(journal);
        }

        while (journal.Current.Step is var step and not TakeoverStep.Done)
        {
            context.Emit(Report.Info("takeover-step", $"Step {TakeoverProgress.Title(step):step}"));
            steps.Run(step);
            journal.Write(journal.Current with { Step = step + 1 });
        }

        steps.ReportResult();
    }

    private void Begin(TakeoverJournal journal)
    {
        if (request.AcceptsChanges)
        {
            throw CommandFailure.Of(
                "takeover-nothing-to-accept", "--accept-changes is only for a takeover that has stopped: leave it out");
        }

        var ring = RequireCheck();
        Fetch();
        var nodes = hosts.Nodes.Select(node => hosts.ReadStartup(node, request.Target)).ToList();
        var record = new TakeoverRecord(TakeoverRecord.CurrentFormat, request.Target, TakeoverStep.Freeze, nodes)
        {
            MaintenanceMode = hosts.ReadCib(hosts.Nodes[0]).MaintenanceMode,
            IntroducesNodes = request.Target == ClusterStack.Mainstay && !request.SkipsNodeAgent,
        };
        journal.Write(PrepareRing(record, ring));
    }

    private TakeoverRecord PrepareRing(TakeoverRecord record, RingPlan ring)
    {
        if (ring.Change != RingSwitch.Converted) return record with { RingSwitch = ring.Change };
        var key = ring.NeedsNewKey ? PeerFiles.NewKey() : null;
        foreach (var node in hosts.Nodes)
        {
            if (ring.ConvertedConf is { } conf) hosts.PrepareConversion(node, conf, key);
            else hosts.PrepareReturn(node);
        }

        return record with { RingSwitch = ring.Change, Format = TakeoverRecord.ConversionFormat };
    }

    private void Resume(TakeoverJournal journal, TakeoverSteps steps)
    {
        var record = journal.Current with { LeftOut = request.Without };
        context.Emit(Report.Info("takeover-resuming", $"Resuming the change to {record.Target:stack}"));
        journal.Write(record);
        if (record.Step == TakeoverStep.Freeze) journal.Write(PrepareRing(record, RequireCheck()));
        if (record.Step <= TakeoverStep.StartManagers || record.Snapshot is null) return;

        // A node may have rebooted, so an earlier verification no longer counts.
        steps.Run(TakeoverStep.StartManagers);
        if (record.Step == TakeoverStep.Release && hosts.ReadCib(hosts.Nodes[0]).IsFrozen)
        {
            journal.Write(record with { Step = TakeoverStep.Verify });
        }
    }

    private void Reverse(TakeoverJournal journal)
    {
        // The reversal of a return is the original change again.
        TakeoverStep? reversedAt = journal.Current.ReversedAt is null ? journal.Current.Step : null;
        var record = journal.Current with { Target = request.Target, LeftOut = request.Without, ReversedAt = reversedAt };
        if (record.Step == TakeoverStep.Release)
        {
            throw CommandFailure.Of(
                "takeover-too-late", "the change is at its last step: finish it before you reverse it");
        }

        context.Emit(Report.Info("takeover-reversing", $"Returning to {record.Target:stack}"));
        if (record.Step == TakeoverStep.Freeze)
        {
            // No daemon was touched, so only maintenance mode has to be restored.
            journal.Write(record with { Step = TakeoverStep.Release, Snapshot = null });
            return;
        }

        Fetch();
        journal.Write(record with { Step = TakeoverStep.StopManagers });
    }

    private RingPlan RequireCheck()
    {
        context.Emit(Report.Info("takeover-check", "Checking the cluster"));
        var obstacles = new List<Report>();
        var (findings, ring) = TakeoverCheck.Survey(hosts, request.Target);
        foreach (var finding in findings)
        {
            if (finding.Severity == TakeoverSeverity.Note) context.Emit(new(ReportSeverity.Warning, finding.Detail));
            else obstacles.Add(new Report(ReportSeverity.Error, finding.Detail));
        }

        if (obstacles.Count == 0) return ring;
        obstacles.Add(Report.Info("takeover-refused", "This command has not changed the cluster."));
        throw new CommandFailure(obstacles);
    }

    private void Fetch()
    {
        context.Emit(Report.Info("takeover-fetch", "Copying the packages to the nodes"));
        foreach (var node in hosts.Nodes.Where(node => !hosts.IsInstalled(node, request.Target)))
        {
            hosts.Fetch(node, request.Target);
        }
    }

    private void RequireSameNodes(TakeoverRecord record)
    {
        var names = record.Nodes.Select(node => node.Name).ToHashSet(StringComparer.Ordinal);
        if (names.SetEquals(hosts.Nodes.Concat(request.Without))) return;
        throw CommandFailure.Of(
            "takeover-nodes-changed",
            $"the change began with {Message.Join(ListStyle.And, names):nodes}: restore that list in corosync.conf");
    }
}
