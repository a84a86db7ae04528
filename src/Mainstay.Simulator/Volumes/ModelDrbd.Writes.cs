using Mainstay.Simulator.Excusing;
using Mainstay.Volumes.Core;

namespace Mainstay.Simulator.Volumes;

/// <summary>The way of a write. One is under way at a time.</summary>
internal sealed partial class ModelDrbd
{
    private Write? _write;

    /// <summary>The block of the last write, until the peer has confirmed its flush.</summary>
    private int? _unflushed;

    /// <summary>A secondary's last write, while a power cut can undo it. Each write of meta-data flushes it.</summary>
    private (int Block, int Earlier)? _cached;

    /// <summary>The blocks that a frozen primary sends again if its peer returns.</summary>
    private int _toResend;

    public bool IsWriting => _write is not null;

    public bool HasLastWriteFailed { get; private set; }

    public void StartWrite(int block) => _write ??= new Write(block, world.NewId());

    public void Advance()
    {
        if (IsConnected && !world.Replication.IsAlive && world.Chance(25)) LoseConnection();
        if (AreHandlersKilled) IsHandlerRunning = false;
        if (IsHandlerRunning && host.IsMarkedAlone && world.Chance(70)) EndHandler();
        if (_unflushed is not null && world.Replication.IsAlive && !Peer.IsHanging && world.Chance(40)) FlushPeer();
        if (_write is { } write && !IsFrozen) Continue(write);
        var isQuiet = _write is null && _unflushed is null && _toResend == 0 && !Peer.IsWriting;
        if (isQuiet && IsAttached && Disk.IsInUse && world.Chance(20)) Disk.ActivityLog &= world.Below(ModelDisk.AllBlocks);
    }

    /// <summary>The peer has returned in time: the handler's answer no longer counts, and no generation begins.</summary>
    public void ThawWithPeer()
    {
        IsHandlerRunning = false;
        if (IsFrozen && IsPrimary && IsAttached && Peer.IsAttached)
        {
            for (var block = 0; block < ModelDisk.Size; block++)
            {
                if ((_toResend & (1 << block)) != 0) Peer.Disk.Write(block, Disk.Blocks[block]);
            }

            Disk.Bitmap &= ~_toResend;
        }

        IsFrozen = false;
        _toResend = 0;
    }

    private void EndHandler()
    {
        if (!Resume()) return;
        world.Log($"the handler of {host.Name} answers 4");
        IsHandlerRunning = false;
        _toResend = 0;
        if (IsAttached) Disk.IsPeerOutdated = true;
    }

    private void FlushPeer()
    {
        _unflushed = null;
        Peer._cached = null;
    }

    private void KeepUnflushed()
    {
        if (_unflushed is { } block && IsAttached)
        {
            Disk.Bitmap |= 1 << block;
            _toResend |= 1 << block;
        }

        _unflushed = null;
    }

    private void Continue(Write write)
    {
        var bit = 1 << write.Block;
        if (IsAttached && IsHanging) return;
        if (IsAttached) Disk.ActivityLog |= bit;
        if (IsAttached && !write.IsLocal && world.Chance(85))
        {
            Disk.Write(write.Block, write.Number);
            write = write with { IsLocal = true };
        }

        var isSent = IsConnected && PeerDisk > DiskState.Diskless && (IsAttached || PeerDisk == DiskState.UpToDate);
        if (isSent && !write.IsOnPeer && world.Replication.IsAlive && !Peer.IsHanging && world.Chance(85))
        {
            WriteOnPeer(write);
            write = write with { IsOnPeer = true };
        }

        if (!IsAttached && write.IsOnPeer && world.Replication.IsAlive) write = write with { IsKnownAsOnlyCopy = true };
        _write = write;
        if ((IsAttached && !write.IsLocal) || (isSent && !write.IsOnPeer) || world.Chance(15)) return;
        _write = null;
        if (!isSent && IsAttached) Disk.Bitmap |= bit;
        HasLastWriteFailed = !IsAttached && !isSent;
        if (HasLastWriteFailed) return;
        if (!write.IsLocal && !write.IsKnownAsOnlyCopy) world.Checker.LetPass(Excuses.DiskAndLinkInOneWrite);
        else world.Checker.NoteAcknowledged(host, write.Block, write.Number, isMirrored: isSent);
    }

    private void WriteOnPeer(Write write)
    {
        _unflushed = IsAttached ? write.Block : null;
        Peer._cached = IsAttached ? (write.Block, Peer.Disk.Blocks[write.Block]) : null;
        Peer.Disk.Write(write.Block, write.Number);
        if (!IsAttached) Peer.Disk.Bitmap |= 1 << write.Block;
    }

    private readonly record struct Write(
        int Block, int Number, bool IsLocal = false, bool IsOnPeer = false, bool IsKnownAsOnlyCopy = false);
}
