using System.Net;
using Mainstay.Agents;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Protection;

/// <summary>Changes a service that is protected already. Only the parts that differ start or stop.</summary>
public sealed partial class ServiceProtection
{
    /// <summary>The members that have to start. The cluster finds a running unit or a mounted file system by its probe.</summary>
    private static List<NewPrimitive> PartsToStart(ProtectionPlan plan, ServiceDifference difference, ServiceHost home)
    {
        var stopped = home.Survey.Units.Where(unit => !unit.IsActive).Select(unit => unit.Name).ToList();
        return [.. plan.Members.Where(member => member.Agent == ServiceGroup.AddressAgent ? difference.ChangesAddress : IsMissing(member))];

        bool IsMissing(NewPrimitive member) => plan.NewMembers.Contains(member) && (member.Agent == ServiceGroup.AnchorAgent
            || (member.Agent.Standard == AgentStandard.Systemd && stopped.Contains(UnitDefinition.NameOf(member.Agent.Type))));
    }

    private bool IsActive(ProtectionPlan plan) => ResourceStatus.Find(ClusterFacts.ReadLive(Context, isBrief: true).State, plan.Name)
        .SelectMany(ResourceStatus.Primitives)
        .All(ResourceStatus.IsActive);

    private void PrepareChange(ClusterFacts cluster, ProtectionPlan plan, ServiceDifference difference)
    {
        var members = ResourceStatus.Find(cluster.State, plan.Name).SelectMany(ResourceStatus.Primitives);
        if (difference.ChangesParts && members.Any(member => !member.IsManaged))
        {
            throw CommandFailure.Of(
                "protect-change-unmanaged", $"the cluster does not manage {plan.Name:group} now: end the maintenance, and repeat this");
        }

        if (plan.Home is not { } home || difference.Present.Ip == plan.Wish.Ip) return;
        if (!IPAddress.TryParse(difference.Present.Ip, out var old)) return;
        var bound = FindListeners(plan, home.Name).Where(socket => socket.Port.Address == $"{old}").Select(socket => socket.Resource);
        var listening = difference.Present.Members.Where(member => bound.Contains(member.Id, StringComparer.Ordinal));
        difference.Restarted = [.. listening.Select(PresentService.UnitOf).OfType<string>()];
    }

    private void ApplyChange(ProtectionPlan plan, ServiceDifference difference)
    {
        var steps = new RepeatableSteps(session, Message.Of(
            "protect-change-unfinished", $"the change of {plan.Name:group} is not complete: run the command again"));
        steps.Take(Message.Of("protect-step-change", $"Changing {plan.Name:group}"), () =>
        {
            Change(plan, UnitChange.Stop, isAtHome: false);
            Change(plan, UnitChange.Disable, isAtHome: false);
            if (plan.Home is { } home) TryParts(plan, difference, home);
            Edit(plan, group => group.Change(plan, difference));
            Change(plan, UnitChange.Disable, isAtHome: true);

            // A unit that has left the node meanwhile must not get the drop-in there.
            if (plan.Home is { } kept && !difference.Leaves(kept.Name)) Change(plan, UnitChange.AddDropIn, isAtHome: true);
            Settle();
        });
    }

    /// <summary>Starts the new parts beside the running service, and tries its check. A failure brings back the earlier parts.</summary>
    private void TryParts(ProtectionPlan plan, ServiceDifference difference, ServiceHost home)
    {
        var parts = PartsToStart(plan, difference, home);
        var isPinned = parts.Count > 0 || difference.RemovedUnits.Count > 0;

        // The earlier parts stop before the new ones are proven, and only this command can bring them back.
        using var deferral = isPinned ? session.DeferInterruption() : null;

        // A new unit may need the port of the one that it replaces.
        if (isPinned) Edit(plan, group => group.BeginChange(home.Name, _wish, difference.RemovedUnits));
        IEnumerable<string> restarted = [];
        try
        {
            if (isPinned) Settle();
            if (parts.Count > 0) Edit(plan, group => group.StartBeside(home.Name, parts));
            if (parts.Count > 0 || difference.Present.HasStage) AwaitGroup(ServiceGroup.StageOf(plan.Name));
            restarted = difference.Restarted;
            Restart(restarted, home);
            var hasStarted = difference.Restarted.Count > 0 || parts.Exists(part => part.Agent.Standard == AgentStandard.Systemd);
            if (difference.ChangesCheck || difference.ChangesParts)
            {
                RequireAnswer(plan, home.Name, hasStarted ? StartingAnswerSeconds : RunningAnswerSeconds);
            }
        }
        catch (CommandFailure) when (isPinned && !difference.Present.HasStage)
        {
            RollBack(plan, difference, home, restarted);
            throw;
        }
    }

    private void RollBack(ProtectionPlan plan, ServiceDifference difference, ServiceHost home, IEnumerable<string> restarted)
    {
        Edit(plan, group => group.Withdraw(difference.Present));
        if (difference is { ChangesAddress: true, Present.AddressMember.Id: { } address })
        {
            // A failed start of the new address would keep the old one away from this node.
            ResourceCleanup.RunExactly(Context, new CleanupScope { Resource = address });
        }

        // The new units have to give up their ports before the earlier ones start.
        Settle();
        if (difference.RemovedUnits.Count > 0)
        {
            Edit(plan, group => group.Reinstate(home.Name, difference.RemovedUnits));
            Settle();
        }

        Edit(plan, group => group.EndChange(difference.Present.Members.Select(member => member.Id)));
        Settle();

        // These units have failed without the earlier address, or do not listen on it.
        var restart = Peers.Try(home.Name, _ =>
        {
            Restart(restarted, home);
            return true;
        });
        session.Emit(restart.Failure is null && IsActive(plan)
            ? Report.Info("protect-change-rolled-back", $"The change is rolled back, and {plan.Name:group} runs with its earlier parts.")
            : Report.Warning(
                "protect-rolled-back-down",
                $"the change is rolled back, but {plan.Name:group} does not run: 'mainstay explain {plan.Name:_}' says why"));
    }

    // The monitor of a unit waits for a restart, and counts no failure.
    private void Restart(IEnumerable<string> units, ServiceHost home)
    {
        foreach (var unit in units) session.Peers.Tell([home.Name], OwnCalls.ChangeUnit.With(new(unit, UnitChange.Restart)).Call);
    }
}
