using Mainstay.Cli.Commands.Pcs.Stonith;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the stonithsbd commands.</summary>
internal static class StonithSbdDeclarations
{
    /// <summary>The commands.</summary>
    public static PcsCommand[] All() =>
    [
        new("stonith sbd enable", "[watchdog=PATH[@NODE]]... [device=PATH[@NODE]]... [SBD_OPTION=VALUE]...", "no-watchdog-validation",
            SbdCommands.Enable),
        new("stonith sbd disable", "", "", SbdCommands.Disable),
        new("stonith sbd status", "[--full]", "", SbdCommands.Status),
        new("stonith sbd config", "", "", SbdCommands.Config),
        new("stonith sbd device setup", $"device=PATH... [{string.Join('|', SbdCommands.Timeouts)}=SECONDS]... [--yes]", "", SbdCommands.Format),
        new("stonith sbd device message", "DEVICE NODE test|reset|off|crashdump|exit|clear", "", SbdCommands.SendMessage),
        new("stonith sbd watchdog list", "", "", SbdCommands.ListWatchdogs),
        new("stonith sbd watchdog test", "[PATH] [--yes]", "", SbdCommands.TestWatchdog),
    ];
}
