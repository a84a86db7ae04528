namespace Mainstay.Volumes.Core.Keeping;

/// <summary>Takes the primary role, and keeps it for as long as the record allows.</summary>
internal sealed class VolumePrimary(RecordEntries entries, MirrorLeader leader)
{
    private const long FormatPauseMs = 10_000;

    private readonly ConditionTimer _stuck = new();

    /// <summary>The connection in which this node has had a sound disk, and has mirrored or resynced.</summary>
    private long? _soundLink;
    private VolumeRecord? _entered;
    private long _nextFormat;
    private bool _isFormatting;
    private bool _hasFormatted;
    private bool _isStuck;

    /// <summary>Why the file system was not made, or null.</summary>
    public Message? FormatError { get; private set; }

    public void Watch(VolumeSight sight)
    {
        var drbd = sight.Drbd;
        var isSource = drbd.AreBothUpToDate ? drbd.Activity != DrbdActivity.Negotiating : drbd.Activity == DrbdActivity.Sending;
        if (drbd is { IsPrimary: true, Disk: DiskState.UpToDate } && isSource) _soundLink = drbd.LinkChanges;
        if (!drbd.IsPrimary) _soundLink = null;
        if (!sight.IsPromoted || drbd.IsPrimary) _entered = null;
        var waits = drbd is { IsPrimary: true, IsFrozen: true, Disk: DiskState.Diskless };
        _isStuck = _stuck.HasLasted(waits, sight.Now, sight.Settings.HangSeconds * 1000L);
    }

    /// <summary>Rule 3: the promotion of a proven copy enters the record first.</summary>
    public VolumeStep Promote(VolumeSight sight, VolumeRecord record)
    {
        var drbd = sight.Drbd;
        var isFirst = drbd is { IsConnected: true, Disk: DiskState.Inconsistent } && record.Mode == VolumeMode.Joining;
        var staysMirrored = record.Mode == VolumeMode.Mirrored && drbd.AreBothUpToDate && !sight.Peer.IsDown
            && drbd.Activity is DrbdActivity.None or DrbdActivity.Verifying;
        var mode = isFirst || staysMirrored ? record.Mode : VolumeMode.Alone;
        if (mode == VolumeMode.Alone && drbd.Link != DrbdLink.StandAlone) return new VolumeStep.Disconnect();
        var isForced = drbd.Disk < DiskState.Consistent;
        var isEntered = _entered?.Mode == mode && record.Mode == mode && record.Primary == sight.Node && record.Owner == sight.Node
            && (mode != VolumeMode.Alone || leader.IsCutOff) && (!isForced || record.Generations is [.., CopyProof.NextGeneration]);
        if (isEntered) return new VolumeStep.Promote(isForced);
        var entry = entries.Own(sight, record, mode) with { Primary = sight.Node, Successor = null };
        var generations = isForced ? RecordEntries.With(entry.Generations, CopyProof.NextGeneration) : entry.Generations;
        return new VolumeStep.WriteRecord(entry with { Generations = generations });
    }

    /// <summary>Rule 5: a primary without a disk names its peer as the owner, if that is known to be complete.</summary>
    public VolumeStep? HandOver(VolumeSight sight, VolumeRecord record)
    {
        if (record.Owner != sight.Node || record.Mode == VolumeMode.Alone) return null;
        if (record.Mode == VolumeMode.Joining && sight.Drbd.Link == DrbdLink.Connecting) return new VolumeStep.Disconnect();
        if (sight.FreshPeer is not { Disk: >= DiskState.Consistent, Token: { } token, Generation: { } generation } peer) return null;

        // DRBD notices a dead connection late, and the peer flushes its last write only when it sees the failure or that loss.
        if (peer.PeerDisk > DiskState.Diskless) return null;

        // A peer that has left a mirror returns only in another mode.
        var hasMirroredThroughout = sight.Drbd is { IsConnected: true, PeerDisk: DiskState.UpToDate } && peer.PeerDisk == DiskState.Diskless
            && (record.Mode == VolumeMode.Mirrored || _soundLink == sight.Drbd.LinkChanges);
        if (record.TokenOf(sight.Peer.Node) != token && !hasMirroredThroughout) return null;
        if (!CopyProof.Fits(record, sight.Peer.Node, generation, peer.Count)) return null;
        return new VolumeStep.WriteRecord(record with
        {
            Mode = VolumeMode.Alone,
            Owner = sight.Peer.Node,
            Listed = [new(sight.Peer.Node, token)],
            Generations = RecordEntries.With(record.Generations, generation.Current),
            Builds = [],
            MirroredUntil = sight.Time,
            Successor = null,
        });
    }

    /// <summary>
    /// The writes of a frozen primary without a disk can never end, so it cannot unmount the volume. If it cannot hand over, only its
    /// own disk can help, which it may attach after a reset.
    /// </summary>
    public VolumeStep? LeaveFrozen(VolumeSight sight, VolumeRecord record)
    {
        if (!sight.Drbd.IsFrozen || sight.IsUnmanaged || sight.Peer.Report is not { } peer) return null;
        var hasHandedOver = record.Owner != sight.Node && peer.Score is not null;
        return hasHandedOver || _isStuck ? new VolumeStep.RequestFencing(VolumeProblems.DiskFailed) : null;
    }

    /// <summary>Rule 8: the file system is made only before the volume is first handed out.</summary>
    public VolumeStep? Format(VolumeSight sight, VolumeRecord record)
    {
        if (record.IsFormatted || _isFormatting || sight.Drbd.IsFrozen || sight.Now < _nextFormat) return null;
        return _hasFormatted ? new VolumeStep.WriteRecord(record with { IsFormatted = true }) : new VolumeStep.Format();
    }

    public void NoteStep(VolumeSight sight, VolumeStep step, bool hasSucceeded)
    {
        if (step is VolumeStep.WriteRecord write) _entered = hasSucceeded && write.Record.Primary == sight.Node ? write.Record : null;
        if (step is VolumeStep.Format) _isFormatting = hasSucceeded;
        if (step is VolumeStep.Promote) _hasFormatted = false;
    }

    public void NoteFormat(long now, Message? failure)
    {
        _isFormatting = false;
        _hasFormatted = failure is null;
        _nextFormat = failure is null ? now : now + FormatPauseMs;
        FormatError = failure;
    }
}
