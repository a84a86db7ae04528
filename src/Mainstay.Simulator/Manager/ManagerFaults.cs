namespace Mainstay.Simulator.Manager;

/// <summary>Makes trouble of the kinds a scenario has, and ends it.</summary>
internal sealed class ManagerFaults
{
    private static readonly ManagerFault[] Sudden =
    [
        ManagerFault.ServiceCrash, ManagerFault.FalseAlarm, ManagerFault.PowerLoss, ManagerFault.ManagerKill, ManagerFault.ManagerHang,
        ManagerFault.HostPause, ManagerFault.Partition, ManagerFault.Blip, ManagerFault.RingRestart, ManagerFault.Disk, ManagerFault.Device,
        ManagerFault.Agents, ManagerFault.Scheduler, ManagerFault.Changes, ManagerFault.Shutdown,
    ];

    private readonly SimCluster _cluster;
    private readonly Prng _random;
    private readonly SimOperator _operator;
    private readonly TroubledPlanner _planner;
    private readonly List<ManagerFault> _kinds;
    private readonly PromiseFaults? _promises;
    private readonly int _longestSplitMs;
    private readonly SortedSet<uint> _isolated = [];
    private readonly SortedDictionary<uint, int> _sides = [];

    public ManagerFaults(SimCluster cluster, ManagerScenario scenario, SimOperator people, TroubledPlanner planner, Prng random)
    {
        _cluster = cluster;
        _random = random;
        _operator = people;
        _planner = planner;
        _kinds = [.. scenario.Faults.Where(Sudden.Contains)];
        _longestSplitMs = scenario.SelfFencing is null ? 60_000 : 200_000;
        if (scenario.SelfFencing is { } setup)
        {
            SelfFencing = new SelfFencingFaults(cluster, setup, random);
            _kinds.AddRange(scenario.Faults.Where(SelfFencingFaults.Kinds.Contains));
            _promises = new PromiseFaults(cluster, people, setup, random);
            _kinds.AddRange(scenario.Faults.Where(PromiseFaults.Kinds.Contains));
        }

        if (scenario.Remote is not null)
        {
            Remote = new RemoteFaults(cluster, people, random);
            _kinds.AddRange(scenario.Faults.Where(RemoteFaults.Kinds.Contains));
        }

        if (scenario.Combined is not null)
        {
            Combined = new CombinedFaults(cluster, people, random);
            _kinds.AddRange(scenario.Faults.Where(CombinedFaults.Kinds.Contains));
        }

        // A killed manager moves no service: enough of them to come in between.
        if (scenario.Profile == ManagerProfile.Failover) _kinds.AddRange(_kinds.Where(kind => kind != ManagerFault.ManagerKill).ToList());
    }

    /// <summary>The faults of a cluster that fences by watchdogs; null in any other.</summary>
    public SelfFencingFaults? SelfFencing { get; }

    /// <summary>The faults of a cluster with remote nodes; null in any other.</summary>
    public RemoteFaults? Remote { get; }

    /// <summary>The faults of the profile <c>combined</c>; null in any other.</summary>
    public CombinedFaults? Combined { get; }

    /// <summary>How many of each kind there were.</summary>
    public long[] Counts { get; } = new long[Enum.GetValues<ManagerFault>().Length];

    /// <summary>One fault; some last a while.</summary>
    public void Make()
    {
        if (_kinds.Count == 0) return;
        var kind = _kinds[_random.Below(_kinds.Count)];
        Counts[(int)kind]++;
        _cluster.Notify(checker => checker.FaultDrawn(kind));
        var owner = Combined is null || _random.Below(2) == 0 ? Remote?.AnyOwner() : null;
        var node = owner ?? _cluster.Nodes[_random.Below(_cluster.Nodes.Count)];
        Announce(kind, node);
        switch (kind)
        {
            case ManagerFault.ServiceCrash: CrashService(); break;
            case ManagerFault.FalseAlarm: RaiseFalseAlarm(); break;
            case ManagerFault.PowerLoss: CutPower(node); break;
            case ManagerFault.ManagerKill: KillManager(node); break;
            case ManagerFault.ManagerHang: node.HangManager(_random.Between(50, 300_000)); break;
            case ManagerFault.HostPause: PauseHost(node); break;
            case ManagerFault.Partition: Split(_random.Between(100, _longestSplitMs)); break;
            case ManagerFault.ChangesInSplit: SplitAmidChanges(); break;
            case ManagerFault.Blip: Split(0); break;
            case ManagerFault.RingRestart: RestartRing(node); break;
            case ManagerFault.Disk: SpoilDisk(node); break;
            case ManagerFault.Device: SpoilDevices(); break;
            case ManagerFault.Agents: SpoilAgents(); break;
            case ManagerFault.Scheduler: _planner.FailNext(_random.Between(1, 4)); break;
            case ManagerFault.Shutdown: ShutDown(node); break;
            case ManagerFault.Changes: _operator.Change(); break;
            case var _ when RemoteFaults.Kinds.Contains(kind): Remote?.Make(kind, node); break;
            case var _ when CombinedFaults.Kinds.Contains(kind): Combined?.Make(kind, node); break;
            case var _ when PromiseFaults.Kinds.Contains(kind): _promises?.Make(kind, node); break;
            default: SelfFencing?.Make(kind, node); break;
        }
    }

    /// <summary>All trouble is over; who is down starts.</summary>
    public void Heal()
    {
        _cluster.Note($"HEAL");
        foreach (var node in _cluster.Nodes.Where(node => node.IsHung || node.IsPaused)) _cluster.Disturb(node.Name);
        _cluster.Devices.Mood = DeviceMood.Works;
        _cluster.Courses?.Heal();
        _planner.Heal();
        SelfFencing?.Heal();
        _promises?.Heal();
        Remote?.Heal();
        Combined?.Heal();
        _isolated.Clear();
        _sides.Clear();
        foreach (var node in _cluster.Nodes)
        {
            node.IsDiskFull = false;
            node.DiskDelayMs = 3;
            node.Agents.FailOnce.Clear();
            node.Spare();
            node.Resume();
            node.EndHang();
            node.StartRing();
        }

        Form();
        foreach (var node in _cluster.Nodes)
        {
            node.PowerOn();
            node.StartManager();
        }
    }

    /// <summary>Tells the checkers whom a fault concerns, unless they learn that from the fault itself or from its effects.</summary>
    private void Announce(ManagerFault kind, SimNode node)
    {
        switch (kind)
        {
            case ManagerFault.ManagerHang or ManagerFault.HostPause or ManagerFault.RingRestart or ManagerFault.Disk:
            case ManagerFault.PowerLoss or ManagerFault.ManagerKill or ManagerFault.Shutdown:
                _cluster.Disturb(node.Name);
                break;
            case ManagerFault.ServiceCrash or ManagerFault.FalseAlarm or ManagerFault.Agents or ManagerFault.Changes:
            case ManagerFault.Device or ManagerFault.DeviceUnreachable or ManagerFault.Scheduler or ManagerFault.ClockStep:
            case ManagerFault.AgentReload or ManagerFault.Deletion or ManagerFault.DeletionAtRestart:
            case var _ when RemoteFaults.Kinds.Contains(kind):
                break;
            default:
                _cluster.Disturb();
                break;
        }
    }

    private SimService? AnyService()
    {
        List<SimService> running =
            [.. _cluster.Hosts.SelectMany(node => node.Agents.Services).Where(service => service.Life == ServiceLife.Up)];
        return running.Count == 0 ? null : running[_random.Below(running.Count)];
    }

    private void CrashService()
    {
        if (AnyService() is not { } service) return;
        service.Node.Agents.Crash(service.Id);
    }

    private void RaiseFalseAlarm()
    {
        if (AnyService() is not { } service) return;
        _cluster.Note($"FALSE ALARM {service.Id} on {service.Node.Name}");
        _cluster.Disturb(service.Id);
        service.Node.Agents.FailMonitor(service.Id);
    }

    private void CutPower(SimNode node)
    {
        var back = _random.Below(8) == 0 ? _random.Between(50, SimRing.NoticeMs) : _random.Between(500, 200_000);
        node.PowerOff(isMissed: back > SimRing.NoticeMs);
        _cluster.At(back, node.PowerOn);
    }

    private void KillManager(SimNode node)
    {
        if (_random.Below(2) == 0) node.KillManager();
        else node.KillManagerAfter((int)_random.Between(1, 40));
        var back = _random.Below(4) == 0 ? _random.Between(2000, 60_000) : _random.Between(50, 2000);
        _cluster.At(back, node.StartManager);
    }

    private void PauseHost(SimNode node)
    {
        if (!node.IsPowered || node.IsPaused) return;
        var boot = node.Boot;
        node.Pause();
        var length = _random.Between(100, 120_000);
        if (length > 1000 && _cluster.Ring is ModelRing)
        {
            // Longer than the token's timeout: the others form a ring without it.
            _cluster.At(1000, () =>
            {
                if (node.Boot == boot && node.IsPaused && _isolated.Add(node.Id)) Form();
            });
        }

        _cluster.At(length, () =>
        {
            if (node.Boot != boot) return;
            node.Resume();
            Rejoin(node);
        });
    }

    private void Rejoin(SimNode node) => _cluster.At(_random.Between(50, 2000), () =>
    {
        if (!node.IsPaused && _isolated.Remove(node.Id)) Form();
    });

    private void SplitAmidChanges()
    {
        _operator.Touch();
        _cluster.RunFor(_random.Between(0, 5));
        Split(_random.Between(100, 30_000));
        foreach (var pauseMaxMs in (int[])[5, 20, 100, 1000, 5000])
        {
            _cluster.RunFor(_random.Between(0, pauseMaxMs));
            _operator.Touch();
        }
    }

    private void Split(long ms)
    {
        var isOne = _random.Below(2) == 0;
        var alone = _random.Below(_cluster.Nodes.Count);
        for (var index = 0; index < _cluster.Nodes.Count; index++)
        {
            _sides[_cluster.Nodes[index].Id] = isOne ? (index == alone ? 1 : 0) : _random.Below(2);
        }

        Form();
        _cluster.At(ms, () =>
        {
            _sides.Clear();
            Form();
        });
    }

    /// <summary>The ring forms as it now can.</summary>
    private void Form()
    {
        _cluster.Note($"RING {string.Join(' ', _cluster.Nodes.Select(node => $"{node.Id}:{SideOf(node)}"))}");
        _cluster.Ring.Reconfigure(SideOf);
    }

    private int SideOf(SimNode node) => _isolated.Contains(node.Id) ? 100 + (int)node.Id : _sides.GetValueOrDefault(node.Id);

    private void RestartRing(SimNode node)
    {
        var back = _random.Between(200, _random.Below(4) == 0 ? SimRing.NoticeMs : 10_000);
        node.StopRing(isMissed: back > SimRing.NoticeMs);
        _cluster.At(back, node.StartRing);
    }

    private void SpoilDisk(SimNode node)
    {
        if (_random.Below(2) == 0) node.IsDiskFull = true;
        else node.DiskDelayMs = (int)_random.Between(100, 5000);
        _cluster.At(_random.Between(1000, 60_000), () =>
        {
            node.IsDiskFull = false;
            node.DiskDelayMs = 3;
        });
    }

    private void SpoilDevices()
    {
        // After a device has lied, no interruption could be called needless.
        var mayLie = Combined is null && _random.Below(5) == 0;
        _cluster.Devices.Mood = (DeviceMood)_random.Between(1, mayLie ? 5 : 4);
        _cluster.Note($"DEVICES {_cluster.Devices.Mood}");
        _cluster.At(_random.Between(1000, 600_000), () => _cluster.Devices.Mood = DeviceMood.Works);
    }

    private void SpoilAgents()
    {
        if (_cluster.Courses is not { } courses) return;
        courses.SlowChance = _random.Below(2) * (int)_random.Between(10_000, 900_000);
        courses.FailChance = _random.Below(2) * (int)_random.Between(10_000, 300_000);
        courses.HangChance = _random.Below(2) * (int)_random.Between(10_000, 100_000);
        _cluster.Note($"AGENTS slow {courses.SlowChance}, fail {courses.FailChance}, hang {courses.HangChance}");
        _cluster.At(_random.Between(1000, 60_000), courses.Heal);
    }

    private void ShutDown(SimNode node)
    {
        if (!node.IsRunning || node.IsHung || node.IsPaused) return;
        _cluster.Note($"SHUT DOWN {node.Name}");
        node.Ask(id => new Mainstay.Manager.Core.ShutDown(id), _ => _cluster.Disturb(node.Name));
        _cluster.At(_random.Between(5000, 120_000), node.StartManager);
    }
}
