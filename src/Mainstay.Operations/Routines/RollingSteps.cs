using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>The steps that take a node out of the cluster and bring it back.</summary>
internal sealed class RollingSteps(RoutineSession session)
{
    private string Node => session.Node;

    public void Check()
    {
        AwaitStandbys();
        session.RefuseLasting(() => [.. session.Guards.BeforeTurn(Node), .. session.Guards.OfHealth()]);

        // This may be another driver than the one that has checked the hosts at the beginning.
        session.Hosts.CheckReady(Node, RoutinePlan.Reboots(session.Record));
        var view = session.Cluster.View();
        List<string> members = [.. view.Nodes.Where(node => node.IsOnline).Select(node => node.Name)];
        session.Save((record, _) => record with { Places = view.Services, Members = members });
    }

    public void Drain()
    {
        if (!session.Cluster.View().Node(Node).IsStandby)
        {
            // A resumption may come long after the check.
            session.Refuse(session.Guards.BeforeTurn(Node));
            session.Save((record, cib) =>
            {
                RoutineEdits.SetAttribute(cib, record.Node, "standby", "on");
                return record with { OwnsStandby = true };
            });
        }

        session.RefuseLasting(() => session.Guards.BeforeStop(session.Record));
        if (!session.Cluster.View().IsOnline(Node)) session.Refuse([RoutineGuards.Offline(Node)]);
    }

    public void Stop()
    {
        session.Refuse(session.Guards.BeforeStop(session.Record));
        session.Hosts.StopDaemons(Node);
        session.Await(
            () => !session.Cluster.View().IsOnline(Node),
            Message.Of("routine-not-left", $"{Node:node} has not left the cluster"));
    }

    public void Run()
    {
        StopIfBack();
        var job = session.Record.Id;
        var boot = session.Hosts.BootOf(Node);
        var output = new JobOutput(session.Hosts, Node, job, PrintOutput);
        session.Hosts.StartJob(Node, job);
        session.Await(
            () => output.Poll() || session.Hosts.BootOf(Node) != boot,
            Message.Of("routine-command-runs", $"the command has not ended on {Node:node}, and may still run"));
        if (output.ExitCode == 0) return;
        if (output.ExitCode is not { } code)
        {
            throw CommandFailure.Of("routine-command-cut-off", $"{Node:node} has rebooted before the command ended");
        }

        throw CommandFailure.Of(
            "routine-command-failed",
            $"the command has failed on {Node:node} with exit status {code:status}; its output is in "
            + $"{LiveRoutineHosts.FolderOf(job):folder} there");
    }

    public void Reboot()
    {
        var boot = "";
        session.Await(
            () =>
            {
                boot = session.Hosts.BootOf(Node);
                return true;
            },
            Message.Of("routine-no-boot", $"{Node:node} has not booted again"));
        session.Save((record, _) => record with { Boot = record.Boot ?? boot });
        if (session.Record.Boot != boot) return;

        // The command of this turn may just have installed a kernel.
        session.Refuse(session.Hosts.AgainstReboot(Node));
        StopIfBack();
        session.Hosts.Reboot(Node);
        session.AwaitBoot();
    }

    public void Start()
    {
        session.Hosts.StartDaemons(Node);
        session.Await(
            () => session.Cluster.View().IsOnline(Node),
            Message.Of("routine-not-joined", $"{Node:node} has not joined: 'mainstay doctor' looks for the reason"));
        session.Settle();

        // The node is still in standby. Afterwards, a service that prefers it would stop elsewhere and fail there.
        if (session.Record.Step != RoutineStep.Start) return;
        session.RefuseLasting(() => session.Guards.OfHealth().Where(surprise => surprise.UnfitNode == Node));
    }

    public void Release()
    {
        session.Save(RoutineEdits.EndStandby);
        session.Settle();
    }

    public void Return()
    {
        // Services must not be drawn to a node that has come back in a bad state.
        Verify();
        var displaced = Displaced();
        if (displaced.Count == 0) return;
        session.Edit(cib => displaced.ForEach(place => RoutineEdits.Constrain(cib, place, "INFINITY")));
        session.Settle();
        session.Edit(RoutineEdits.RemoveConstraints);
        session.Settle();
        foreach (var place in Displaced())
        {
            session.Context.Emit(Report.Warning(
                "routine-not-returned",
                $"{place.Id:resource} does not stay on {place.Home:node}: 'mainstay explain {place.Id:_}' says why"));
        }
    }

    public void Verify()
    {
        AwaitStandbys();
        session.RefuseLasting(() => session.Guards.AfterTurn(session.Record));
    }

    // A copy can take far longer than the time that other surprises get to pass.
    private void AwaitStandbys()
    {
        var late = session.Cluster.CatchingUp();
        if (late.Count == 0) return;
        foreach (var copy in late)
        {
            session.Context.Emit(Report.Info("routine-awaits-standby", $"The work waits for a standby. {copy:reason}"));
        }

        session.Await(
            () => session.Cluster.CatchingUp().Count == 0,
            Message.Of(
                "routine-standby-behind", "a standby has not caught up: see 'mainstay database status' or 'mainstay volume status'"));
    }

    // The command, a boot or an administrator may have started the daemons again.
    private void StopIfBack()
    {
        if (session.Cluster.View().IsOnline(Node)) Stop();
    }

    private void PrintOutput(string line) =>
        session.Context.Emit(Report.Info("routine-output", $"  {Node:node}| {line:line}"));

    private List<ServicePlace> Displaced()
    {
        var view = session.Cluster.View();
        var placed = session.Record.Places.Where(place => place.Home is not null);
        return [.. placed.Where(place => view.Service(place.Id) is { } now && now.Home != place.Home)];
    }
}
