using Mainstay.Keeping.Core;
using Mainstay.Simulator.Excusing;
using Mainstay.Volumes.Core;

namespace Mainstay.Simulator.Volumes;

/// <summary>The commands of a run, and what an administrator does behind the cluster's back.</summary>
internal sealed class VolumeAdministrator(VolumeWorld world)
{
    private readonly HashSet<VolumeRecord> _forced = new(ReferenceEqualityComparer.Instance);
    private (MirrorHost Host, ModelDisk Disk, long Count)? _snapshot;
    private bool _hasRestored;
    private bool _hasForced;

    /// <summary>Like <see cref="HasMeddled"/>, it lasts until the volume is whole.</summary>
    public bool HasPromotedByHand { get; private set; }

    public bool HasMeddled => _hasRestored || _hasForced || HasPromotedByHand;

    public void NoteWhole() => _hasRestored = _hasForced = HasPromotedByHand = false;

    public void NoteRecord(VolumeRecord record)
    {
        if (!_forced.Remove(record)) return;
        _hasForced = true;
        world.Checker.NoteForce(world.Copies.Find(host => host.Name == record.Owner)!);
    }

    public void GiveCommand()
    {
        switch (world.Below(4))
        {
            case 0: Verify(repairs: world.Chance(50)); break;
            case 1: Rebuild(); break;
            default: SwitchOver(); break;
        }
    }

    public void Meddle()
    {
        var host = world.Pick(world.Copies);
        if (world.Chance(70)) Force(host);
        else PromoteByHand(host);
    }

    public void SwitchOver() => Command(
        "switchover", (primary, record) => record.Mode == VolumeMode.Mirrored ? record with { Successor = primary.Peer.Name } : null);

    public void Verify(bool repairs) => Command(
        "verify", (_, record) => record.Mode == VolumeMode.Mirrored ? record with { Verifying = new VerifyOrder(repairs) } : null);

    public void TakeSnapshot(MirrorHost host) => _snapshot = (host, host.Drbd.Disk.Snapshot(), host.Count);

    /// <summary>Turns a host of a whole volume back, if the snapshot is older than the number that the cluster knows.</summary>
    /// <param name="trustsKeeper">Whether it is enough that the primary's keeper knows a later number.</param>
    public void Restore(bool trustsKeeper)
    {
        if (_snapshot is not var (host, disk, count) || !world.IsWhole) return;
        if (count >= (trustsKeeper ? host.Count - 1 : world.Record.Newest.CountOf(host.Name))) return;
        world.Log($"{host.Name} is restored from a snapshot");
        world.Manager.CutPower(host);
        host.Drbd.Disk = disk;
        host.Count = count;
        _snapshot = null;
        _hasRestored = true;
    }

    /// <summary>Does what the status asks for, if an excuse allows the volume to wait for it.</summary>
    /// <param name="isOverdue">Whether the volume has had ample time to heal.</param>
    /// <returns>Whether the administrator has acted.</returns>
    public bool Help(bool isOverdue)
    {
        if (world.Copies.Find(host => host.Published?.Problem?.Code == "volume-keeper-disk-given-up") is { } failing)
        {
            world.Checker.LetPass(Excuses.DiskGivenUp);
            world.Manager.CutPower(failing);
            world.Manager.Boot(failing);
            return true;
        }

        if (world.Primary is { Peer.Published.Phase: KeeperPhase.Held } primary && MayBeHeld(primary.Peer) && Rebuild())
        {
            world.Checker.LetPass(Excuses.HeldCopy);
            return true;
        }

        var isJoining = world.Checker.HasPrimaryLostDisk && world.Record.Newest.Mode == VolumeMode.Joining;
        if (!isOverdue || !(isJoining || _hasRestored || HasPromotedByHand)) return false;
        if (isJoining && world.Primary is { Drbd.IsAttached: false, Agent.IsBusy: false } diskless) diskless.Agent.Demote();

        // If the primary was turned back and the secondary has lost its last flush, no copy is complete.
        var best = world.Copies.Find(host => host.Drbd.State > DiskState.Inconsistent && world.Checker.IsComplete(host))
            ?? world.Copies.Find(host => host.Peer.Drbd.Disk.IsRestored);
        if (best is null || !Force(best)) return false;
        world.Checker.LetPass(isJoining ? Excuses.UnprovenWhileJoining : Excuses.UnprovenAfterMeddling);
        return true;
    }

    private bool MayBeHeld(MirrorHost host) => _hasForced || HasPromotedByHand
        || (host.Drbd.Disk is { IsRestored: true, Ids.Current: var id }
            && !world.Record.Newest.Generations.Contains($"{id}", StringComparer.Ordinal));

    private bool Rebuild() => Command("rebuild", (primary, record) => record.Rebuild(world.Settings.OtherThan(primary.Name)));

    /// <summary>A command that needs a proven primary.</summary>
    private bool Command(string name, Func<MirrorHost, VolumeRecord, VolumeRecord?> change)
    {
        if (world.Primary is not { } primary) return false;
        if (primary.Report is not { Phase: KeeperPhase.Primary, Disk: DiskState.UpToDate, Score: not null }) return false;
        world.Log($"the administrator orders a {name}");
        world.Record.Change(primary.Member, record => record.Owner == primary.Name ? change(primary, record) : null);
        return true;
    }

    private bool Force(MirrorHost host)
    {
        var isWaiting = world.Manager.IsSettled && world.Record.Newest.IsFormatted
            && world.Copies.TrueForAll(copy => copy.Report?.Score is null && !copy.Drbd.IsPrimary && !copy.Agent.HoldsRole);
        if (!isWaiting || host.Report is not { Disk: > DiskState.Inconsistent } report) return false;
        if (host.Drbd.State <= DiskState.Inconsistent || world.Record.Newest.BuildOf(host.Name) is { Token: not null }) return false;
        world.Log($"the administrator forces {host.Name}");
        world.Record.Change(host.Member, earlier =>
        {
            var record = VolumeRecord.Force(world.Settings, earlier, host.Name, report);
            _forced.Add(record);
            return record;
        });
        return true;
    }

    private void PromoteByHand(MirrorHost host)
    {
        if (!world.Record.Newest.IsFormatted || host.Drbd is not { IsPrimary: false, State: > DiskState.Inconsistent }) return;
        if (host.Agent.IsBusy || host.Peer.Agent.IsBusy || world.Record.Newest.BuildOf(host.Name) is not null) return;
        world.Manager.IsInMaintenance = true;
        if (!host.Drbd.Promote(isForced: true, isAllowed: false)) return;
        world.Log($"the administrator promotes by hand: {host.Drbd}");
        host.IsUsedByHand = HasPromotedByHand = true;
    }
}
