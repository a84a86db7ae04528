using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Simulator.Volumes;

/// <summary>What can go wrong on a node.</summary>
internal enum VolumeFault
{
    Power, Keeper, Manager, Blackout, Isolation, Partition, LinkCut, LinkFlap, DiskFailure, DiskHang, Handler, Fencing, RecordDisk,
    Standby, Restart, Maintenance,
}

/// <summary>The faults of a run.</summary>
internal sealed class VolumeFaults(VolumeWorld world)
{
    private static readonly VolumeFault[] s_crashes = [VolumeFault.Power, VolumeFault.Keeper, VolumeFault.Manager];
    private static readonly VolumeFault[] s_sudden =
        [.. s_crashes, .. s_crashes, VolumeFault.LinkFlap, VolumeFault.DiskFailure, VolumeFault.Blackout];

    private static readonly VolumeFault[] s_all =
        [.. Enum.GetValues<VolumeFault>(), .. Enumerable.Repeat(VolumeFault.Power, 6), VolumeFault.DiskFailure, VolumeFault.Partition];

    /// <summary>The crashes so far, such as "Power after Promote".</summary>
    public SortedSet<string> CrashPoints { get; } = new(StringComparer.Ordinal);

    /// <summary>The chance of a fault before and after each step of a keeper in a storm.</summary>
    public int CrashPercent { get; set; }

    public void MayCrash(MirrorHost host, string moment, string step)
    {
        var percent = step switch
        {
            nameof(VolumeStep.SetCount) => 1,
            "OrderBuild" or nameof(VolumeStep.Resume) or nameof(VolumeStep.RequestFencing) => 30,
            _ => CrashPercent,
        };
        if (!world.IsStormy || !world.Chance(percent)) return;
        var fault = world.Pick(s_sudden);
        var victim = world.Chance(70) ? host : host.Peer;
        if (victim == host && s_crashes.Contains(fault)) CrashPoints.Add($"{fault} {moment} {step}");
        Play(fault, victim);
    }

    /// <summary>Only the target has seen the end of a resync.</summary>
    public void MayBreakLink()
    {
        if (world.IsStormy && world.Chance(20)) Play(VolumeFault.LinkFlap, world.Copies[0]);
    }

    public void PlayOne()
    {
        var victim = world.Primary is { } primary && world.Chance(55) ? primary : world.Pick(world.Hosts);
        var fault = world.Pick(s_all);
        Play(world.Copies.Contains(victim) || fault is VolumeFault.Manager or VolumeFault.Isolation ? fault : VolumeFault.Power, victim);
    }

    public void Heal(MirrorHost host)
    {
        // A host that was cut off stays so until it reboots.
        if (!host.IsOnline && host.Member.Replica is not null) world.Manager.CutPower(host);
        world.Manager.Boot(host);
        host.IsInStandby = host.IsUsedByHand = false;
        host.Member.HasFailingDisk = false;
        host.Drbd.IsBroken = host.Drbd.IsHanging = host.Drbd.AreHandlersKilled = false;
    }

    public void HealAll()
    {
        world.Log($"all faults end");
        world.Hosts.ForEach(Heal);
        world.Replication.IsCut = false;
        world.Manager.IsFencingBroken = world.Manager.IsInMaintenance = false;
    }

    public void Play(VolumeFault fault, MirrorHost host)
    {
        world.Log($"fault {fault} on {host.Name}");
        var manager = world.Manager;
        switch (fault)
        {
            case VolumeFault.Power: manager.CutPower(host); break;
            case VolumeFault.Keeper: host.Keeper = null; break;
            case VolumeFault.Manager: manager.CrashManager(host); break;
            case VolumeFault.Blackout: world.Hosts.ForEach(manager.CutPower); break;
            case VolumeFault.Isolation: manager.Isolate(host); break;
            case VolumeFault.LinkFlap: world.Replication.Break(); break;
            case VolumeFault.DiskFailure: host.Drbd.FailDisk(); break;
            case VolumeFault.DiskHang: host.Drbd.IsHanging = !host.Drbd.IsBroken; break;
            case VolumeFault.Fencing: manager.IsFencingBroken = true; break;
            case VolumeFault.RecordDisk: host.Member.HasFailingDisk = true; break;
            case VolumeFault.Standby: host.IsInStandby = true; break;
            case VolumeFault.Maintenance: manager.IsInMaintenance = true; break;
            case VolumeFault.Restart when host.Agent is { IsStarted: true, IsBusy: false, IsPromoted: false } && !manager.IsInMaintenance:
                host.Agent.Stop();
                break;
            case VolumeFault.LinkCut or VolumeFault.Partition or VolumeFault.Handler:
                CutLink(fault, host);
                break;
        }
    }

    private void CutLink(VolumeFault fault, MirrorHost host)
    {
        world.Replication.IsCut = true;
        world.Replication.Break();
        if (fault == VolumeFault.Partition) world.Manager.Isolate(host);
        if (fault == VolumeFault.Handler) host.Drbd.AreHandlersKilled = true;
    }
}
