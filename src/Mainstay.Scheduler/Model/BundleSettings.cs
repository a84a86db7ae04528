namespace Mainstay.Scheduler;

/// <summary>Settings of a bundle (spec/cib-model.md section 7.9).</summary>
[ChangedBy(Passes.Unpack)]
internal sealed class BundleSettings
{
    public int ReplicaCount { get; set; } = 1;

    public int ReplicasPerHost { get; set; } = 1;

    public int PromotedMax { get; set; }

    public string Image { get; set; } = "";

    public string Agent { get; set; } = "docker";

    public ClusterResource? InnerClone { get; set; }

    public List<BundleReplica> Replicas { get; } = [];
}
