namespace Mainstay.Operations.Records;

/// <summary>What a routine does to each node. The names are stored.</summary>
public enum RoutineKind
{
    /// <summary>It restarts the cluster's daemons.</summary>
    Restart,

    /// <summary>It reboots the host.</summary>
    Reboot,

    /// <summary>It runs a command while the cluster's daemons are stopped.</summary>
    Run,

    /// <summary>It runs a command and then reboots the host.</summary>
    RunAndReboot,

    /// <summary>It fences the drained node.</summary>
    Drill,

    /// <summary>It moves one service off the node.</summary>
    Failover,

    /// <summary>It fences the node under a running service.</summary>
    FailoverByFencing,
}
