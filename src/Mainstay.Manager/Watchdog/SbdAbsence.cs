namespace Mainstay.Manager.Watchdog;

/// <summary>Whether sbd is enabled on this host and does not run.</summary>
internal enum SbdAbsence
{
    /// <summary>It runs, or is not enabled.</summary>
    None,

    /// <summary>It is missing, and its settings name no disk. Debian installs it like that.</summary>
    WithoutDisks,

    /// <summary>It is missing, and should be watching disks.</summary>
    WithDisks,
}
