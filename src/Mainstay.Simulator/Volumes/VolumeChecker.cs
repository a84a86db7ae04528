using System.Runtime.CompilerServices;
using Mainstay.Simulator.Excusing;
using Mainstay.Volumes.Core;

namespace Mainstay.Simulator.Volumes;

/// <summary>Knows every acknowledged write, and judges each copy by its blocks.</summary>
internal sealed class VolumeChecker(VolumeWorld world)
{
    private readonly int[] _acknowledged = new int[ModelDisk.Size];
    private MirrorHost? _lastMounted;
    private ModelDisk? _held;
    private bool _hasForcedOutdated;
    private long _replacedVersion;

    public string? Violation { get; private set; }

    public int Failovers { get; private set; }

    public int Mounts { get; private set; }

    public int Writes { get; private set; }

    public ExcuseCounts Excused { get; } = new();

    /// <summary>Whether the disk of a primary has failed since the volume was last whole.</summary>
    public bool HasPrimaryLostDisk { get; private set; }

    private VolumeRecord Record => world.Record.Newest;

    private bool MayCopyAll => !Record.IsFormatted || world.Administrator.HasMeddled;

    public void Require(bool holds, [InterpolatedStringHandlerArgument(nameof(holds))] ref TraceLine violation)
    {
        if (holds || Violation is not null) return;
        Violation = violation.ToText();
        world.Log($"VIOLATION: {Violation}; acknowledged [{string.Join(' ', _acknowledged)}]");
        foreach (var host in world.Copies) world.Log($"{host.Drbd}: {host.Published?.Phase} {host.Published?.Problem}");
    }

    public void LetPass(Excuse excuse)
    {
        world.Log($"EXCUSED: {excuse.Name}");
        Excused.Add(excuse);
    }

    public bool IsComplete(MirrorHost host)
    {
        var blocks = host.Drbd.Disk.Blocks;
        for (var block = 0; block < blocks.Length; block++)
        {
            if (blocks[block] < _acknowledged[block]) return false;
        }

        return true;
    }

    public void Check()
    {
        var (first, second) = (world.Copies[0].Drbd, world.Copies[1].Drbd);
        var areBothPrimary = first.IsPrimary && second.IsPrimary && !world.Administrator.HasPromotedByHand;
        Require(!areBothPrimary && !(first.Host.Agent.IsMounted && second.Host.Agent.IsMounted), $"two nodes can write");
        if (!Record.IsFormatted || world.Record.NewestVersion <= _replacedVersion) return;
        CheckListed(first.Host);
        CheckListed(second.Host);
        var isInStep = world.Replication.IsIdle && first is { State: DiskState.UpToDate, IsWriting: false }
            && second is { State: DiskState.UpToDate, IsWriting: false } && Record.Mode == VolumeMode.Mirrored;
        Require(!isInStep || first.Disk.Blocks.AsSpan().SequenceEqual(second.Disk.Blocks), $"the copies of a mirror differ");
    }

    public void NoteAcknowledged(MirrorHost host, int block, int number, bool isMirrored)
    {
        // Nothing is promised to an administrator who writes by hand, except that no keeper discards those writes.
        if (!host.Agent.IsMounted && host.Keeper is not { IsFormatting: true })
        {
            host.Drbd.Disk.HasWritesByHand |= !isMirrored && Record.IsFormatted;
            return;
        }

        var isServedByPeer = !host.Drbd.IsAttached && world.Replication.IsAlive && Record.IsFormatted;
        Require(!isServedByPeer || IsComplete(host.Peer), $"{host.Name} serves its peer's copy, which lacks an acknowledged write");
        Writes++;
        _acknowledged[block] = number;
    }

    public void NoteMount(MirrorHost host)
    {
        world.Log($"{host.Name} mounts");
        var served = host.Drbd.State == DiskState.UpToDate || !host.Drbd.IsConnected ? host : host.Peer;
        Require(IsComplete(served) || !host.Drbd.IsAttached, $"{host.Name} is promoted, and lacks an acknowledged write");
        if (_lastMounted == host.Peer) Failovers++;
        Mounts++;
        _lastMounted = host;
    }

    /// <summary>A writer can learn of its success before any node reads the new record.</summary>
    public void NoteReplaced(long version) => _replacedVersion = Math.Max(_replacedVersion, version);

    public void NoteFormat(MirrorHost host) => Require(Mounts == 0, $"{host.Name} formats a volume that was handed out");

    public void NoteDiskFailure(MirrorHost host) => HasPrimaryLostDisk |= host.Drbd.IsPrimary;

    /// <summary>A copy is about to be built, or to become the target of a resync.</summary>
    public void NoteOverwriting(MirrorHost host)
    {
        if (!Record.IsFormatted) return;
        var other = host.Peer.Drbd.Disk;
        var isLast = IsComplete(host) && !(IsComplete(host.Peer) && other.State > DiskState.Inconsistent);
        Require(!isLast, $"the last complete copy, on {host.Name}, is overwritten");
        var isOrdered = Record.BuildOf(host.Name) is { Token: null };
        Require(host.Drbd.Disk != _held || isOrdered, $"the held copy on {host.Name} is overwritten");
        Require(!host.Drbd.Disk.HasWritesByHand || isOrdered, $"the copy on {host.Name} is overwritten, and only it has some writes");
    }

    public void NoteFullResync(MirrorHost target) =>
        Require(target.Drbd.Disk.Ids.IsBlank || MayCopyAll, $"{target.Name} gets a needless full resync");

    public void NoteBuildOrder(MirrorHost target)
    {
        if (!MayCopyAll && _hasForcedOutdated) LetPass(Excuses.OutdatedPromoted);
        else Require(MayCopyAll, $"{target.Name} is needlessly built anew");
    }

    public void NoteForcedOutdated() => _hasForcedOutdated = true;

    public void NoteWhole() => _hasForcedOutdated = HasPrimaryLostDisk = false;

    /// <summary>From now on, the writes that the copy has are all that count.</summary>
    public void NoteForce(MirrorHost host)
    {
        if (!IsComplete(host)) LetPass(Excuses.AcceptedVolumeLoss);
        var blocks = host.Drbd.Disk.Blocks;
        for (var block = 0; block < blocks.Length; block++) _acknowledged[block] = Math.Min(_acknowledged[block], blocks[block]);
        host.Drbd.Disk.IsRestored = false;
        _held = Record.Held is null ? null : host.Peer.Drbd.Disk;
    }

    /// <summary>The cases in which rule 3 takes the record's word.</summary>
    private void CheckListed(MirrorHost host)
    {
        if (Record.TokenOf(host.Name) is not { } token || host.Drbd.Disk.IsRestored) return;
        var isTrusted = Record.Mode == VolumeMode.Alone || Record.Primary is null || token == host.Keeper?.ValidToken;
        Require(!isTrusted || IsComplete(host), $"{host.Name} is listed, and lacks an acknowledged write");
    }
}
