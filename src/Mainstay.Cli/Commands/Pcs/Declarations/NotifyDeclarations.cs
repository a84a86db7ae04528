using Mainstay.Cli.Commands.Pcs.Alerts;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Notifications;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Notifications by mail and chat.</summary>
internal static class NotifyDeclarations
{
    private static PcsCommand Add => new("notify add", "KIND [NAME=VALUE...] [--name NAME]", NotifyCommands.Add)
    {
        Summary = "Have the cluster report failures by mail, chat or webhook",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Plan = NotifyCommands.PlanAdd,
        PublicOperands = DestinationReader.IsPublic,
        Description = """
            Stores a destination on all nodes. It gets a message for each incident and for its end, and one when a service
            stays down or would not survive the loss of its node. KIND and its settings are:

                mail        to=ADDRESS,... server=HOST[:PORT] [from=ADDRESS]
                            [user=NAME password=TEXT] [tls=starttls|tls|none]
                slack       url=URL
                teams       url=URL
                ntfy        url=URL [token=TEXT]
                dingtalk    url=URL [secret=TEXT]
                wecom       url=URL
                webhook     url=URL [token=TEXT]
                heartbeat   url=URL

            A `webhook` gets plain JSON. A `heartbeat` gets no messages: the cluster requests it every minute while it has
            quorum. `ca-file=FILE` trusts your own certificate authority, and `proxy=URL` names an HTTP proxy.

            URLs and passwords are kept as secrets. To keep them out of your shell's history, leave them out, and the
            command asks for them. `url-file=FILE`, `password-file=FILE` and so on read a value from a file, or from
            standard input for a dash. The command sends nothing, so run `notify test` afterwards.
            """,
        Options =
        [
            CommandOption.Valued("name", "NAME", "The name of the destination. The default is its kind."),
            CommandOption.Flag("force", "Replace the destination that has this name. It keeps its waiting messages."),
        ],
        Examples =
        [
            new("notify add mail to=ops@example.com server=mail.example.com user=cluster@example.com password-file=smtp.txt"),
            new("notify add slack url-file=slack.txt --name chat"),
        ],
    };

    private static PcsCommand List => new("notify list", "[--output-format text|json]", NotifyCommands.List)
    {
        Summary = "List the destinations, and their failed deliveries",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = "Shows the mail addresses or the host of each destination, and no secret. Run it as root.",
        Options = [TextOrJson],
        Examples = [new("notify list")],
    };

    private static PcsCommand Test => new("notify test", "[NAME] [--local]", NotifyCommands.Test)
    {
        Summary = "Send a test from every node",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Each node sends one message to each destination, or to the named one, and the command prints each result. Any
            node may have to report the loss of the others, so the exit status is 1 unless all have succeeded.
            """,
        Options = [CommandOption.Flag("local", "Send only from this node."), TextOrJson],
        Examples = [new("notify test"), new("notify test chat")],
    };

    private static PcsCommand Remove => new("notify remove|delete", "NAME", NotifyCommands.Remove)
    {
        Summary = "Remove a destination",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Plan = NotifyCommands.PlanRemove,
        Description = "All nodes forget the destination and its secrets. A node that is off does so when it joins again.",
        Examples = [new("notify remove chat")],
    };

    private static PcsCommand Deliver => new("notify deliver", "", NotifyCommands.Deliver)
    {
        Summary = "Write and send the notifications that are due",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            The node agent runs this command after each incident and once a minute, if the cluster has a destination. It
            prints the seconds until its next run is due.
            """,
        Examples = [new("notify deliver")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Add, List, Test, Remove, Deliver];
}
