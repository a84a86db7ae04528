namespace Mainstay.Scheduler;

/// <summary>One replica of a bundle.</summary>
public sealed class BundleReplica
{
    internal BundleReplica()
    {
    }

    /// <summary>Number, from 0.</summary>
    public required int Offset { get; init; }

    /// <summary>The container.</summary>
    public required ClusterResource Container { get; init; }

    /// <summary>The resource for the container's address, if it has one.</summary>
    public ClusterResource? Ip { get; internal set; }

    /// <summary>The connection to the node inside the container, if something runs there.</summary>
    public ClusterResource? Connection { get; internal set; }

    /// <summary>The resource inside the container, if there is one.</summary>
    public ClusterResource? Child { get; internal set; }

    /// <summary>The node inside the container.</summary>
    public ClusterNode? Node { get; internal set; }

    /// <summary>The container's address.</summary>
    public string? IpAddress { get; internal set; }
}
