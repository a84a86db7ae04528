namespace Mainstay.Manager.Core;

/// <summary>What a program needs to know that may go on only when a certain node is fenced, such as DLM.</summary>
/// <param name="History">The operations that take this node down, newest first. Unfencing is not among them.</param>
/// <param name="Action">The action with which the cluster fences: <c>reboot</c> or <c>off</c>.</param>
public sealed record TargetFencing(IReadOnlyList<FencingEntry> History, string Action)
{
    /// <summary>The node has left the ring, and a fencing that began after its last ring has succeeded.</summary>
    public bool IsDown { get; init; }

    /// <summary>The node is lost, and no fencing has ended its present life.</summary>
    public bool IsUnclean { get; init; }

    /// <summary>The ids of the operations under way that have begun after the node's last ring.</summary>
    public IReadOnlyList<string> CurrentOperations { get; init; } = [];

    /// <summary>This partition has quorum, or ignores it.</summary>
    public bool MayFence { get; init; }
}
