namespace Mainstay.Remote;

/// <summary>The daemon's exit codes.</summary>
internal static class RemoteExitCodes
{
    /// <summary>It was asked to end.</summary>
    public const int Done = 0;

    /// <summary>An argument or a setting is wrong, or the port is taken.</summary>
    public const int Usage = 1;

    /// <summary>The daemon failed after its start, and a restart may help.</summary>
    public const int Failed = 15;

    /// <summary>Another daemon uses the run directory.</summary>
    public const int AlreadyRunning = 18;

    /// <summary>The cluster counts on a watchdog that this host does not have. Pacemaker relies on this end.</summary>
    public const int NoWatchdog = 100;
}
