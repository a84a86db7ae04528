namespace Mainstay.Scheduler;

/// <summary>The progress of choosing a resource's node and role.</summary>
[ChangedBy(Passes.Assign)]
internal sealed class ResourcePlacement
{
    /// <summary>Where the instances of a collective are assigned, and where they are active now.</summary>
    public InstanceMap? AssignedInstances { get; set; }

    public InstanceMap? ActiveInstances { get; set; }

    public bool IsUnassigned { get; set; } = true;

    public bool IsAssigning { get; set; }

    public bool IsMerging { get; set; }

    /// <summary>Score of the assigned node at the moment of assignment.</summary>
    public int AssignedScore { get; set; }

    public int PromotionPriority { get; set; }

    public bool HasPromotionScores { get; set; }
}
