namespace Mainstay.Operations.Takeover;

/// <summary>The steps of a takeover in their order. Each can be repeated after an interruption.</summary>
public enum TakeoverStep
{
    /// <summary>Switches maintenance mode on and saves the CIB.</summary>
    Freeze = 1,

    /// <summary>Keeps all managers from starting, and stops those that run.</summary>
    StopManagers,

    /// <summary>Changes packages, ring and quorum device, node by node.</summary>
    ChangePackages,

    /// <summary>Starts the new managers without a configuration, so that they cannot fence a late node.</summary>
    StartManagers,

    /// <summary>Loads attributes, tickets and configuration.</summary>
    Load,

    /// <summary>Makes sure that the new managers have found all services, and would leave them alone.</summary>
    Verify,

    /// <summary>Restores the start at boot and maintenance mode.</summary>
    Release,

    /// <summary>Nothing is left to do.</summary>
    Done,
}
