using Mainstay.Cli.Commands.Pcs.Stonith;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the stonithwatchdog commands.</summary>
internal static class StonithWatchdogDeclarations
{
    /// <summary>The commands.</summary>
    public static PcsCommand[] All() =>
    [
        new("stonith watchdog status", "[NODE...] [--output-format text|json]", "output-format", WatchdogCommands.Status),
        new("stonith watchdog test", "NODE [--yes] [--wait=N]", "wait", WatchdogCommands.Test),
        new("stonith watchdog trust", "NODE...", "",
            WatchdogCommands.Trust),
        new("stonith watchdog forget", "NODE...", "",
            WatchdogCommands.Forget),
    ];
}
