namespace Mainstay.Operations.Records;

/// <summary>A step on one node. Each can be repeated after an interruption. The names are stored.</summary>
public enum RoutineStep
{
    /// <summary>Makes sure that the cluster can spare the node.</summary>
    Check,

    /// <summary>Puts the node into standby, and waits until its services run elsewhere.</summary>
    Drain,

    /// <summary>Stops the cluster's daemons.</summary>
    Stop,

    /// <summary>Runs the administrator's command.</summary>
    Run,

    /// <summary>Reboots the host.</summary>
    Reboot,

    /// <summary>Starts the cluster's daemons, and waits until the node has joined.</summary>
    Start,

    /// <summary>Ends the standby.</summary>
    Release,

    /// <summary>Moves the services to where they were.</summary>
    Return,

    /// <summary>Makes sure that the cluster is as healthy as it was.</summary>
    Verify,

    /// <summary>Fences the drained node.</summary>
    Fence,

    /// <summary>Waits until the fenced host has booted.</summary>
    Boot,

    /// <summary>Moves a service away, and measures the gap.</summary>
    Move,

    /// <summary>Fences the node under a service, and measures the gap.</summary>
    Crash,
}
