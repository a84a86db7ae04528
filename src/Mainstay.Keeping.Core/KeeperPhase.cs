namespace Mainstay.Keeping.Core;

/// <summary>What a node is doing with its copy.</summary>
public enum KeeperPhase
{
    /// <summary>The server does not run.</summary>
    Stopped,

    /// <summary>The server starts, or recovers from a crash.</summary>
    Starting,

    /// <summary>The server is read-only, and follows no primary.</summary>
    Waiting,

    /// <summary>The server is told to replicate from the primary.</summary>
    Following,

    /// <summary>The node holds an election.</summary>
    Promoting,

    /// <summary>The server accepts writes.</summary>
    Primary,

    /// <summary>The copy needs a rewind or a replacement, and waits for its turn.</summary>
    AwaitingRebuild,

    /// <summary>The node undoes changes that the primary lacks.</summary>
    Rewinding,

    /// <summary>The node copies the primary's data.</summary>
    Copying,

    /// <summary>The copy waits for an administrator's decision.</summary>
    Held,

    /// <summary>The server does not start, or does not answer.</summary>
    Failing,
}
