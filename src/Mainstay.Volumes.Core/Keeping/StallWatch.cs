namespace Mainstay.Volumes.Core.Keeping;

/// <summary>Notices a resync that makes no progress.</summary>
internal sealed class StallWatch
{
    private const long StallMs = 120_000;

    private readonly ConditionTimer _standing = new();
    private long _left;

    /// <summary>How many resyncs in a row have stalled.</summary>
    public int Count { get; private set; }

    public bool HasStalled(VolumeSight sight)
    {
        var drbd = sight.Drbd;
        var isBehind = drbd is { IsConnected: true, Disk: DiskState.UpToDate, PeerDisk: > DiskState.Diskless }
            && (drbd.PeerDisk != DiskState.UpToDate || drbd.Activity is DrbdActivity.Negotiating or DrbdActivity.Sending);
        if (drbd.AreBothUpToDate || (isBehind && drbd.OutOfSyncBytes < _left)) Count = 0;
        var stands = isBehind && drbd.OutOfSyncBytes == _left;
        _left = drbd.OutOfSyncBytes;
        if (!_standing.HasLasted(stands, sight.Now, StallMs)) return false;
        _standing.HasLasted(holds: false, sight.Now, StallMs);
        Count++;
        return true;
    }
}
