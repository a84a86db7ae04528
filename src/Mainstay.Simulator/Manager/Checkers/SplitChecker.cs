using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>CIB-1 for two nodes: while hosts, managers, disks and fencing work, a split must not fork the history.</summary>
internal sealed class SplitChecker : ManagerChecker
{
    private static readonly ManagerFault[] s_noReasons =
    [
        ManagerFault.Partition, ManagerFault.Blip, ManagerFault.ChangesInSplit, ManagerFault.Changes, ManagerFault.ServiceCrash,
        ManagerFault.FalseAlarm, ManagerFault.Agents, ManagerFault.AgentReload, ManagerFault.ClockStep, ManagerFault.Deletion,
        ManagerFault.PowerLoss, .. RemoteFaults.Kinds,
    ];

    private int _forks;
    private bool _mayFork;

    public override void FaultDrawn(ManagerFault kind) => _mayFork |= !s_noReasons.Contains(kind);

    /// <summary>A cluster in maintenance fences nobody, so both sides go on.</summary>
    public override void MaintenanceOrdered() => _mayFork = true;

    public override void Recovered()
    {
        var forks = Cluster.Nodes.Sum(node => node.Forks.Count);
        if (forks > _forks)
        {
            if (_mayFork) LetPass(Excuses.ForkInSplit, "two nodes have forked the history");
            else Report("CIB-1", "two nodes have forked the history, although fencing worked");
        }

        _forks = forks;
        _mayFork = false;
    }
}
