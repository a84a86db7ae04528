namespace Mainstay.Manager.Core;

/// <summary>The refusals of a request that names the wrong node. The preview of such a request gives them too.</summary>
public static class NodeRefusals
{
    /// <summary>A cleanup names a node that does not exist.</summary>
    public static Refused UnknownForCleanup(string node) =>
        new(AnswerCodes.NoSuch, Message.Of("cleanup-node-unknown", $"There is no node '{node:id}' in the cluster's state."));

    /// <summary>The node to be fenced does not exist.</summary>
    public static Refused UnknownForFencing(string node) =>
        new(AnswerCodes.NoSuch, Message.Of("fence-target-unknown", $"There is no node '{node:id}'."));

    /// <summary>A person confirms that a member is down.</summary>
    public static Refused StillAlive(string node) => new(AnswerCodes.Unsafe, Message.Of(
        "confirm-node-alive", $"Node {node:node} is a live member of the cluster: confirming that it is down would corrupt data."));
}
