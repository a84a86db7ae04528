using System.Numerics;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Simulator.Volumes;

/// <summary>One node's DRBD 8.4 with the policy <c>resource-and-stonith</c>. <see cref="ModelReplication"/> joins two of them.</summary>
internal sealed partial class ModelDrbd(MirrorHost host, VolumeWorld world)
{
    private const long BlockBytes = 4096;

    private (GenerationIds Ids, DataGeneration Generation)? _shown;
    private long _diskChanges;
    private long _linkChanges;
    private bool _hasStaleCrashFlag;

    public MirrorHost Host => host;

    public ModelDrbd Peer => host.Peer.Drbd;

    public ModelDisk Disk { get; set; } = new();

    public bool IsAttached { get; private set; }

    /// <summary>Whether the device answers with errors. It keeps its content.</summary>
    public bool IsBroken { get; set; }

    public bool IsHanging { get; set; }

    public DiskState State => IsAttached ? Disk.State : DiskState.Diskless;

    public DrbdLink Link { get; private set; }

    public bool IsConnected => Link == DrbdLink.Connected;

    /// <summary>Whether it tries to connect because it has lost a connection, and not because its keeper has said so.</summary>
    public bool IsReconnecting { get; private set; }

    public bool IsPrimary { get; private set; }

    public bool IsFrozen { get; private set; }

    public bool IsHandlerRunning { get; private set; }

    public bool AreHandlersKilled { get; set; }

    /// <summary>What the peer has last said. A node that has not noticed the loss of the connection still believes it.</summary>
    public DiskState PeerDisk { get; private set; }

    public bool IsPeerPrimary { get; private set; }

    public DrbdActivity Activity { get; set; }

    public long DiskChanges => _diskChanges;

    public DrbdFacts Observe()
    {
        if (_shown?.Ids != Disk.Ids) _shown = (Disk.Ids, Disk.Ids.ToGeneration());
        var marked = IsAttached ? BitOperations.PopCount((uint)Disk.Bitmap) : 0;
        return new DrbdFacts(State, Link)
        {
            IsPrimary = IsPrimary,
            IsFrozen = IsFrozen,
            PeerDisk = PeerDisk,
            IsPeerPrimary = IsPeerPrimary,
            Activity = Activity,
            Generation = IsAttached ? _shown.Value.Generation : null,
            Bytes = ModelDisk.Size * BlockBytes,
            OutOfSyncBytes = marked * BlockBytes,
            DonePercent = 100 - (100.0 * marked / ModelDisk.Size),
            DiskChanges = _diskChanges,
            LinkChanges = _linkChanges,
            BusyDiskProgress = IsAttached && IsHanging && (_write is not null || Peer._write is not null || IsConnected) ? 0 : null,
        };
    }

    public void SetState(DiskState state)
    {
        if (state != Disk.State && state < DiskState.Consistent) _diskChanges++;
        Disk.State = state;
    }

    public void SetLink(DrbdLink link)
    {
        if (link != Link) _linkChanges++;
        IsReconnecting = IsConnected && link == DrbdLink.Connecting;
        Link = link;
        _hasStaleCrashFlag = false;
    }

    /// <summary>The flag of a crashed primary stays on the disk until the next change of state.</summary>
    public void EndResync()
    {
        Activity = DrbdActivity.None;
        _hasStaleCrashFlag = Disk.IsCrashedPrimary;
        Disk.IsCrashedPrimary = false;
    }

    public bool Attach()
    {
        if (IsAttached || IsBroken || IsHanging || !Disk.HasMetaData) return false;
        IsAttached = true;
        if (Disk.IsInUse) Disk.IsCrashedPrimary = true;
        if (Disk.IsCrashedPrimary) Disk.Bitmap |= Disk.ActivityLog;
        Disk.IsInUse = false;
        if (Disk.State >= DiskState.Consistent) Disk.State = Disk.IsPeerOutdated ? DiskState.UpToDate : DiskState.Consistent;
        if (IsConnected) world.Replication.Renegotiate();
        return true;
    }

    public bool Build()
    {
        if (IsPrimary || !TakeDown() || IsBroken) return false;
        world.Checker.NoteOverwriting(host);
        Disk = new ModelDisk { HasMetaData = true };
        return true;
    }

    public bool Connect()
    {
        if (Link != DrbdLink.StandAlone) return false;
        SetLink(DrbdLink.Connecting);
        return true;
    }

    /// <summary><c>disconnect --force</c>.</summary>
    public bool Disconnect()
    {
        if (Link == DrbdLink.StandAlone) return true;
        if (IsConnected) LoseConnection();
        SetLink(DrbdLink.StandAlone);
        if (IsPrimary && IsAttached && !Disk.IsPeerOutdated) IsHandlerRunning = true;
        return !IsHanging || IsPrimary;
    }

    /// <summary><c>primary</c>.</summary>
    /// <param name="isForced">Whether it has <c>--force</c>.</param>
    /// <param name="isAllowed">Whether the handler answers 4, if it is called.</param>
    public bool Promote(bool isForced, bool isAllowed)
    {
        AwaitPeer();
        if (IsPrimary) return true;
        if (IsPeerPrimary || !IsAttached || IsHanging) return false;
        var lacksData = State < DiskState.Consistent && PeerDisk != DiskState.UpToDate;
        if (lacksData && !isForced) return false;
        if (!lacksData && !IsConnected && !Disk.IsPeerOutdated && !isAllowed && !isForced) return false;
        var losesIdentity = !IsConnected && !Disk.Ids.IsBlank && (lacksData || (State == DiskState.Consistent && !isAllowed));
        IsPrimary = true;
        Disk.IsInUse = true;
        if (lacksData || !IsConnected) SetState(DiskState.UpToDate);
        if (losesIdentity) Disk.Ids = Disk.Ids with { Current = world.NewId(), Base = world.NewId() };
        if (lacksData || PeerDisk <= DiskState.Diskless) BeginGeneration();
        if (IsConnected && lacksData) world.Replication.Renegotiate();
        if (IsConnected) world.Replication.Exchange();
        if (IsConnected) return true;
        Disk.IsPeerOutdated = true;
        if (IsFrozen) Resume();
        return true;
    }

    public bool Demote()
    {
        if (!IsPrimary) return true;
        if (host.IsOpen || _write is not null || (IsHanging && IsAttached)) return false;
        AwaitPeer();
        if (IsConnected && Peer.IsHanging && _unflushed is not null) return false;
        if (IsConnected) FlushPeer();
        IsPrimary = false;
        if (IsAttached) Disk.IsInUse = false;
        world.Replication.Exchange();
        return true;
    }

    /// <summary><c>resume-io</c>, and the end of a handler that answers 4.</summary>
    public bool Resume()
    {
        if (!IsFrozen) return true;
        if (IsHanging && IsAttached) return false;
        IsFrozen = false;
        if (IsAttached) BeginGeneration();
        return true;
    }

    /// <summary><c>new-current-uuid</c>.</summary>
    public bool NewGeneration()
    {
        if (!IsAttached || IsHanging || Link != DrbdLink.StandAlone) return false;
        Disk.Ids = Disk.Ids.Begin(world.NewId());
        return true;
    }

    /// <summary><c>down</c>. A primary at the other end outdates this disk, and goes on without its handler.</summary>
    public bool TakeDown()
    {
        if ((IsHanging && IsAttached) || !Demote()) return false;
        AwaitPeer();
        if (IsConnected && IsAttached && IsPeerPrimary && Peer.State == DiskState.UpToDate)
        {
            if (State > DiskState.Outdated) SetState(DiskState.Outdated);
            world.Replication.Exchange();
            Peer.BeginGeneration();
        }

        if (IsConnected) Peer.LoseConnection();
        if (IsAttached) Disk.IsInUse = false;
        Forget();
        return true;
    }

    public void CutPower()
    {
        if (IsAttached && _cached is var (block, earlier) && world.Chance(50)) Disk.Blocks[block] = earlier;
        if (IsConnected) world.Replication.Break();
        Disk.IsCrashedPrimary |= _hasStaleCrashFlag;
        Forget();
    }

    /// <summary>Detaches a disk that has answered with an error.</summary>
    public void FailDisk()
    {
        IsBroken = true;
        IsHanging = false;
        if (!IsAttached) return;
        IsAttached = false;
        _diskChanges++;

        // The peer flushes its disk with its new generation.
        if (world.Replication.IsAlive && IsPrimary) FlushPeer();
        world.Checker.NoteDiskFailure(host);
        world.Replication.EndActivity();
    }

    /// <summary>Takes in the peer's state.</summary>
    public void Hear(DiskState peerDisk, bool isPeerPrimary)
    {
        if (peerDisk == DiskState.Diskless) KeepUnflushed();
        PeerDisk = peerDisk;
        IsPeerPrimary = isPeerPrimary;
        if (!IsAttached) return;
        Disk.IsPeerOutdated = peerDisk is DiskState.Inconsistent or DiskState.Outdated;
        Disk.IsInUse = IsPrimary || (isPeerPrimary && peerDisk == DiskState.Diskless);
        if (Disk.IsInUse && peerDisk == DiskState.Diskless && State == DiskState.UpToDate) BeginGeneration();
    }

    public void LoseConnection()
    {
        world.Log($"{host.Name} loses the connection");
        world.Replication.Break();
        SetLink(DrbdLink.Connecting);
        KeepUnflushed();
        _cached = null;
        if (IsPrimary && IsAttached && !Disk.IsPeerOutdated) IsFrozen = IsHandlerRunning = true;
        if (_write is { } write) _write = write with { IsOnPeer = false };
        PeerDisk = DiskState.Unknown;
        IsPeerPrimary = false;
        Activity = DrbdActivity.None;
    }

    public override string ToString() =>
        $"{host.Name} {(IsPrimary ? "primary" : "secondary")} {State}/{PeerDisk} {Link} {Activity} {Disk.Ids}{(IsFrozen ? " frozen" : "")}"
        + $"{(Disk.IsCrashedPrimary ? " crashed" : "")} bitmap {Disk.Bitmap:x2} [{string.Join(' ', Disk.Blocks)}]";

    /// <summary>A change of role needs the peer's answer, so it reveals a dead connection.</summary>
    private void AwaitPeer()
    {
        if (IsConnected && !world.Replication.IsAlive) LoseConnection();
    }

    private void BeginGeneration()
    {
        if (Disk.Ids.Base == 0) Disk.Ids = Disk.Ids.Begin(world.NewId());
    }

    private void Forget()
    {
        if (IsAttached) _diskChanges++;
        IsAttached = IsPrimary = IsFrozen = IsHandlerRunning = IsPeerPrimary = false;
        SetLink(DrbdLink.StandAlone);
        PeerDisk = DiskState.Unknown;
        Activity = DrbdActivity.None;
        _write = null;
        _unflushed = null;
        _cached = null;
        _toResend = 0;
    }
}
