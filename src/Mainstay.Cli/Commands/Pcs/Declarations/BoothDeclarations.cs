using Mainstay.Cli.Commands.Pcs.Sites;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Tickets between sites.</summary>
internal static class BoothDeclarations
{
    private static PcsCommand Setup => new(
        "booth setup",
        "sites ADDRESS ADDRESS... [arbitrators ADDRESS...]",
        (session, args) => new BoothFiles(session).SetUp(args))
    {
        Summary = "Write a booth configuration and key on this host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Booth is a separate program that gives a ticket to one of several clusters (sites) at a time. The command
            writes `/etc/booth/booth.conf` and a new key. It needs at least two sites, and an odd number of sites and
            arbitrators together.

            Afterwards, add tickets with `booth ticket add` and copy the files with `booth sync` and `booth pull`.
            """,
        Options = [BoothName, BoothConf, BoothKey, Flag("force", "Replace an existing configuration and its key.")],
        Examples = [new("booth setup sites 192.0.2.100 198.51.100.100 arbitrators 203.0.113.5")],
    };

    private static PcsCommand Config => new("booth config", "[NODE]", BoothCommands.Config)
    {
        Summary = "Show the booth configuration",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the file of this host, or that of NODE.
            """,
        Options = [BoothName, BoothConf, BoothKey],
        Examples = [new("booth config")],
    };

    private static PcsCommand Pull => new("booth pull", "NODE", (session, args) => new BoothFiles(session).Pull(args))
    {
        Summary = "Fetch the booth configuration and key from another host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Replaces the files of this host with those of NODE, which must be a known host. Use it on an arbitrator and
            on one node of each further site.
            """,
        Options = [BoothName],
        Examples = [new("booth pull node1")],
    };

    private static PcsCommand Sync => new("booth sync", "", BoothCommands.Sync)
    {
        Summary = "Copy the booth configuration and key to all nodes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Sends the files of this host to the nodes of this cluster. Other sites and arbitrators fetch them with
            `booth pull`.
            """,
        Options = [BoothName, BoothConf, BoothKey, SkipOffline],
        Examples = [new("booth sync")],
    };

    private static PcsCommand Destroy => new("booth destroy", "", BoothCommands.Destroy)
    {
        Summary = "Delete the booth configuration and key on this host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The command refuses while the booth service of this host runs or is enabled, or while the running cluster
            has the booth resource.
            """,
        Options = [BoothName],
        Examples = [new("booth destroy")],
    };

    private static PcsCommand Create => new("booth create", "ip ADDRESS", BoothCommands.Create)
    {
        Summary = "Run booth as a resource of this cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Creates a group of an IP address and the booth daemon. ADDRESS must be this site's address in the booth
            configuration.
            """,
        Options = [BoothName, DryRun],
        Examples = [new("booth create ip 192.0.2.100")],
    };

    private static PcsCommand Delete => new("booth delete|remove", "", BoothCommands.Delete)
    {
        Summary = "Remove the booth resources from this cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.DeletesResources,
        Description = """
            Stops and deletes the booth daemon and its IP address. This site then no longer takes part in decisions
            about tickets. The configuration file stays.
            """,
        Options = [BoothName, NoStop, DryRun],
        Examples = [new("booth delete")],
    };

    private static PcsCommand Restart => new("booth restart", "", BoothCommands.Restart)
    {
        Summary = "Restart the booth resource of this cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Stops the booth daemon and starts it again, so that it reads a changed configuration.
            """,
        Options = [BoothName],
        Examples = [new("booth restart")],
    };

    private static PcsCommand ShowStatus => new("booth status", "", BoothCommands.Status)
    {
        Summary = "Show the tickets, the peers and the booth daemon",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Asks the program `booth`, which must be installed on this host.
            """,
        Options = [BoothName],
        Examples = [new("booth status")],
    };

    private static PcsCommand Enable => new("booth enable", "", BoothCommands.Arbitrator)
    {
        Summary = "Start the booth arbitrator when this host boots",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Enables the service `booth@NAME`. Use it on an arbitrator; a site runs booth as a resource (`booth create`).
            """,
        Options = [BoothName],
        Examples = [new("booth enable")],
    };

    private static PcsCommand Disable => new("booth disable", "", BoothCommands.Arbitrator)
    {
        Summary = "Do not start the booth arbitrator when this host boots",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Disables the service `booth@NAME`. A running arbitrator keeps running.
            """,
        Options = [BoothName],
        Examples = [new("booth disable")],
    };

    private static PcsCommand Start => new("booth start", "", BoothCommands.Arbitrator)
    {
        Summary = "Start the booth arbitrator on this host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Starts the service `booth@NAME`. Use it on an arbitrator; a site runs booth as a resource (`booth create`).
            """,
        Options = [BoothName],
        Examples = [new("booth start")],
    };

    private static PcsCommand Stop => new("booth stop", "", BoothCommands.Arbitrator)
    {
        Summary = "Stop the booth arbitrator on this host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Stops the service `booth@NAME`. Without the arbitrator, the loss of a site can leave the others without a
            majority for a ticket.
            """,
        Options = [BoothName],
        Examples = [new("booth stop")],
    };

    private static PcsCommand TicketAdd => new(
        "booth ticket add",
        "TICKET [OPTION=VALUE...]",
        (session, args) => new BoothFiles(session).AddTicket(args))
    {
        Summary = "Add a ticket to the booth configuration",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Changes the file on this host only. Copy it to all sites and arbitrators, and restart booth there.

            The options are `acquire-after`, `attr-prereq`, `before-acquire-handler`, `expire`, `mode`, `renewal-freq`,
            `retries`, `timeout` and `weights`.
            """,
        Options = [BoothName, BoothConf, BoothKey, Flag("force", "Accept an unknown option.")],
        Examples = [new("booth ticket add shop expire=600")],
    };

    private static PcsCommand TicketDelete => new(
        "booth ticket delete|remove",
        "TICKET",
        (session, args) => new BoothFiles(session).RemoveTicket(args))
    {
        Summary = "Remove a ticket from the booth configuration",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Changes the file on this host only. The cluster keeps the state of the ticket until you run `booth ticket
            cleanup`.
            """,
        Options = [BoothName, BoothConf, BoothKey],
        Examples = [new("booth ticket delete shop")],
    };

    private static PcsCommand TicketGrant => new("booth ticket grant", "TICKET [SITE]", BoothCommands.Grant)
    {
        Summary = "Give a ticket to a site",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Asks booth to grant the ticket, so that the resources that depend on it may run at the site. SITE is the
            site's address in the booth configuration; the default is this cluster.
            """,
        Options = [BoothName],
        Examples = [new("booth ticket grant shop")],
    };

    private static PcsCommand TicketRevoke => new("booth ticket revoke", "TICKET [SITE]", BoothCommands.Grant)
    {
        Summary = "Take a ticket from a site",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Asks booth to revoke the ticket. The site then follows the `loss-policy` of its ticket constraints, which
            can stop resources or fence nodes. SITE is the site's address; the default is this cluster.
            """,
        Options = [BoothName],
        Examples = [new("booth ticket revoke shop")],
    };

    private static PcsCommand TicketStandby => new("booth ticket standby", "TICKET", BoothCommands.Standby)
    {
        Summary = "Stop the resources that depend on a ticket",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Puts the ticket into standby in this cluster. The resources stop or are demoted in order, and no node is
            fenced. Do this before you move a ticket to another site.
            """,
        Examples = [new("booth ticket standby shop")],
    };

    private static PcsCommand TicketUnstandby => new("booth ticket unstandby", "TICKET", BoothCommands.Standby)
    {
        Summary = "End the standby of a ticket",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            The resources that depend on the ticket may run again, if this cluster has the ticket.
            """,
        Examples = [new("booth ticket unstandby shop")],
    };

    private static PcsCommand TicketCleanup => new("booth ticket cleanup", "[TICKET]", BoothCommands.CleanUp)
    {
        Summary = "Remove the state of a ticket from this cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Puts the ticket into standby, waits for the cluster, and then removes the ticket's state. Resources that
            depend on the ticket stop. Without TICKET, the command does this for the tickets that were removed from the
            booth configuration.
            """,
        Options = [BoothName],
        Examples = [new("booth ticket cleanup shop")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Setup, Config, Pull, Sync, Destroy, Create, Delete, Restart, ShowStatus, Enable, Disable, Start, Stop,
        TicketAdd, TicketDelete, TicketGrant, TicketRevoke, TicketStandby, TicketUnstandby, TicketCleanup,
    ];
}
