namespace Mainstay.Scheduler;

/// <summary>Which resources a status shows; this class itself shows all.</summary>
public class ResourceFilter
{
    /// <summary>Whether a node is shown.</summary>
    public virtual bool Shows(ClusterNode node) => true;

    /// <summary>Whether a resource is shown.</summary>
    public virtual bool Shows(ClusterResource resource) => true;

    /// <summary>Whether a resource is asked for, wherever it runs.</summary>
    public virtual bool IsWanted(ClusterResource resource) => true;

    /// <summary>Whether a member of a shown resource is shown.</summary>
    public virtual bool ShowsMember(ClusterResource outer, ClusterResource member) => true;

    /// <summary>Whether an instance of a shown clone is shown.</summary>
    public virtual bool ShowsInstance(ClusterResource clone, ClusterResource instance) => true;

    /// <summary>Whether a replica of a shown bundle is shown.</summary>
    public virtual bool ShowsReplica(BundleReplica replica) => true;

    /// <summary>Whether a primitive is shown below its node.</summary>
    public virtual bool ShowsOnNode(ClusterResource primitive) => true;

    /// <summary>Whether only parts of a group or bundle are asked for.</summary>
    public virtual bool NamesPartsOf(ClusterResource outer) => false;
}
