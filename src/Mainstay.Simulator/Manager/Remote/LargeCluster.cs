using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager;

/// <summary>Three members and many remote nodes. Each resource may run on two remote nodes, and is probed only there.</summary>
internal sealed class LargeCluster
{
    private const int Members = 3;

    /// <summary>A plan takes longer the more remote nodes there are, and the inputs that arrive meanwhile make one batch.</summary>
    private const int RemotesPerTurnMs = 10;

    private const int PollMs = 1000;
    private const long PhaseMaxMs = 3_600_000;

    private readonly List<string> _services = [];
    private readonly SimCluster _cluster;

    public LargeCluster(int remotes, int resourcesPerNode, ITransitionPlanner planner)
    {
        List<string> names = [.. Enumerable.Range(1, remotes).Select(number => $"remote{number}")];
        var plans = new ServicePlans { MonitorSeconds = 30 };
        plans.AddDevice(Members, isUnfencing: false, names);
        for (var index = 0; index < remotes; index++)
        {
            plans.AddConnection(names[index]);
            for (var number = 1; number <= resourcesPerNode; number++)
            {
                var id = $"{names[index]}-svc{number}";
                _services.Add(id);
                plans.AddSingle(id);
                plans.Locate(id, names[index], "100", discovery: "exclusive");
                plans.Locate(id, names[(index + 1) % remotes], "50", discovery: "exclusive");
            }
        }

        _cluster = new SimCluster(Members, plans.ToXml(Members), planner: planner)
        {
            IsLogging = false,
            TurnMs = remotes / RemotesPerTurnMs,
        };
        foreach (var name in names) _cluster.AddRemote(id => new SimRemoteHost(_cluster, id, name));
    }

    public IReadOnlyList<string> Violations => _cluster.Violations;

    public ExcuseCounts Excused => _cluster.Excused;

    public TimeSpan SimulatedTime => TimeSpan.FromMilliseconds(_cluster.Now);

    public void Start()
    {
        _cluster.StartAll();
        Recover();
    }

    /// <summary>A remote host loses its power. It boots again when it is fenced, and gets its resources back.</summary>
    public void LoseRemote()
    {
        _cluster.Remotes[0].PowerOff();
        Recover();
    }

    /// <summary>The coordinator loses its power for good, and with it a third of the connections.</summary>
    public void LoseMember()
    {
        var boots = _cluster.Remotes.Sum(host => host.Boot);
        var member = _cluster.Nodes.Single(node => node.Name == node.Core.GetStatus().Coordinator);
        member.RestartsAfterFencing = false;
        member.PowerOff();
        Recover();
        if (_cluster.Remotes.Sum(host => host.Boot) != boots) _cluster.Violate("HEALTHY-2", "a healthy remote node was fenced");
    }

    private void Recover()
    {
        var end = _cluster.Now + PhaseMaxMs;
        do
        {
            _cluster.RunFor(PollMs);
            if (_cluster.Now > end) _cluster.Violate("LIVE-1", "the cluster has not recovered within an hour");
        }
        while (Violations.Count == 0 && !IsWell());
    }

    private bool IsWell() =>
        _cluster.Remotes.TrueForAll(host => host.Owners.Count == 1)
        && _cluster.Remotes.Sum(host => host.Agents.Services.Count(service => service.Life == ServiceLife.Up)) == _services.Count
        && _cluster.Nodes.TrueForAll(node => !node.IsRunning || node.Core.State?.IsIdle == true);
}
