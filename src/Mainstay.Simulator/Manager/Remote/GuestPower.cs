using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Manager;

/// <summary>Gives a guest power while its machine runs. It checks nothing, but needs the same news as a checker.</summary>
internal sealed class GuestPower(SimRemoteHost guest) : ManagerChecker
{
    public override void Ended(AgentRun run)
    {
        if (run.Action.ResourceId != guest.Machine || run.ExitCode != 0) return;
        switch (run.Action.Name)
        {
            case "start":
                guest.Carrier = run.Node as SimNode;
                guest.PowerOn((int)Cluster.Random.Between(100, 3000));
                break;
            case "stop" when run.Node == guest.Carrier:
                SwitchOff();
                break;
            case "migrate_to":
                guest.Carrier = Cluster.FindHost(run.Action.Parameters.GetValueOrDefault("CRM_meta_migrate_target")) as SimNode;
                break;
            default:
                break;
        }
    }

    public override void Crashed(SimService service)
    {
        if (service.Id == guest.Machine && service.Node == guest.Carrier) SwitchOff();
    }

    public override void PoweredOff(SimHost node)
    {
        if (node == guest.Carrier) SwitchOff();
    }

    /// <summary>Whether the cluster knows that the machine is down is checked for the machine's own resource.</summary>
    private void SwitchOff()
    {
        guest.Carrier = null;
        guest.PowerOff();
        Cluster.Notify(checker => checker.Confirmed(guest));
    }
}
