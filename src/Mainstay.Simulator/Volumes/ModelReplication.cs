using System.Numerics;
using Mainstay.Simulator.Excusing;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Simulator.Volumes;

/// <summary>The connection between two DRBDs: the comparison of their identifiers, the resync and the verify.</summary>
internal sealed class ModelReplication(ModelDrbd first, ModelDrbd second, VolumeWorld world)
{
    private ModelDrbd? _source;
    private int _unverified;

    /// <summary>Whether packets pass. Each end notices a dead connection in its own time.</summary>
    public bool IsAlive { get; private set; }

    public bool IsCut { get; set; }

    public bool IsIdle => IsAlive && first.Activity == DrbdActivity.None && second.Activity == DrbdActivity.None;

    public void Break()
    {
        IsAlive = false;
        _source = null;
        _unverified = 0;
    }

    public void Advance()
    {
        if (!IsAlive)
        {
            var canMeet = !IsCut && first.Link == DrbdLink.Connecting && second.Link == DrbdLink.Connecting;
            if (canMeet && !first.IsHanging && !second.IsHanging && world.Chance(50)) Meet();
        }
        else if (first.IsHanging || second.IsHanging)
        {
            // Only a primary gives up, and only on its peer's disk.
            var sound = first.IsHanging ? second : first;
            if (sound is { IsPrimary: true, IsWriting: true, IsHanging: false } && world.Chance(10)) sound.LoseConnection();
        }
        else if (_source is { } source)
        {
            for (var step = world.Below(4); step > 0 && _source is not null; step--) Resync(source, source.Peer);
        }
        else if (_unverified != 0 && !first.IsWriting && !second.IsWriting)
        {
            VerifyNext();
        }
    }

    /// <summary>Tells each end the state of the other. The source of a resync hears of its end later.</summary>
    public void Exchange()
    {
        if (!IsAlive) return;
        Tell(first, second);
        Tell(second, first);
    }

    /// <summary>A disk has failed, which ends a resync or a verify.</summary>
    public void EndActivity()
    {
        if (!IsAlive) return;
        if (_source is { IsAttached: true, Peer.Disk.State: DiskState.UpToDate } source) EndAtSource(source);
        _source = null;
        _unverified = 0;
        first.Activity = second.Activity = DrbdActivity.None;
        Exchange();
    }

    public bool Verify()
    {
        if (!IsIdle || first.State != DiskState.UpToDate || second.State != DiskState.UpToDate) return false;
        first.Activity = second.Activity = DrbdActivity.Verifying;
        _unverified = ModelDisk.AllBlocks;
        return true;
    }

    /// <summary>Compares the disks again, after one was attached or declared good.</summary>
    public void Renegotiate()
    {
        if (!IsAlive || Negotiate()) return;
        first.Disconnect();
        second.Disconnect();
    }

    private void Tell(ModelDrbd listener, ModelDrbd other)
    {
        var isSending = listener == _source && listener.Activity == DrbdActivity.Sending;
        listener.Hear(isSending ? DiskState.Inconsistent : other.State, other.IsPrimary);
    }

    private void Meet()
    {
        world.Log($"{first} meets {second}");
        IsAlive = true;
        if (!Negotiate())
        {
            IsAlive = false;
            var refusing = world.Chance(50) ? first : second;
            refusing.Disconnect();
            if (world.Chance(50)) refusing.Peer.Disconnect();
            return;
        }

        first.SetLink(DrbdLink.Connected);
        second.SetLink(DrbdLink.Connected);
        first.ThawWithPeer();
        second.ThawWithPeer();
    }

    /// <summary>Returns false if DRBD refuses the connection.</summary>
    private bool Negotiate()
    {
        if (first.IsPrimary && second.IsPrimary) return false;
        if (!first.IsAttached || !second.IsAttached)
        {
            if (RefusesOtherData(first) || RefusesOtherData(second)) return false;
        }
        else
        {
            if (Compare() is not var (source, isFull)) return false;
            if (source is { State: DiskState.Inconsistent } or { Peer: { IsPrimary: true, State: > DiskState.Inconsistent } }) return false;
            if (source is not null) Prepare(source, isFull);
        }

        if (first.State > DiskState.Inconsistent && first != _source?.Peer) first.SetState(DiskState.UpToDate);
        if (second.State > DiskState.Inconsistent && second != _source?.Peer) second.SetState(DiskState.UpToDate);
        Exchange();
        return true;
    }

    /// <summary>A primary without a disk takes only the generation that it has last served.</summary>
    private bool RefusesOtherData(ModelDrbd end)
    {
        if (!end.IsPrimary || end.IsAttached) return false;
        if (end.Peer.State <= DiskState.Inconsistent || end.Peer.Disk.Ids.Current != end.Disk.Ids.Current) return true;
        if (!end.IsReconnecting || end.Disk.Ids.Base == 0 || world.Checker.IsComplete(end.Peer.Host)) return false;

        // No keeper can prevent this connection. The model refuses it, so that the rest of the run can be judged.
        world.Checker.LetPass(Excuses.DisklessAfterResync);
        return true;
    }

    /// <summary>The source of the resync, if there is any. The result is null for a split brain and for unrelated data.</summary>
    private (ModelDrbd? Source, bool IsFull)? Compare()
    {
        var (one, other) = (first.Disk.Ids, second.Disk.Ids);
        if (!one.IsBlank && !other.IsBlank && !one.IsRelatedTo(other)) return null;
        var verdict = one.Current == other.Current ? (SourceOfEquals(), false) : Leads(first, second) ?? Leads(second, first);
        if ((first.State == DiskState.Inconsistent) == (second.State == DiskState.Inconsistent)) return verdict;
        return (first.State == DiskState.Inconsistent ? second : first, verdict?.IsFull ?? true);
    }

    private static (ModelDrbd? Source, bool IsFull)? Leads(ModelDrbd newer, ModelDrbd older)
    {
        var (ids, other) = (newer.Disk.Ids, older.Disk.Ids);
        if (other.IsBlank || ids.Remembers(other.Current)) return (newer, true);
        return ids.Base == other.Current ? (newer, false) : null;
    }

    private ModelDrbd? SourceOfEquals()
    {
        if (first.Disk.Ids.IsBlank) return null;

        // The source has missed the end of the last resync.
        if ((first.Disk.Ids.Base == 0) != (second.Disk.Ids.Base == 0)) return first.Disk.Ids.Base == 0 ? second : first;
        if (first.Disk.IsCrashedPrimary && second.Disk.IsCrashedPrimary) return world.Chance(50) ? first : second;
        return first.Disk.IsCrashedPrimary ? first : second.Disk.IsCrashedPrimary ? second : null;
    }

    private void Prepare(ModelDrbd source, bool isFull)
    {
        var target = source.Peer;
        world.Log($"{source.Host.Name} begins a {(isFull ? "full" : "partial")} resync");
        if (isFull) world.Checker.NoteFullResync(target.Host);
        world.Checker.NoteOverwriting(target.Host);
        source.Disk.Bitmap = target.Disk.Bitmap = isFull ? ModelDisk.AllBlocks : source.Disk.Bitmap | target.Disk.Bitmap;
        source.Activity = target.Activity = DrbdActivity.Negotiating;
        if (target.State > DiskState.Outdated) target.SetState(DiskState.Outdated);
        _source = source;
    }

    private void Resync(ModelDrbd source, ModelDrbd target)
    {
        if (source.Activity == DrbdActivity.Negotiating)
        {
            source.Disk.Ids = source.Disk.Ids.StartResync(world.NewId());
            target.Disk.Ids = target.Disk.Ids with { Current = source.Disk.Ids.Base, Base = 0 };
            target.SetState(DiskState.Inconsistent);
            target.Disk.HasWritesByHand = false;
            (source.Activity, target.Activity) = (DrbdActivity.Sending, DrbdActivity.Receiving);
            Exchange();
        }
        else if (target.Activity == DrbdActivity.None)
        {
            EndAtSource(source);
            Exchange();
        }
        else if (source.Disk.Bitmap == 0)
        {
            target.Disk.Ids = source.Disk.Ids.EndResync();
            target.Disk.Bitmap = 0;
            target.SetState(DiskState.UpToDate);
            target.EndResync();
            world.Faults.MayBreakLink();
        }
        else if (!source.IsWriting && !target.IsWriting)
        {
            CopyBlock(source.Disk, target.Disk);
        }
    }

    private static void CopyBlock(ModelDisk source, ModelDisk target)
    {
        var block = BitOperations.TrailingZeroCount(source.Bitmap);
        target.Write(block, source.Blocks[block]);
        target.Flaws |= source.Flaws & (1 << block);
        source.Bitmap &= ~(1 << block);
        target.Bitmap &= ~(1 << block);
    }

    private void EndAtSource(ModelDrbd source)
    {
        source.Disk.Ids = source.Disk.Ids.EndResync();
        source.Disk.HasWritesByHand = false;
        source.EndResync();
        _source = null;
    }

    private void VerifyNext()
    {
        var block = BitOperations.TrailingZeroCount(_unverified);
        var bit = 1 << block;
        _unverified &= ~bit;
        if (first.Disk.Blocks[block] != second.Disk.Blocks[block] || ((first.Disk.Flaws ^ second.Disk.Flaws) & bit) != 0)
        {
            first.Disk.Bitmap |= bit;
            second.Disk.Bitmap |= bit;
        }

        if (_unverified == 0) first.Activity = second.Activity = DrbdActivity.None;
    }
}
