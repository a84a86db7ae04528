namespace Mainstay.Operations.Records;

/// <summary>How a routine stands. The names are stored.</summary>
public enum RoutineState
{
    /// <summary>A process drives it, unless that process has died.</summary>
    Running,

    /// <summary>It waits to be resumed or aborted.</summary>
    Stopped,

    /// <summary>All nodes are done.</summary>
    Finished,

    /// <summary>An administrator has ended it.</summary>
    Aborted,
}
