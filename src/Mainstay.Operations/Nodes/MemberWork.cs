namespace Mainstay.Operations.Nodes;

/// <summary>The work that a command can do only on a member. It decides the advice for a remote or guest node.</summary>
public enum MemberWork
{
    /// <summary>Starting the daemons.</summary>
    Start,

    /// <summary>Stopping the daemons.</summary>
    Stop,

    /// <summary>Restarting the daemons, or rolling work.</summary>
    Restart,

    /// <summary>Making the daemons start at boot.</summary>
    Enable,

    /// <summary>Keeping the daemons from starting at boot.</summary>
    Disable,

    /// <summary>A drill that fences the node.</summary>
    FencingDrill,

    /// <summary>A drill that moves a service off the node.</summary>
    FailoverDrill,

    /// <summary>Taking the node out of the ring.</summary>
    Delete,
}
