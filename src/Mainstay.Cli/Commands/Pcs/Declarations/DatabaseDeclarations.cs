using Mainstay.Cli.Commands.Pcs.Databases;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Replicated databases.</summary>
internal static class DatabaseDeclarations
{
    private static PcsCommand Create => new("database create", "NAME --from NODE --address ADDRESS [--yes]", DatabaseCommands.Create)
    {
        Summary = "Give a running PostgreSQL, MariaDB or MySQL server standbys and an address",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Adopts the server that runs on a node, with all its data, and restarts it once. The other nodes need the same
            version of the server, and get a copy. The command shows its plan before it changes anything. If it is
            interrupted, run it again. If the cluster cannot start the server, the command gives it back to its systemd unit.
            """,
        Options =
        [
            Valued("from", "NODE", "The node on which the server runs."),
            Valued("address", "ADDRESS", "A free IP address that follows the primary. It may end with a prefix length such as /24."),
            Valued("read-address", "ADDRESS", "A second address for readers. It prefers a standby that has caught up."),
            Valued("nodes", "NODE,...", "The nodes that hold a copy. The default is all nodes."),
            Valued("replication", "synchronous|strict|asynchronous", "When a commit succeeds. The default is synchronous."),
            Valued("max-lag", "SECONDS", "The lag up to which a standby has caught up. The default is 10."),
            Flag("no-auto-rebuild", "Never rewind or replace the data of a standby without `database rebuild`."),
            Valued("replace", "NODE,...", "Move the own tables of these standbys aside."),
            Flag("accept-unsafe-tables", "Go on although unlogged tables are emptied, or a failover can lose rows of MyISAM and Aria."),
            Valued("data", "FOLDER", "The data folder of the server, if the node runs several."),
            Valued("spare", "FOLDER", "The folder for new copies and replaced data. The default lies beside the data folder."),
            Valued("login-file", "FILE", "An option file on the source with a login for MySQL or MariaDB, if root needs a password."),
            DryRun with { Description = "Check the hosts and print the plan, and change nothing." },
            Yes,
        ],
        Examples = [new("database create shop --from node1 --address 192.0.2.10")],
    };

    private static PcsCommand Status => new("database status", "[NAME]", DatabaseCommands.Status)
    {
        Summary = "Show the roles, the lag, and whether a failover is possible",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = "If a database has no primary, the first line says which nodes the cluster waits for.",
        Options = [TextOrJson],
        Examples = [new("database status")],
    };

    private static PcsCommand Switchover => new("database switchover", "NAME [NODE]", DatabaseCommands.Switchover)
    {
        Summary = "Move the primary to a standby, without losing a commit",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ActsOnCluster,
        Plan = DatabaseCommands.PlanSwitchover,
        Description = """
            Ends the sessions of all clients, and promotes a standby that has no lag. The former primary becomes a standby.
            The command checks both servers first, and leaves no constraint.
            """,
        Options = [Valued("to", "NODE", "Another way to name the standby."), MayLoseCommits],
        Examples = [new("database switchover shop node2")],
    };

    private static CommandOption MayLoseCommits => Flag("force", "Move the primary although the check says that this can lose commits.");

    private static PcsCommand Reload => new("database reload", "NAME", DatabaseCommands.Reload)
    {
        Summary = "Let the servers read their settings and access rules again",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ActsOnCluster,
        Plan = DatabaseCommands.PlanReload,
        Description = """
            Each server reads its own files, and no client loses its session. The status then names the settings that need a
            restart. To copy an edited file to the other nodes as well, run `mainstay sync NAME` instead.
            """,
        Examples = [new("database reload shop")],
    };

    private static PcsCommand Restart => new("database restart", "NAME [NODE] [--yes]", DatabaseCommands.Restart)
    {
        Summary = "Restart the servers one after the other, standbys first",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ActsOnCluster,
        Plan = PreviewPlans.UntilQuestion(DatabaseCommands.Restart),
        Description = """
            The primary moves to a restarted standby, so clients must connect again once. If a standby does not come back, the
            command ends, and leaves the primary alone. With NODE, only that node's server restarts.
            """,
        Options = [Flag("force", "Go on although that can lose commits or the last standby."), Yes],
        Examples = [new("database restart shop")],
    };

    private static PcsCommand RotatePassword => new("database rotate-password", "NAME [--yes]", DatabaseCommands.RotatePassword)
    {
        Summary = "Give Mainstay's accounts in a database a new password",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(DatabaseCommands.RotatePassword),
        Description = """
            Makes a random password, and gives it to the servers and the keepers. No server restarts, and no client notices.
            All standbys must have caught up. If the command is interrupted, run it again.
            """,
        Options = [Yes],
        Examples = [new("database rotate-password shop")],
    };

    private static PcsCommand Rebuild => new("database rebuild", "NAME NODE [--discard] [--yes]", DatabaseCommands.Rebuild)
    {
        Summary = "Give a standby or a new node a fresh copy of the primary",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(DatabaseCommands.Rebuild),
        Description = """
            The old data moves into a folder named `kept-DATE`, and stays until you remove it. A new node also gets the
            primary's configuration files. The copy goes on if the command is interrupted.
            """,
        Options = [Flag("discard", "Keep the old data only until the next copy, and delete it at once if there is no room."), Yes],
        Examples = [new("database rebuild shop node3")],
    };

    private static PcsCommand Promote => new("database promote", "NAME NODE --accept-data-loss [--yes]", DatabaseCommands.Promote)
    {
        Summary = "Promote a copy that may lack commits",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(DatabaseCommands.Promote),
        Description = """
            Use it only if the nodes that the cluster waits for will not return. The commits that NODE lacks are lost to
            your clients. A node that returns with such commits keeps its data until you rebuild it.
            """,
        Options =
        [
            Flag("accept-data-loss", "State that you accept the loss. The command needs this option."),
            Flag("force", "Go on although other databases would then need this command too."),
            Yes,
        ],
        Examples = [new("database promote shop node2 --accept-data-loss")],
    };

    private static PcsCommand Release => new("database release", "NAME [--yes]", DatabaseCommands.Release)
    {
        Summary = "Take a database out of the cluster, and leave a plain server",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = PreviewPlans.UntilQuestion(DatabaseCommands.Release),
        Description = """
            Restarts the primary with its own systemd unit, and removes the addresses and Mainstay's accounts. The standbys
            keep their data, and their units stay blocked. If the command is interrupted, run it again.
            """,
        Options = [Flag("force", "Go on although the plain server may not start with its settings."), SkipOffline, Yes],
        Examples = [new("database release shop")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Create, Status, Switchover, Reload, Restart, RotatePassword, Rebuild, Promote, Release];
}
