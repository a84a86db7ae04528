using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Simulator.Volumes;

/// <summary>One deliberate bug for each rule in docs/internals/volumes.md, in their order. The checks must notice each.</summary>
public enum VolumeMutation
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>Rule 1: the record counts as closed once its primary is fenced.</summary>
    ClosesForLostPrimary,

    /// <summary>Rule 2: a listed copy stays listed when it draws a new token.</summary>
    IgnoresTokens,

    /// <summary>Rule 3: a copy counts as complete if DRBD calls it up to date.</summary>
    TrustsUpToDate,

    /// <summary>Rule 4: the handler answers before the record has changed.</summary>
    ThawsAtOnce,

    /// <summary>Rule 5: a primary without a disk goes on as the owner.</summary>
    NeverHandsOver,

    /// <summary>Rule 6: nothing is held after a forced promotion.</summary>
    HoldsNothing,

    /// <summary>Rule 7: the loser of a split brain is discarded, although it has changes.</summary>
    DiscardsChanges,

    /// <summary>Rule 8: a keeper that starts on a primary makes the file system.</summary>
    FormatsAgain,

    /// <summary>Rule 9: the owner overlooks that the number of its peer has gone back.</summary>
    IgnoresCounts,
}

/// <summary>Brings a bug into one keeper by changing what it sees, so that the core needs no switches.</summary>
internal sealed class DeceivedSights(VolumeMutation mutation)
{
    private DrbdFacts? _sound;
    private bool? _hasStartedOnPrimary;
    private long _peerCount;

    public VolumeSight Deceive(VolumeSight sight, string? token)
    {
        _hasStartedOnPrimary ??= sight.Drbd.IsPrimary;
        if (sight.Drbd.Disk == DiskState.UpToDate) _sound = sight.Drbd;
        if (mutation == VolumeMutation.None || sight.Record is not { } record) return sight;
        var report = sight.Peer.Report;
        _peerCount = Math.Max(_peerCount, Math.Max(report?.Count ?? 0, record.CountOf(sight.Peer.Node)));
        return mutation switch
        {
            VolumeMutation.ClosesForLostPrimary when record.Primary == sight.Peer.Node && sight.Peer.IsDown =>
                sight with { Record = record with { Primary = null } },
            VolumeMutation.IgnoresTokens when record.TokenOf(sight.Node) is not null && record.Owner != sight.Node && token is not null =>
                sight with { Record = Listing(record, sight.Node, token) },
            VolumeMutation.TrustsUpToDate when sight is { Drbd.Disk: DiskState.UpToDate, Peer.IsDown: true } && token is not null =>
                sight with { Record = Listing(record, sight.Node, token) with { Generations = [] } },
            VolumeMutation.NeverHandsOver when sight.Drbd is { IsPrimary: true, Disk: DiskState.Diskless } && _sound is not null =>
                sight with { Drbd = sight.Drbd with { Disk = DiskState.UpToDate, Generation = _sound.Generation } },
            VolumeMutation.HoldsNothing => sight with { Record = record with { Held = null } },
            VolumeMutation.DiscardsChanges when report is not null => WithReport(sight, report with { HasChanges = false }),
            VolumeMutation.FormatsAgain when _hasStartedOnPrimary.Value => sight with { Record = record with { IsFormatted = false } },
            VolumeMutation.IgnoresCounts when report is not null =>
                WithReport(sight, report with { Count = Math.Max(report.Count, _peerCount) }),
            _ => sight,
        };
    }

    private static VolumeRecord Listing(VolumeRecord record, string node, string token) =>
        record with { Listed = [.. record.Listed.Where(copy => copy.Node != node), new(node, token)] };

    private static VolumeSight WithReport(VolumeSight sight, VolumeReport? report) =>
        sight with { Peer = sight.Peer with { Report = report } };
}
