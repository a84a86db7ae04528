using Mainstay.Cli.Commands.Pcs.Alerts;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Alerts.</summary>
internal static class AlertDeclarations
{
    private static PcsCommand Default => new("alert", "[config]", AlertCommands.Config)
    {
        Summary = "Show the alerts and their recipients",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `alert config`. Shows the program, the options, the meta attributes and the
            recipients of each alert.
            """,
        Options = [OutputFormat],
        Examples = [new("alert")],
    };

    private static PcsCommand Config => new("alert config", "[--output-format text|cmd|json]", AlertCommands.Config)
    {
        Summary = "Show the alerts and their recipients",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the program, the options, the meta attributes and the recipients of each alert.
            """,
        Options = [OutputFormat],
        Examples = [new("alert config")],
    };

    private static PcsCommand Create => new(
        "alert create",
        "path=PATH [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]",
        AlertCommands.Create)
    {
        Summary = "Run a program on cluster events",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The cluster runs the program when a node joins, leaves or is fenced, and when an action of a resource ends.
            Install the program at PATH on every node. It runs as the user hacluster and gets the event in variables
            named `CRM_alert_...`.

            The pairs after `options` become further variables of the program. The meta attributes are `timeout`,
            `timestamp-format` and `enabled`.
            """,
        Options = [DryRun],
        Examples = [new("alert create path=/usr/local/bin/page-admin id=pager meta timeout=15s")],
    };

    private static PcsCommand Update => new(
        "alert update",
        "ID [path=PATH] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]",
        AlertCommands.Update)
    {
        Summary = "Change an alert",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Changes only what you name. An empty value removes the description, an option or a meta attribute.
            """,
        Options = [DryRun],
        Examples = [new("alert update ops meta timeout=60s")],
    };

    private static PcsCommand Delete => new("alert delete|remove", "ID...", AlertCommands.Delete)
    {
        Summary = "Delete alerts",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Deletes the alerts with all their recipients.
            """,
        Options = [DryRun],
        Examples = [new("alert delete ops")],
    };

    private static PcsCommand RecipientAdd => new(
        "alert recipient add",
        "ALERT value=VALUE [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]",
        AlertCommands.AddRecipient)
    {
        Summary = "Add a recipient to an alert",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The cluster runs the alert's program once for each recipient, with VALUE in the variable
            `CRM_alert_recipient`. The program decides what the value means, such as a mail address or a file.
            """,
        Options = [DryRun, Flag("force", "Add the recipient even if the alert has one with the same value.")],
        Examples = [new("alert recipient add ops value=oncall@example.com id=oncall")],
    };

    private static PcsCommand RecipientUpdate => new(
        "alert recipient update",
        "ID [value=VALUE] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]",
        AlertCommands.UpdateRecipient)
    {
        Summary = "Change a recipient of an alert",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            ID is the id of the recipient, which `alert config` shows. An empty value removes the description, an option
            or a meta attribute.
            """,
        Options = [DryRun, Flag("force", "Accept a value that another recipient of the alert has.")],
        Examples = [new("alert recipient update ops-recipient value=team@example.com")],
    };

    private static PcsCommand RecipientDelete => new(
        "alert recipient delete|remove",
        "ID...",
        AlertCommands.DeleteRecipients)
    {
        Summary = "Delete recipients of alerts",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Each ID is the id of a recipient, which `alert config` shows. The alert stays.
            """,
        Options = [DryRun],
        Examples = [new("alert recipient delete ops-recipient")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, Config, Create, Update, Delete, RecipientAdd, RecipientUpdate, RecipientDelete,
    ];
}
