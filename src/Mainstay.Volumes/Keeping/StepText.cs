using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Volumes.Keeping;

/// <summary>The journal's line for a step that has succeeded.</summary>
internal static class StepText
{
    /// <summary>Returns null for the counting, which goes on all the time.</summary>
    public static string? Of(VolumeStep step, VolumeRecord? earlier) => step switch
    {
        VolumeStep.WriteRecord { Record: var record } when earlier is not null && IsSameButCounts(record, earlier) => null,
        VolumeStep.WriteRecord { Record: var record } => $"Recorded {VolumeJson.Write(record)}",
        VolumeStep.Build => "Wrote new meta-data, so the copy is blank.",
        VolumeStep.Attach => "Attached the disk.",
        VolumeStep.Connect => "Began to connect.",
        VolumeStep.Disconnect => "Dropped the connection.",
        VolumeStep.Promote => "Became the primary.",
        VolumeStep.Demote => "Became a secondary.",
        VolumeStep.Resume => "Resumed the writes, because the fence handler has not.",
        VolumeStep.NewGeneration => "Began a new generation, so that DRBD copies away from this node.",
        VolumeStep.Verify => "Began to compare the copies.",
        VolumeStep.Format => "Began to make the file system.",
        VolumeStep.RequestFencing request => $"Asked the cluster to fence this node, because {request.Reason}.",
        _ => null,
    };

    private static bool IsSameButCounts(VolumeRecord record, VolumeRecord earlier) =>
        VolumeJson.Write(record with { Counts = [] }) == VolumeJson.Write(earlier with { Counts = [] });
}
