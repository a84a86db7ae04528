using Mainstay.Scheduler;

namespace Mainstay.Operations.Local;

/// <summary>How remote and guest nodes are attached to the members, as the CIB tells it.</summary>
public static class NodeConnections
{
    /// <summary>The member that holds the connection of a node. It is null for a member, and for a node that is not connected.</summary>
    public static string? OwnerOf(ClusterNode node) =>
        node is { Online: true, Connection: { } connection } ? connection.ActiveNodes.FirstOrDefault(owner => owner.Online)?.Name : null;

    /// <summary>The word <c>member</c>, <c>remote</c>, <c>guest</c> or <c>bundle</c>.</summary>
    public static string KindOf(ClusterNode node) => node switch
    {
        { IsBundleNode: true } => "bundle",
        { Kind: NodeKind.Guest } => "guest",
        { Kind: NodeKind.Remote } => "remote",
        _ => "member",
    };
}
