namespace Mainstay.Client;

/// <summary>Whether the cluster may act on a resource on the manager's node.</summary>
/// <param name="IsManaged">False if the resource is unmanaged, or if it, the node or the cluster is in maintenance.</param>
public sealed record ResourceManagement(bool IsManaged);
