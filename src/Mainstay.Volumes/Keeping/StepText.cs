using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Volumes.Keeping;

/// <summary>The journal's line for a step that has succeeded.</summary>
internal static class StepText
{
    /// <summary>Returns null for the numbers and the tokens, which change all the time.</summary>
    public static string? Of(VolumeStep step, VolumeRecord? earlier) => step switch
    {
        VolumeStep.WriteRecord { Record: var record } => earlier is not null && Of(earlier) == Of(record) ? null : Of(record),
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

    private static string Of(VolumeRecord record)
    {
        var builds = string.Concat(record.Builds.Select(order => $", new copy on {order.Node}"));
        return $"Recorded the mode {record.Mode}: owner {record.Owner}, primary {record.Primary ?? "none"}{builds}.";
    }
}
