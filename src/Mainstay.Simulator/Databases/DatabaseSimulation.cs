using Mainstay.Keeping.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Databases;

/// <summary>The result of one run. The violation is null if all checks have held.</summary>
public sealed record KeeperRun(string? Violation, int Failovers, IReadOnlySet<string> CrashPoints, ExcuseCounts Excused);

/// <summary>Plays faults on a replicated database. After each storm, it must become whole again without an administrator.</summary>
public sealed class DatabaseSimulation(ulong seed, DatabaseMutation mutation = DatabaseMutation.None, TextWriter? trace = null)
{
    private const int Storms = 8;
    private const long HealingLimitMs = 900_000;

    private readonly DatabaseWorld _world = new(seed, mutation, trace);

    private bool IsSound => _world.Checker.Violation is null;

    /// <summary>Runs the seed.</summary>
    public KeeperRun Run()
    {
        _world.Log($"{_world.Hosts.Count} nodes, {_world.Policy.Mode}");
        var withAdministrators = _world.Chance(25);
        Heal();
        TryOrderlyWork();
        var orderly = _world.Checker.Failovers;
        for (var storm = 0; storm < Storms && IsSound; storm++)
        {
            PlayStorm(withAdministrators);
            Heal();
        }

        TryRestore(isWholeHost: false);
        TryRestore(isWholeHost: true);
        var checker = _world.Checker;
        return new KeeperRun(checker.Violation, checker.Failovers - orderly, _world.Faults.CrashPoints, checker.Excused);
    }

    private void Tick(int count)
    {
        for (var tick = 0; tick < count && IsSound; tick++) _world.Tick();
    }

    private void PlayStorm(bool withAdministrators)
    {
        _world.IsStormy = true;
        do
        {
            _world.Faults.PlayOne(withAdministrators);
            Tick(_world.Pick([1, 5, 20, 30, 30, 50]));
            if (_world.Chance(40)) _world.Faults.Heal(_world.Pick(_world.Hosts));
        }
        while (_world.Chance(60));

        // Rebuilds take place after the hosts have returned, and they must meet crashes too.
        if (_world.Chance(40))
        {
            _world.Hosts.ForEach(_world.Faults.Heal);
            Tick(60);
        }

        _world.IsStormy = false;
    }

    private void Heal()
    {
        _world.Log("all faults end");
        _world.Hosts.ForEach(_world.Faults.Heal);
        var limit = _world.Now + HealingLimitMs;
        HashSet<ModelHost> helped = [];
        while (IsSound && !_world.IsWhole)
        {
            Tick(2);
            _world.Checker.Require(_world.Now < limit, "the database does not become whole");
            if (_world.Hosts.Find(host => host.Report?.Phase == KeeperPhase.Held) is not { } held) continue;
            var harm = $"{held.Name} needs an administrator: {held.Report!.Problem}";
            _world.Checker.Require(_world.Faults.HasMeddled, harm);
            if (_world.Faults.HasMeddled && helped.Add(held)) _world.Checker.LetPass(Excuses.HeldAfterMeddling, harm);
            _world.Faults.Order(held);
            _world.Faults.AcceptData(held);
        }
    }

    /// <summary>
    /// The primary starts again while a port is blocked. If it has older data, no standby with newer data may count as its copy.
    /// Otherwise each standby must keep its data.
    /// </summary>
    private void TryRestore(bool isWholeHost)
    {
        Tick(10);
        if (!_world.IsWhole || _world.Primary is not { } primary) return;
        var generation = _world.Record.Generation;
        var backup = primary.Server.Applied;
        Tick(15);
        _world.Pick(_world.Hosts).Server.IsPortBlocked = true;
        Tick(_world.Pick([10, 70]));
        if (_world.Record.Generation != generation) return;
        var destructions = _world.Checker.Destructions;
        var isRestored = _world.Chance(75);
        _world.Faults.Interrupt(primary);
        if (isRestored) _world.Faults.Restore(primary, backup, isWholeHost);
        if (_world.Chance(30)) _world.Hosts.ForEach(_world.Faults.Heal);
        if (isRestored && _world.Chance(50)) PlayStorm(withAdministrators: false);
        Tick(80);
        Heal();
        var hasRestartedInPlace = !isRestored && _world.Primary == primary && _world.Record.Generation == generation + 2;
        _world.Checker.Require(!hasRestartedInPlace || _world.Checker.Destructions == destructions, "a mere restart costs a new copy");
    }

    /// <summary>A switchover must lose nothing in any mode, and the loss of one of several standbys must hold up no commit.</summary>
    private void TryOrderlyWork()
    {
        const int AmpleTicks = 40;
        Tick(AmpleTicks / 2);
        if (_world.Primary is not { } primary) return;
        if (_world.Hosts.Count > 2 && primary.Server.Observe() is { IsSettled: true, Rule.Standbys.Count: > 1 })
        {
            _world.Hosts[1].Server.IsPortBlocked = true;
            primary.Server.Commit();
            for (var tick = 0; tick < AmpleTicks * 5 && primary.Server.WaitingCommits > 0; tick++)
            {
                _world.Hosts.ForEach(host => host.Server.Advance());
            }

            _world.Checker.Require(primary.Server.WaitingCommits == 0, "commits wait although a standby runs");
            _world.Hosts[1].Server.IsPortBlocked = false;
        }

        _world.Checker.LossExcuse = null;
        _world.Faults.SwitchOver(primary);
        Tick(AmpleTicks / 2);
        Heal();
        _world.Checker.LossExcuse = _world.Checker.LossExcuseOfMode;
    }
}
