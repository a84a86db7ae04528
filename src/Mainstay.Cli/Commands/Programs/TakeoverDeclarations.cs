using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>From Pacemaker to Mainstay, and back.</summary>
internal static class TakeoverDeclarations
{
    private static CommandOption[] Transport =>
    [
        Valued("remote-shell", "COMMAND", "Use this instead of ssh. It gets a node's name and a line to run as root."),
        Valued("timeout", "SECONDS", "Limit each wait and each command on a node. The default is 600."),
    ];

    private static CommandOption[] Direction =>
    [
        Valued("package", "FILE", "Take Mainstay's package from this file. The other nodes get a copy."),
        Flag("back", "Go from Mainstay to Pacemaker.") with { UsualName = "to-pacemaker" },
    ];

    private static OwnCommand Change => new("takeover", "[--package FILE] [--to-pacemaker]")
    {
        Summary = "Replace Pacemaker with Mainstay while the services keep running",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Checks the cluster, switches maintenance mode on, and changes the packages on all nodes. Configuration,
            transient attributes, tickets and the quorum device are carried over. Until the command has finished, the
            cluster recovers no service. Run it as root on one node, with ssh access to the others.

            The command converts the configuration of Corosync 2. At its end, it enables the node agents (TCP port 2224) and
            introduces the nodes to each other, because `health` and drills need that.

            The command stops at the first unexpected result. Run it again on any node to resume, or ask for the other
            direction to reverse what it has done. If the new stack does not start, the command returns to the old one by
            itself, and exits with 1.
            """,
        Options =
        [
            .. Direction,
            Flag("yes", "Do not ask."),
            Flag("accept-changes", "Finish a stopped takeover although services would move or the arbiter is lost."),
            Flag("no-node-agent", "Run the node agent only where pcsd ran, and do not introduce the nodes to each other."),
            Valued("without", "NODE", "Finish a stopped takeover without this node, which you have powered off.")
                with { UsualName = "exclude-node" },
            .. Transport,
        ],
        Examples = [new("takeover --package mainstay.deb"), new("takeover --to-pacemaker")],
    };

    private static OwnCommand Check => new("takeover check", "[--package FILE | --to-pacemaker] [--xml-file FILE]")
    {
        Summary = "List all that would not work after a takeover",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Checks the configuration, the status and every host. It installs nothing, and it runs from a package that
            you have unpacked with `dpkg-deb -x` or `rpm2cpio`.

            Exit status: 0 nothing prevents the change; 1 something would not work; 3 something could not be checked.
            """,
        Options =
        [
            .. Direction,
            Valued("xml-file", "FILE", "Check a saved CIB. The hosts are then unknown.") with { Letter = 'x' },
            .. Transport,
        ],
        Examples = [new("takeover check --package mainstay.deb"), new("takeover check --xml-file live.xml")],
    };

    private static OwnCommand Status => new("takeover status", "")
    {
        Summary = "Show how far a takeover has come",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the step, and whether a command is at work. It needs no cluster daemon.

            Exit status: 0 finished or not begun; 1 running or stopped; 3 unknown, because a node does not answer.
            """,
        Options = Transport,
        Examples = [new("takeover status")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static OwnCommand[] All() => [Change, Check, Status];
}
