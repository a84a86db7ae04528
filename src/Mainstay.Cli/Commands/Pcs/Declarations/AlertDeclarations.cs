using Mainstay.Cli.Commands.Pcs.Alerts;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the alert commands.</summary>
internal static class AlertDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("alert", "[config]", "output-format", AlertCommands.Config, IsGroup: true),
        new("alert config", "[--output-format text|cmd|json]", "output-format", AlertCommands.Config),
        new("alert create", "path=PATH [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "dry-run", AlertCommands.Create),
        new("alert update", "ID [path=PATH] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "dry-run", AlertCommands.Update),
        new("alert delete|remove", "ID...", "dry-run", AlertCommands.Delete),
        new("alert recipient add", "ALERT value=VALUE [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "dry-run",
            AlertCommands.AddRecipient),
        new("alert recipient update", "ID [value=VALUE] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]", "dry-run",
            AlertCommands.UpdateRecipient),
        new("alert recipient delete|remove", "ID...", "dry-run", AlertCommands.DeleteRecipients),
    ];
}
