using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// The steps of a takeover, which are the same in both directions. Managers of two stacks would fence each other. So
/// all managers are blocked before a package changes, and no block is lifted until all nodes have the new packages.
/// </summary>
internal sealed class TakeoverSteps(
    OperationContext context, ITakeoverHosts hosts, TakeoverJournal journal, TakeoverRequest request)
{
    private TakeoverRecord Record => journal.Current;

    private TakeoverCib Snapshot => TakeoverCib.Parse(Record.Snapshot!, context.Now);

    private TakeoverCib LatestCib => Record.LaterCib is { } later ? TakeoverCib.Parse(later, context.Now) : Snapshot;

    private bool StaysInMaintenance => CibBoolean.IsTrue(Record.MaintenanceMode);

    /// <summary>
    /// Whether the takeover has left the cluster without a manager that is of any use. Until the configuration is loaded, that
    /// includes managers that are empty or do not answer.
    /// </summary>
    public bool HasLeftNoManager() => Record.Step switch
    {
        TakeoverStep.StopManagers or TakeoverStep.Verify => !hosts.Nodes.Any(hosts.RunsManager),
        var step when LeavesManagersIdle(step) => !hosts.Nodes.Any(node => TryReadCib(node)?.AgentUsers.Any() == true),
        _ => false,
    };

    public void Run(TakeoverStep step)
    {
        Action work = step switch
        {
            TakeoverStep.Freeze => Freeze,
            TakeoverStep.StopManagers => StopManagers,
            TakeoverStep.ChangePackages => ChangePackages,
            TakeoverStep.StartManagers => StartManagers,
            TakeoverStep.Load => Load,
            TakeoverStep.Verify => Verify,
            TakeoverStep.Release => Release,
            _ => throw new ArgumentOutOfRangeException(nameof(step)),
        };
        work();
    }

    /// <summary>Looks at the services once more, now that their monitors run.</summary>
    public void ReportResult()
    {
        context.Emit(Report.Info("takeover-finished", $"The change to {Record.Target:stack} is finished."));
        if (Record.Snapshot is null) return;
        foreach (var node in Record.LeftOut)
        {
            context.Emit(Report.Warning(
                "takeover-left-out",
                $"{node:node} was left out, and may have the other stack: keep it off until you reinstall it"));
        }

        hosts.WaitUntilIdle();
        var cib = ReadCib();
        var unseen = StaysInMaintenance ? Unseen(cib) : [];
        var differences = Differences(cib, unseen);
        if (differences.Count == 0 && unseen.Count > 0)
        {
            context.Emit(Report.Warning(
                "takeover-remote-unchecked",
                $"The services on the members run where they ran before. The cluster cannot see "
                + $"{Message.Join(ListStyle.And, unseen):resources} until maintenance mode ends."));
        }
        else if (differences.Count == 0)
        {
            context.Emit(Report.Info("takeover-in-place", "All services run where they ran before."));
        }
        else if (request.AcceptsChanges && !cib.Failures.Any())
        {
            foreach (var difference in differences) context.Emit(difference.AsWarning());
        }
        else
        {
            throw new CommandFailure(differences);
        }
    }

    // In these steps, a manager has either no configuration, or the saved one in maintenance mode. Its stop touches no service.
    private static bool LeavesManagersIdle(TakeoverStep? step) =>
        step is TakeoverStep.ChangePackages or TakeoverStep.StartManagers or TakeoverStep.Load;

    private static void RequireFrozen(TakeoverCib cib)
    {
        if (cib.IsFrozen) return;
        throw CommandFailure.Of(
            "takeover-not-frozen",
            "maintenance mode is off, so the next step could stop services: "
            + "run 'crm_attribute --name maintenance-mode --update true'");
    }

    private void Freeze()
    {
        hosts.WaitUntilIdle();
        hosts.SetMaintenanceMode("true");
        hosts.WaitUntilIdle();
        foreach (var node in hosts.Nodes) hosts.MarkBoot(node);
        WaitUntilOnline();
        var cib = ReadCib();
        RequireFrozen(cib);
        journal.Write(Record with { Snapshot = cib.Document.ToXml(), SavedEpoch = cib.Epoch });
    }

    private void StopManagers()
    {
        foreach (var node in hosts.Nodes) hosts.BlockManagers(node);
        var mayBeSilent = LeavesManagersIdle(Record.ReversedAt);
        foreach (var node in hosts.Nodes.Where(hosts.RunsManager))
        {
            var cib = mayBeSilent ? TryReadCib(node) : hosts.ReadCib(node);
            if (cib is null) continue;
            RequireFrozen(cib);
            if (HasChangeToKeep(cib))
            {
                journal.Write(Record with { LaterCib = cib.Document.ToXml(), SavedEpoch = cib.Epoch });
            }

            hosts.StopManager(node);
        }

        // This ends the managers that do not answer, and those that systemd is about to start again.
        if (Record.ReversedAt is null) return;
        foreach (var node in hosts.Nodes) hosts.StopManager(node);
    }

    // A new manager may still be empty, and the manager of a rebooted node may be behind.
    private bool HasChangeToKeep(TakeoverCib cib)
    {
        if (Record.SavedEpoch is not { } saved) return cib.AgentUsers.Any();
        var hasSameTickets = cib.Tickets.SequenceEqual<XNode>(LatestCib.Tickets, XNode.EqualityComparer);
        return cib.Epoch > saved || (cib.Epoch == saved && !hasSameTickets);
    }

    private void ChangePackages()
    {
        if (hosts.Nodes.FirstOrDefault(hosts.RunsManager) is { } active)
        {
            throw CommandFailure.Of(
                "takeover-manager-runs",
                $"a resource manager runs on {active:node} in spite of the block: stop it in maintenance mode");
        }

        if (hosts.Nodes.FirstOrDefault(hosts.DependsOnRing) is { } dependent)
        {
            throw CommandFailure.Of(
                "takeover-ring-needed",
                $"sbd or DLM runs on {dependent:node}, and would get the node reset when the ring stops: stop that daemon");
        }

        journal.Write(Record with { SavedEpoch = null });

        // If an earlier attempt has split the ring, the daemons that still run have settings with which no new one can join them.
        if (Record.RingSwitch == RingSwitch.OneByOne && IsRingSplit()) journal.Write(Record with { RingSwitch = RingSwitch.Together });
        if (Record.RingSwitch != RingSwitch.OneByOne) StopAllRings();
        foreach (var node in hosts.Nodes)
        {
            if (Record.RingSwitch == RingSwitch.Converted) hosts.ExchangeRingFiles(node, Record.Target);
            if (!hosts.IsInstalled(node, Record.Target)) hosts.Install(node, Record.Target);
            hosts.SetStateAside(node, Record.Target);
            hosts.StartRing(node, Record.Target);
            WaitFor(
                Message.Of("takeover-wait-ring", $"{node:node} has not joined the ring: see 'corosync-quorumtool'"),
                () => HasJoined(node));
            context.Emit(Report.Info(
                "takeover-node-changed", $"  {node:node} has {Record.Target:stack} and is in the ring"));
        }
    }

    private bool IsRingSplit()
    {
        var rings = hosts.Nodes.Select(hosts.ReadRing).OfType<RingSight>().ToList();
        return rings.Exists(ring => ring.Members < rings.Count);
    }

    // No manager runs, so nothing reacts to the loss of quorum.
    private void StopAllRings()
    {
        foreach (var node in hosts.Nodes) hosts.StopRing(node, Record.Target);
        context.Emit(Report.Info("takeover-rings-stopped", "  all ring daemons have stopped"));
    }

    // A node that has rebooted may have no ring daemon until its turn comes.
    private bool HasJoined(string node) =>
        hosts.ReadRing(node)?.Members == hosts.Nodes.Count(other => hosts.ReadRing(other) is not null);

    private void StartManagers()
    {
        if (hosts.Nodes.FirstOrDefault(node => !hosts.IsInstalled(node, Record.Target)) is { } other)
        {
            throw CommandFailure.Of(
                "takeover-package-gone", $"{other:node} no longer has {Record.Target:stack}: install it again");
        }

        foreach (var node in hosts.Nodes) hosts.StartRing(node, Record.Target);
        if (Record.LeftOut.Count > 0) StopWaitingForDeadNodes();
        WaitForAllVotes();
        foreach (var node in hosts.Nodes) hosts.StartManager(node, Record.Target);
        WaitUntilOnline();

        // Otherwise the cluster would fence a dead node, and a reboot powers it on with the wrong stack.
        foreach (var node in Record.LeftOut) hosts.ConfirmOff(node);
    }

    // The last node of two has restarted its ring, and would wait for the other one forever.
    private void StopWaitingForDeadNodes()
    {
        WaitForRings(_ => true);
        if (hosts.ReadRing(hosts.Nodes[0]) is { IsQuorate: false }) hosts.CancelWaitForAll(hosts.Nodes[0]);
    }

    private void Load()
    {
        // The attributes come first, because agents read and correct them in their probes.
        var snapshot = Snapshot;
        foreach (var node in hosts.Nodes) RestoreAttributes(node, snapshot.AttributesOf(node));

        // After an interruption the configuration may be there already, and somebody may have changed it since.
        var running = ReadCib();
        if (!running.AgentUsers.Any()) hosts.Load(LatestCib.WithVersionOf(running).WithinSchemaOf(running));
    }

    private void RestoreAttributes(string node, Dictionary<string, string> attributes)
    {
        // An old promotion score could get a copy with stale data promoted.
        if (hosts.HasRebooted(node))
        {
            context.Emit(Report.Warning(
                "takeover-rebooted", $"{node:node} has rebooted, so its transient attributes are not restored"));
            return;
        }

        foreach (var present in ReadCib().AttributesOf(node).Keys) attributes.Remove(present);
        hosts.SetAttributes(node, attributes);
        WaitFor(
            Message.Of("takeover-wait-attributes", $"the CIB lacks attributes of {node:node}: see 'crm_mon -1A'"),
            () => attributes.Keys.All(ReadCib().AttributesOf(node).ContainsKey));
    }

    private void Verify()
    {
        WaitForAllVotes();
        WaitUntilOnline();
        hosts.WaitUntilIdle();
        var cib = ReadCib();
        var surprises = Differences(cib, Unseen(cib));
        var snapshot = Snapshot;
        var planned = StaysInMaintenance ? [] : hosts.Simulate(cib.WithoutMaintenanceMode());
        var actions = planned.Where(action => !snapshot.IsReconnection(action)).ToList();
        if (actions.Count > 0)
        {
            surprises.Add(Report.Error(
                "takeover-would-act",
                $"{Record.Target:stack} would run {Message.Join(ListStyle.And, actions):actions}"));
        }

        if (surprises.Count > 0 && !request.AcceptsChanges)
        {
            surprises.Add(Report.Info(
                "takeover-accept-hint", "Correct the cause, or add --accept-changes to let the cluster act."));
            throw new CommandFailure(surprises);
        }

        foreach (var surprise in surprises) context.Emit(surprise.AsWarning());
    }

    private void Release()
    {
        var living = Record.Nodes.ExceptBy(Record.LeftOut, node => node.Name, StringComparer.Ordinal);
        foreach (var node in living) hosts.RestoreStartup(node, Record.Target);
        hosts.SetMaintenanceMode(Record.MaintenanceMode);
        if (Record.Target != ClusterStack.Mainstay) return;
        if (Record.IntroducesNodes && !request.SkipsNodeAgent) IntroduceNodes();
        foreach (var node in hosts.Nodes.Where(hosts.LogsAsPacemaker))
        {
            context.Emit(Report.Warning(
                "takeover-journal-name",
                $"Until {node:node} reboots, its journal has the manager under Pacemaker's unit: use 'journalctl -t mainstay-manager'"));
        }
    }

    // The cluster protects its services without node agents, so a closed port must not keep the takeover from its end.
    private void IntroduceNodes()
    {
        try
        {
            hosts.IntroduceNodes();
            context.Emit(Report.Info("takeover-introduced", "  the node agents run, and the nodes know each other"));
        }
        catch (CommandFailure failure) when (failure.Reports[0].Message.Code is "takeover-command-failed" or "takeover-node-slow")
        {
            context.Emit(Report.Warning(
                "takeover-not-introduced",
                $"'health' and drills cannot reach all nodes yet, because {failure.Reason:reason}\n"
                + $"Open TCP port 2224 between the nodes, and check the result with 'mainstay pcsd status'."));
        }
    }

    /// <summary>The services on remote and guest nodes to which the new managers have not connected yet.</summary>
    private List<string> Unseen(TakeoverCib cib) => [.. Snapshot.PlacesOn(node => node.IsRemoteOrGuest && !cib.IsOnline(node.Name))];

    private List<Report> Differences(TakeoverCib cib, List<string> unseen)
    {
        var before = Snapshot.Places.Except(unseen, StringComparer.Ordinal).ToList();
        return
        [
            .. before.Except(cib.Places, StringComparer.Ordinal).Select(place =>
                Report.Error("takeover-service-gone", $"{place:resource} ran before, and does not run now")),
            .. cib.Places.Except(before, StringComparer.Ordinal).Select(place =>
                Report.Error("takeover-service-new", $"{place:resource} runs now, and did not run before")),
            .. cib.Failures.Distinct(StringComparer.Ordinal).Select(failure => Report.Error(
                "takeover-failure", $"{failure:resource} has failed: repair it, and run 'crm_resource --cleanup'")),
        ];
    }

    private TakeoverCib ReadCib() => hosts.ReadCib(hosts.Nodes[0]);

    private TakeoverCib? TryReadCib(string node)
    {
        try
        {
            return hosts.RunsManager(node) ? hosts.ReadCib(node) : null;
        }
        catch (CommandFailure failure) when (failure.Reports[0].Message.Code == "takeover-command-failed")
        {
            return null;
        }
    }

    // No option waives quorum, because a cluster without it stops all services when maintenance mode ends.
    private void WaitForAllVotes()
    {
        var mayLackVotes = request.AcceptsChanges || request.MayLackVotes || Record.LeftOut.Count > 0;
        WaitForRings(ring => mayLackVotes ? ring.IsQuorate : ring.HasAllVotes);
    }

    private void WaitForRings(Func<RingSight, bool> isReady) => WaitFor(
        Message.Of(
            "takeover-votes-missing",
            "the vote of a node or of the quorum device is missing: see 'corosync-quorumtool'"),
        () => hosts.Nodes.All(node => hosts.ReadRing(node) is { } ring
            && ring.Members == hosts.Nodes.Count
            && isReady(ring)));

    private void WaitUntilOnline() => WaitFor(
        Message.Of("takeover-wait-online", "not all nodes are online: see 'crm_mon -1'"),
        () => hosts.Nodes.All(hosts.RunsManager) && AreAllOnline());

    private bool AreAllOnline()
    {
        try
        {
            return hosts.Nodes.All(ReadCib().IsOnline);
        }
        catch (CommandFailure)
        {
            // A manager that has just started does not answer yet.
            return false;
        }
    }

    private void WaitFor(Message complaint, Func<bool> holds)
    {
        var start = context.Clock.GetTimestamp();
        while (!holds())
        {
            if (context.Clock.GetElapsedTime(start) > request.Timeout)
            {
                throw CommandFailure.Of(
                    "takeover-timeout", $"after {request.Timeout.TotalSeconds:seconds} s, {complaint:reason}");
            }

            hosts.Pause();
        }
    }
}
