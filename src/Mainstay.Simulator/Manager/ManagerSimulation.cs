using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// One simulated cluster's life: the managers' real core and the real scheduler over a simulated ring, agents, devices, disks and people.
/// Episodes of trouble, each followed by recovery, a check of everything, and calm in which nothing may happen.
/// </summary>
public sealed class ManagerSimulation
{
    /// <summary>
    /// How long recovery may take once all trouble is over: agents that hang are killed, and the coordinator gives up on lost ones.
    /// </summary>
    private const long RecoveryMaxMs = 300_000;

    /// <summary>How long a cluster may take to go on without a coordinator that hangs.</summary>
    private const long ReplaceMaxMs = 60_000;
    private const long PollMs = 200;
    private const long InquiryAfterMs = 30_000;
    private const int SettleMs = 2000;
    private const int EpisodePlansMax = 1500;

    private readonly ManagerScenario _scenario;
    private readonly SimCluster _cluster;
    private readonly ServicePlans _plans;
    private readonly TroubledPlanner _planner;
    private readonly SimOperator _operator;
    private readonly ManagerFaults _faults;
    private readonly RestChecker _rest;
    private readonly FailoverCounter _failovers;
    private readonly HistoryDigest _history;
    private readonly Prng _random;
    private readonly CarrierLosses? _carrier;
    private long _slowest;

    private ManagerSimulation(ulong seed, ManagerScenario scenario, TextWriter? trace, bool isLogging)
    {
        _scenario = scenario;
        _random = new Prng(seed, stream: 2);
        _planner = new TroubledPlanner(new RealPlanner(), scenario.Mutation);
        _plans = scenario is { Remote: { } remote, Combined: null } ? remote.Compose(scenario.Nodes) : Compose(scenario);
        var combined = scenario.Combined is { } features ? new CombinedConfiguration(scenario, features, _plans) : null;
        var xml = combined?.Xml ?? _plans.ToXml(scenario.Nodes);
        var isTwoNode = scenario.Combined?.Has(CombinedFeature.TwoNode) == true;
        _cluster = new SimCluster(scenario.Nodes, xml, (int)seed, _planner)
        {
            IsTwoNode = isTwoNode,
            WaitsForAll = isTwoNode,
            IsLogging = isLogging,
            Trace = trace,
            Mutation = scenario.Mutation,
            Courses = new AgentCourses(new Prng(seed, stream: 3)),
        };

        if (scenario.HasRealRing) _cluster.Ring = new RealRing(_cluster, new Prng(seed, stream: 20));
        scenario.Remote?.Equip(_cluster);
        _cluster.Nodes.ForEach(node => node.OwnProtocol = scenario.Protocol);

        // On a real host the manager starts some time after the ring daemon.
        _cluster.Devices.ManagerStartMs = seed % 2 == 0 ? 0 : 300;
        _cluster.Scores = new PromotionScores(_cluster, new Prng(seed, stream: 4));
        foreach (var service in _plans.Services)
        {
            if (service.Kind is ServiceKind.Clone or ServiceKind.Promotable) _cluster.Shared.Add(service.Id);
            if (service.Kind == ServiceKind.Promotable) _cluster.Scores.Resources.Add(service.Id);
            if (service.Kind == ServiceKind.Hopeless) _cluster.Courses.Hopeless[service.Id] = 5;
        }

        var settings = scenario.Remote is null ? Settings.For(_plans, scenario.Nodes) : Settings.ForRemotes(_cluster.Remotes);
        _operator = new SimOperator(_cluster, combined?.Edits ?? settings, xml, new Prng(seed, stream: 5));
        _faults = new ManagerFaults(_cluster, scenario, _operator, _planner, new Prng(seed, stream: 6));
        if (_cluster.Ring is RealRing ring) _carrier = new CarrierLosses(_cluster, ring, _faults.Counts, new Prng(seed, stream: 21));
        _rest = _cluster.Add(new RestChecker(_planner));
        _failovers = _cluster.Add(new FailoverCounter());
        _history = _cluster.Add(new HistoryDigest());
        _cluster.Add(new MigrationChecker());
        _cluster.Add(new CoverageChecker());
        _cluster.Add(new HealthyNodeChecker { CountsExcuses = scenario.Combined is null });
        if (scenario.SelfFencing is { } setup)
        {
            setup.Equip(_cluster);
            _cluster.Add(new WokenNodeChecker());
        }

        if (scenario.Combined is not null)
        {
            scenario.Combined.Equip(_cluster);
            _cluster.Add(new InterruptionChecker(_plans, _cluster.Add(new HostTroubles())));
            if (isTwoNode) _cluster.Add(new SplitChecker());
            if (scenario.Combined.Has(CombinedFeature.Deletions)) _cluster.Add(new DeletionChecker());
            _cluster.Note($"SWITCHED ON {scenario.SwitchedOn}");
        }
        else if (scenario.Remote is not null)
        {
            _cluster.Add(new HealthyRemoteChecker());
        }
    }

    /// <summary>Runs a scenario.</summary>
    /// <param name="seed">The seed: with the code it says everything.</param>
    /// <param name="scenario">What is simulated.</param>
    /// <param name="trace">Gets one line per event; may be null.</param>
    /// <param name="isLogging">Whether the result has the latest lines of the log.</param>
    /// <param name="record">Opens the flight recording of a manager that starts, by node name and number of its run; may be null.</param>
    public static ManagerSimulationResult Run(
        ulong seed, ManagerScenario scenario, TextWriter? trace, bool isLogging, Func<string, int, Stream>? record = null)
    {
        var simulation = new ManagerSimulation(seed, scenario, trace, isLogging || trace is not null);
        if (record is not null) simulation._cluster.Recording = node => record(node.Name, node.Run);
        simulation.Live();
        foreach (var node in simulation._cluster.Nodes) node.EndRecording();
        return new ManagerSimulationResult
        {
            Seed = seed,
            SwitchedOn = scenario.SwitchedOn,
            HasRealRing = scenario.HasRealRing,
            Violations = simulation._cluster.Violations,
            Excused = simulation._cluster.Excused,
            SimulatedTime = TimeSpan.FromMilliseconds(simulation._cluster.Now),
            Failovers = simulation._failovers.Count,
            Faults = simulation._faults.Counts,
            EventCount = simulation._cluster.EventCount,
            PlanCount = simulation._planner.Count,
            SlowestRecovery = TimeSpan.FromMilliseconds(simulation._slowest),
            HistoryHash = simulation._history.Value,
            Log = simulation._cluster.Log,
        };
    }

    /// <summary>
    /// S a single resource, G a group with a follower, C two clones one after the other, P a promotable clone with an address, M one that
    /// migrates, F a follower pair, H one that can never start, U a fence device that has to let nodes in, R a guest node.
    /// </summary>
    private static ServicePlans Compose(ManagerScenario scenario)
    {
        var plans = new ServicePlans { FailureTimeoutSeconds = scenario.FailureTimeoutSeconds };
        if (scenario.Combined is null && scenario.SelfFencing is not { HasFenceDevice: false })
        {
            plans.AddDevice(scenario.Nodes, isUnfencing: scenario.Services.Contains('U', StringComparison.Ordinal));
        }

        if (scenario.SelfFencing is { } setup)
        {
            if (setup.HasWatchdogs) plans.Options[SelfFencingFaults.Option] = SelfFencingFaults.Automatic;
            if (setup.OutageSeconds > 0) plans.Options[ClusterOptions.OutageTolerance] = $"{setup.OutageSeconds}s";
            if (setup.Freezes) plans.Options["no-quorum-policy"] = "freeze";
        }

        foreach (var letter in scenario.Services)
        {
            switch (letter)
            {
                case 'S': plans.AddSingle("db"); break;
                case 'G': plans.AddGroup("grp", "ip", "web"); break;
                case 'C':
                    plans.AddClone("net", isInterleaved: true);
                    plans.AddClone("app", isInterleaved: true, after: "net");
                    break;
                case 'P': plans.AddPromotable("pg", notifies: true, address: "vip"); break;
                case 'M': plans.AddMigratable("vm", scenario.Nodes); break;
                case 'F':
                    plans.AddSingle("lead");
                    plans.AddSingle("tail");
                    plans.Follow("tail", "lead");
                    break;
                case 'R': plans.AddGuest("guest"); break;
                case 'U': break;
                case 'H': plans.AddSingle("never", ServiceKind.Hopeless); break;
                default: throw new ArgumentOutOfRangeException(nameof(scenario), letter, "no such service");
            }
        }

        return plans;
    }

    private void Live()
    {
        try
        {
            _cluster.StartAll();
            if (!Recover("after the start")) return;
            _carrier?.Begin();
            var end = (long)_scenario.Length.TotalMilliseconds;
            while (_cluster.Now < end && _cluster.Violations.Count == 0)
            {
                var plans = _planner.Count;
                var failures = _cluster.Courses!.Failures;
                Suffer();
                _faults.Heal();
                if (!Recover("after the faults") || !Replace()) return;
                CheckPlans(_planner.Count - plans, _cluster.Courses.Failures - failures);
                Rest();
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            _cluster.Violate("CRASH", exception.ToString());
        }
    }

    /// <summary>LIVE-3: an action that fails at once on an unconnected remote node must not cause one plan after another.</summary>
    private void CheckPlans(long count, long failedActions)
    {
        const int PlansPerFailure = 5;
        var limit = EpisodePlansMax + (failedActions * PlansPerFailure);
        if (_scenario.Remote is not null && count > limit) _cluster.Violate("LIVE-3", $"{count} plans for one episode");
    }

    private void Suffer()
    {
        var end = _cluster.Now + _random.Between(_scenario.EpisodeMs / 4, _scenario.EpisodeMs);
        do
        {
            _faults.Make();
            _cluster.RunFor(Math.Min(DrawPauseMs(), Math.Max(1, end - _cluster.Now)));
            _cluster.CheckReplicas();
        }
        while (_cluster.Now < end && _cluster.Violations.Count == 0);
    }

    /// <summary>Many races last only while the first actions after a fault are running. Bursts aim at that time.</summary>
    private long DrawPauseMs()
    {
        const int BurstMs = 50;
        var isBurst = _scenario.BurstPercent > 0 && _random.Below(100) < _scenario.BurstPercent;
        return isBurst ? _random.Between(1, BurstMs) : 1 + _random.Exponential(_scenario.FaultPeriodMs);
    }

    /// <summary>LIVE-1: when all trouble is over, everything runs again within the bound and the cluster comes to rest.</summary>
    private bool Recover(string when)
    {
        var since = _cluster.Now;
        var cleaned = false;
        var isLate = false;
        while (true)
        {
            if (_cluster.Violations.Count > 0) return false;
            var problem = _faults.SelfFencing?.Restore() == false ? "self-fencing cannot be switched on" : WhatIsWrong();
            if (problem is null && _faults.Combined?.LiftBans() == true) problem = "a failure cannot be cleaned up";
            if (problem is null)
            {
                _slowest = Math.Max(_slowest, _cluster.Now - since);
                if (!IsSettled()) continue;

                // A fork may have undone an order without stopping anything.
                _operator.ReadForks();
                if (_operator.IsContent) break;
                continue;
            }

            if (_cluster.Now - since > RecoveryMaxMs + _cluster.Ring.HoldOutAfter(since) + ExtraResetWaitMs())
            {
                Describe();
                _cluster.Violate("LIVE-1", $"{problem} {RecoveryMaxMs / 1000} s {when}");
                return false;
            }

            isLate = _cluster.Now - since > RecoveryMaxMs;
            Restart();
            if (_cluster.Now - since > InquiryAfterMs) _operator.ReadForks();
            if (_cluster.Now - since > InquiryAfterMs) _faults.Remote?.ConfirmUnfenceable();
            if (_cluster.Now - since > InquiryAfterMs) RebootUnfenceable();
            if (!_operator.IsContent) _operator.Restore();
            else if (!cleaned && _cluster.Now - since > 5000) cleaned = Clean(since);
            _cluster.RunFor(PollMs);
        }

        if (isLate) _cluster.LetPass(Excuses.LongerRecovery, $"the recovery {when} took more than {RecoveryMaxMs / 1000} s");
        _cluster.CheckReplicas();
        _operator.Check();
        _cluster.Note($"RECOVERED");
        _cluster.Notify(static checker => checker.Recovered());
        _faults.Combined?.TakeSnapshots();
        foreach (var node in _cluster.Nodes) node.HasLostTime = false;
        return _cluster.Violations.Count == 0;
    }

    /// <summary>On a slow ring, a remote host promises a later reset than usual. Its services must not start elsewhere before.</summary>
    private long ExtraResetWaitMs()
    {
        // The members record a longer promise before the host gets it, and must wait for it even if the host has died first.
        var recorded = _cluster.Nodes
            .Where(node => node.IsRunning)
            .SelectMany(node => node.Core.State?.RemoteNodes ?? [])
            .Select(node => node.Remote!.Facts?.SelfResetMs ?? 0);
        var longestMs = _cluster.Remotes.Select(host => host.LongestPromiseMs).Concat(recorded).Append(RemoteResets.AutomaticMs).Max();
        return SelfFencingBounds.WaitMs(longestMs) - SelfFencingBounds.WaitMs(RemoteResets.AutomaticMs);
    }

    /// <summary>Whether all stays well until every monitor has had its turn.</summary>
    private bool IsSettled()
    {
        var actions = _rest.ActionCount;
        _cluster.RunFor((_plans.MonitorSeconds * 1000) + SettleMs);
        return _rest.ActionCount == actions && WhatIsWrong() is null;
    }

    /// <summary>A cleanup skips a node that is shutting down. If a stop has failed there and nothing can fence it, people must.</summary>
    private void RebootUnfenceable()
    {
        if (_scenario.SelfFencing is not { HasFenceDevice: false }) return;
        foreach (var node in _cluster.Nodes.Where(node => node.IsRunning && node.Core.GetShutdownProgress().HasFailedStop))
        {
            if (node.Watchdog.Device.Works || node.Core.State?.FindNode(node.Name) is not { IsShuttingDown: true }) continue;
            _cluster.LetPass(Excuses.RecoveryWithReboot, $"{node.Name} cannot finish its shutdown, and cannot be fenced");
            node.PowerOff();
        }
    }

    /// <summary>People start what has been shut down, and reboot a host whose manager refuses to run on.</summary>
    private void Restart()
    {
        _faults.Remote?.Heal();
        foreach (var node in _cluster.Nodes)
        {
            if (node.IsRunning) continue;
            if (node is { ExitCode: > 0, IsPowered: true })
            {
                _cluster.LetPass(Excuses.RecoveryWithReboot, $"{node.Name} needs a reboot");
                node.PowerOff();
            }

            node.PowerOn();
            node.StartManager();
        }
    }

    /// <summary>LIVE-2: a coordinator that hangs is replaced: what fails meanwhile is recovered without it.</summary>
    private bool Replace()
    {
        if (!_scenario.Faults.Contains(ManagerFault.DeadCoordinator)) return true;
        var name = _cluster[1].Core.GetStatus().Coordinator;
        var coordinator = _cluster.Nodes.Find(node => node.Name == name);
        var service = _cluster.Nodes.Where(node => node != coordinator).SelectMany(node => node.Agents.Services)
            .FirstOrDefault(service => service.Life == ServiceLife.Up && _plans.IsSingle(service.Id));
        if (coordinator is null || service is null) return true;
        _faults.Counts[(int)ManagerFault.DeadCoordinator]++;
        _cluster.Disturb(coordinator.Name);
        coordinator.HangManager(long.MaxValue / 4);
        service.Node.Agents.Crash(service.Id);
        if (!_cluster.TryRunUntil(() => _cluster.Where(service.Id).Count > 0, ReplaceMaxMs))
        {
            _cluster.Violate("LIVE-2", $"{service.Id} is down for {ReplaceMaxMs / 1000} s while the coordinator, {name}, hangs");
        }

        _faults.Heal();
        return Recover("after the coordinator hung");
    }

    private void Rest()
    {
        // Each failure that expires causes a plan, and may start its monitor again. The calm begins after the last one.
        // The reconnect interval of a connection is its failure timeout.
        var reconnectSeconds = _scenario.Remote is { } remote && HasFailedConnection() ? remote.ReconnectSeconds : 0;
        var expirySeconds = Math.Max(_scenario.FailureTimeoutSeconds, reconnectSeconds);
        if (expirySeconds > 0) _cluster.RunFor((expirySeconds * 1000) + SettleMs);

        var length = _random.Between(Math.Min(60_000, _scenario.CalmMs / 2), _scenario.CalmMs);
        _rest.Begin();
        _cluster.RunFor(length);
        _carrier?.AwaitEnd();
        _rest.End();
        if (WhatIsWrong() is { } problem) _cluster.Violate("REST-3", $"{problem} after {length / 1000} s of calm");
    }

    private bool HasFailedConnection() => _cluster.Nodes[0].Core.State!.RingNodes.Any(node =>
        _cluster.Remotes.Exists(remote => ReplicatedState.EntryOf(node, remote.Name, "last_failure") is not null));

    /// <summary>What the members think, for the log.</summary>
    private void Describe()
    {
        foreach (var node in _cluster.Nodes.Where(node => node.IsRunning))
        {
            var status = node.Core.GetStatus();
            var state = node.Core.State?.Data;
            _cluster.Note(
                $"{node.Name} is {status.Mode}, coordinator {status.Coordinator}, quorate {status.IsQuorate}, idle {status.IsIdle}, "
                + $"transition {status.TransitionId}, position {state?.Position}, trigger {state?.LastTrigger}, "
                + $"planned {state?.Transition.Base}, "
                + $"in flight {string.Join(' ', status.Pending.Select(action => $"{action.Key}@{action.Node}"))}");
        }
    }

    /// <summary>People forgive failures of agents, once the last has shown: who has failed too often runs nowhere until then.</summary>
    private bool Clean(long since)
    {
        if (_cluster.Hosts.Any(node => node.Agents.IsBusySince(since))) return false;

        // A daemon that still shuts down for a lost owner refuses all members, and their starts of its connection are yet to fail.
        if (_cluster.Remotes.Exists(host => host is { IsRunning: true, IsListening: false })) return false;
        if (_cluster.Nodes.Find(node => node.IsRunning && node.Core.Mode == ReplicaMode.Member) is not { } node) return false;
        _cluster.Note($"CLEANUP");
        if (node.Core.GetAttributes().Any(attribute => attribute.Name.StartsWith("fail-count-", StringComparison.Ordinal)))
        {
            _cluster.LetPass(Excuses.RecoveryWithCleanup, "failures are cleaned up before the cluster has recovered");
        }

        node.Ask(id => new CleanUp(id, Resource: null, Node: null, Operation: null, IntervalMs: null, IsRefresh: false), _ => { });
        return true;
    }

    /// <summary>Null: everything runs where it should, and every member says that the cluster is idle.</summary>
    private string? WhatIsWrong()
    {
        if (!_operator.IsContent) return "the configuration cannot be put right";
        foreach (var node in _cluster.Nodes)
        {
            if (!node.IsRunning) return $"the manager of {node.Name} does not run";
        }

        if (_faults.Remote?.WhatIsWrong() is { } problem) return problem;
        var cloneSize = _scenario.Remote is null ? _cluster.Nodes.Count : _cluster.Remotes.Count;
        foreach (var service in _plans.Services)
        {
            var copies = _cluster.Hosts.Count(node => node.Agents.IsActive(service.Id));
            var wanted = service.Kind switch { ServiceKind.Single => 1, ServiceKind.Hopeless => 0, _ => service.Copies ?? cloneSize };
            if (copies != wanted) return $"{service.Id} has {copies} copies instead of {wanted}";
            var promoted = _cluster.Hosts.Count(node => node.Agents.IsPromoted(service.Id));
            if (service.Kind == ServiceKind.Promotable && promoted != 1) return $"{service.Id} has {promoted} promoted copies";
        }

        if (_cluster.Hosts.Any(node => node.Agents.IsBusy)) return "agents are at work";
        if (_cluster.Ring.IsSilent) return "the ring is forming";
        if (_cluster.Devices.Running > 0) return "a fence device is at work";
        if (_cluster.Nodes.Exists(node => node.Core.AwaitsFencingRetry)) return "a fencing will be tried again";
        var coordinators = _cluster.Nodes.Select(node => node.Core.GetStatus().Coordinator).Distinct(StringComparer.Ordinal).Count();
        if (coordinators != 1) return "the members name different coordinators";
        return _cluster.IsIdle() ? null : "the cluster is not idle";
    }
}
