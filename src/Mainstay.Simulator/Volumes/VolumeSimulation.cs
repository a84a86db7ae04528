using Mainstay.Simulator.Databases;
using Mainstay.Volumes.Core;

namespace Mainstay.Simulator.Volumes;

/// <summary>Plays faults on a replicated volume. After each storm, it must become a mirror again without an administrator.</summary>
public sealed class VolumeSimulation(ulong seed, VolumeMutation mutation = VolumeMutation.None, TextWriter? trace = null)
{
    private const int Storms = 12;
    private const long ShortTickMs = 400;
    private const long LongTickMs = 3000;
    private const long PatienceMs = 200_000;
    private const long HealingLimitMs = 900_000;

    private static readonly VolumeFault[] s_ofSecondary =
    [
        VolumeFault.Power, VolumeFault.DiskFailure, VolumeFault.DiskHang, VolumeFault.LinkCut, VolumeFault.Partition, VolumeFault.Standby,
    ];

    private readonly VolumeWorld _world = new(seed, mutation, trace);

    private VolumeChecker Checker => _world.Checker;

    private bool IsSound => Checker.Violation is null;

    /// <summary>Runs the seed.</summary>
    public KeeperRun Run()
    {
        _world.Log($"{_world.Hosts.Count} nodes");
        var meddles = _world.Chance(30);
        _world.Faults.HealAll();
        if (_world.Chance(60)) DisturbFirstBuild();
        Heal();
        _world.Administrator.TakeSnapshot(_world.Pick(_world.Copies));
        for (var storm = 0; storm < Storms && IsSound; storm++)
        {
            if (meddles && _world.Chance(15)) _world.Administrator.Restore(trustsKeeper: false);
            PlayStorm(meddles);
            Heal();
        }

        var failovers = Checker.Failovers;

        // A command may still be on its way.
        Tick(15);
        Heal();
        if (_world.Primary is { } primary && IsSound) TryOneThing(primary);
        return new KeeperRun(Checker.Violation, failovers, _world.Faults.CrashPoints, Checker.Excused);
    }

    private void Tick(int count, long longestMs = ShortTickMs)
    {
        for (var tick = 0; tick < count && IsSound; tick++) _world.Tick(longestMs);
    }

    private void TickUntil(Func<bool> isDone)
    {
        const int TicksMax = 400;
        for (var tick = 0; tick < TicksMax && !isDone(); tick++) Tick(1);
    }

    /// <summary>A command repeats its write if a keeper has changed the record first.</summary>
    private void Insist(Action command, Func<VolumeRecord, bool> isRecorded)
    {
        for (var attempt = 0; attempt < 5 && !isRecorded(_world.Record.Newest); attempt++)
        {
            command();
            TickUntil(() => isRecorded(_world.Record.Newest));
        }
    }

    private void DisturbFirstBuild()
    {
        _world.IsStormy = true;
        _world.Faults.CrashPercent = 8;
        for (var round = 0; round < 8 && Checker.Mounts == 0; round++)
        {
            Tick(12);
            _world.Faults.HealAll();
        }

        _world.IsStormy = false;
    }

    private void PlayStorm(bool meddles)
    {
        _world.IsStormy = true;
        _world.Faults.CrashPercent = _world.Pick([0, 2, 4, 12]);
        do
        {
            if (_world.Chance(15)) _world.Administrator.GiveCommand();
            else _world.Faults.PlayOne();
            Tick(_world.Pick([0, 1, 3, 8, 15, 15, 25]), _world.Chance(15) ? LongTickMs : ShortTickMs);
            if (meddles && _world.Chance(50)) _world.Administrator.Meddle();
            if (_world.Chance(40)) _world.Faults.Heal(_world.Pick(_world.Hosts));
        }
        while (_world.Chance(60));

        // Resyncs take place after the hosts have returned, and they must meet crashes too.
        if (_world.Chance(40))
        {
            _world.Faults.HealAll();
            Tick(30);
        }

        _world.IsStormy = false;
    }

    private void Heal()
    {
        const int QuickTicks = 30;
        _world.Faults.HealAll();
        var start = _world.Now;
        var lastHelp = start;
        for (var tick = 0; IsSound && !_world.IsWhole; tick++)
        {
            _world.Tick(tick < QuickTicks ? ShortTickMs : LongTickMs);
            Checker.Require(_world.Now - start < HealingLimitMs, $"the volume does not become whole");
            if (tick % 10 != 9) continue;

            // A fenced host is switched on again.
            _world.Hosts.ForEach(_world.Manager.Boot);
            if (_world.Administrator.Help(isOverdue: _world.Now - lastHelp > PatienceMs)) lastHelp = _world.Now;
        }

        _world.Administrator.NoteWhole();
        Checker.NoteWhole();
    }

    /// <summary>Without any other fault, more can be demanded than that the volume heals.</summary>
    private void TryOneThing(MirrorHost primary)
    {
        var mounts = Checker.Mounts;
        switch (_world.Below(6))
        {
            case 0:
                Insist(_world.Administrator.SwitchOver, record => record.Successor is not null);
                Heal();
                Checker.Require(_world.Primary == primary.Peer, $"a switchover does not move the volume");
                return;
            case 1: TryRepair(primary.Peer); break;
            case 2: TryRestore(primary.Peer); break;
            default: TryLoss(primary.Peer); break;
        }

        Checker.Require(_world.Primary == primary && Checker.Mounts == mounts, $"a fault of the secondary demotes the primary");
    }

    private void TryLoss(MirrorHost secondary)
    {
        _world.Faults.Play(_world.Pick(s_ofSecondary), secondary);
        Tick(15);
        var writes = Checker.Writes;
        TickUntil(() => Checker.Writes > writes + 2);
        Checker.Require(Checker.Writes > writes, $"the writes do not go on without the secondary");
        Heal();
    }

    private void TryRepair(MirrorHost secondary)
    {
        _world.BlocksInUse = ModelDisk.Size - 1;
        Tick(10);
        secondary.Drbd.Disk.Flaws = 1 << _world.BlocksInUse;
        Insist(() => _world.Administrator.Verify(repairs: true), record => record.Verifying is not null);
        TickUntil(() => _world.Record.Newest.Verified is { IsRepaired: true });
        Heal();
        Checker.Require(_world.Copies.TrueForAll(host => host.Drbd.Disk.Flaws == 0), $"a repair leaves a changed block");
    }

    private void TryRestore(MirrorHost secondary)
    {
        _world.Administrator.TakeSnapshot(secondary);
        Tick(25, LongTickMs);
        _world.Administrator.Restore(trustsKeeper: true);
        Heal();
    }
}
