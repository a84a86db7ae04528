using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>The ring, agents, the demo and other utilities.</summary>
internal static class UtilityDeclarations
{
    private static readonly CommandOption s_socket = Valued(
        "socket", "PATH", "The ring's socket. The default is `MAINSTAY_RING_SOCKET`, or `/run/mainstay/ring.sock`.");

    private static OwnCommand RingStatus => new("ring status", "")
    {
        Summary = "Show the state of this node's ring",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the members, the votes, the quorum and the counters of the ring. The JSON also lists the links.
            """,
        Options = [Valued("output-format", "text|json", "Print text for people or JSON for programs."), s_socket],
        Examples = [new("ring status")],
    };

    private static OwnCommand RingListen => new("ring listen", "GROUP")
    {
        Summary = "Print the messages of a group on the ring",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Joins the group and prints what it delivers, until you interrupt the command. Use a name of your own,
            together with `ring send`, to test the ring.
            """,
        Options = [Valued("count", "N", "End after N messages."), s_socket],
        Examples = [new("ring listen test --count 1")],
    };

    private static OwnCommand RingSend => new("ring send", "GROUP TEXT... | GROUP -")
    {
        Summary = "Send messages to a group on the ring",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Joins the group, sends each TEXT, and waits until the ring has delivered them. With `-`, it sends each line
            of standard input. Use a name of your own, not a group of the cluster's daemons.
            """,
        Options = [Valued("repeat", "N", "Send the messages N times."), s_socket],
        Examples = [new("ring send test hello")],
    };

    private static OwnCommand RingExpected => new("ring expected", "VOTES")
    {
        Summary = "Change the number of votes that the ring expects",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Works like `corosync-quorumtool -e`: it checks nothing, and the votes of a quorum device stay expected. To
            get quorum back, prefer `quorum expected-votes`. Make sure that the missing nodes are off, or both sides of
            a split can have quorum and corrupt shared data.
            """,
        Options = [s_socket],
        Examples = [new("ring expected 1")],
    };

    private static OwnCommand RingReload => new("ring reload", "")
    {
        Summary = "Make all nodes read corosync.conf again",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Each running node reads its own file, so run `cluster sync` first if you edited the file by hand.
            """,
        Options = [s_socket],
        Examples = [new("ring reload")],
    };

    private static OwnCommand AgentList => new("agent list", "[STANDARD[:PROVIDER]]")
    {
        Summary = "List the agents on this host",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the agents of one standard or provider, or all. The command needs no cluster.
            """,
        Examples = [new("agent list ocf:heartbeat")],
    };

    private static OwnCommand AgentDescribe => new("agent describe", "AGENT")
    {
        Summary = "Show the description of an agent",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            AGENT is `STANDARD[:PROVIDER]:TYPE`, such as `ocf:heartbeat:IPaddr2` or `systemd:nginx`.
            """,
        Examples = [new("agent describe ocf:heartbeat:IPaddr2")],
    };

    private static OwnCommand AgentRun => new("agent run", "AGENT ACTION [NAME=VALUE...]")
    {
        Summary = "Run one action of an agent on this host",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Runs the agent with these parameters, without a cluster. The action is real, so do not start a service that
            a cluster runs elsewhere: two copies can corrupt their data. The exit status is the agent's: 0 means
            success, and 7 not running.
            """,
        Options =
        [
            Valued("id", "RESOURCE", "The name of the resource that the agent is given."),
            Valued("timeout", "SECONDS", "End the action after this time."),
        ],
        Examples = [new("agent run ocf:heartbeat:IPaddr2 monitor ip=192.0.2.10")],
    };

    private static OwnCommand AgentService => new("agent-service", "http | check | run")
    {
        Summary = "Run the process of the built-in agent HttpServer, or of a check",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The agents `HttpServer`, `HttpCheck`, `PortCheck` and `CommandCheck` of the provider `mainstay` start this command.
            You do not need to run it yourself.
            """,
        Options =
        [
            Valued("ip", "ADDRESS", "Listen on this address. The default is 127.0.0.1."),
            Valued("port", "PORT", "Listen on this port."),
            Valued("state", "FILE", "The state file that the agent monitors."),
            Valued("node", "NAME", "The name of the node that the server reports."),
            Valued("resource", "ID", "The id of the resource that the server reports."),
            Valued("seconds", "N", "With check, keep asking the URL on standard input for this long."),
        ],
        Examples = [new("agent-service http --port 8080 --state /run/web.state")],
    };

    private static OwnCommand Demo => new("demo", "")
    {
        Summary = "Watch a cluster of three nodes fail over on this machine",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Starts three nodes as processes on loopback addresses, and runs a web server in the cluster. It then cuts
            the power of the node that serves, and shows how the others fence it and take over. The demo does not need
            root.

            Exit status: 0 the service survived and never ran twice, 1 it did not, 2 a wrong option or nothing to run.
            """,
        Options =
        [
            Flag("interactive", "Break things yourself: cut the power, kill daemons, kill the service."),
            Flag("keep", "Leave the cluster running at the end, and say how to reach it."),
            Valued(
                "directory",
                "DIR",
                "Keep the nodes' files here. The default is a temporary folder, which is removed at the end."),
            Valued("token", "MS", "How long the ring waits before it declares a node lost. The default is 1000."),
        ],
        Examples = [new("demo --interactive")],
    };

    private static OwnCommand Sim => new("sim", "[OPTION...]")
    {
        Summary = "Simulate whole clusters under faults",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        PassesArgumentsOn = true,
        Description = """
            Runs the manager's code on simulated nodes with random faults, and checks that no service ever runs twice.
            It touches no real cluster. `mainstay sim --help` lists the options.
            """,
        Examples = [new("sim --count 100")],
    };

    private static OwnCommand RingSim => new("ring-sim", "[OPTION...]")
    {
        Summary = "Simulate rings under faults",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        PassesArgumentsOn = true,
        Description = """
            Runs the ring's code on a simulated network with random faults, and checks the guarantees of membership and
            message order. It touches no real cluster. `mainstay ring-sim --help` lists the options.
            """,
        Examples = [new("ring-sim --profile accelerated")],
    };

    private static OwnCommand Completion => new("completion", "bash")
    {
        Summary = "Print the completion script for bash",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            The script completes commands, options, and the names of resources and nodes, for `mainstay`, `pcs` and
            `crm`. The packages install it.
            """,
        Examples = [new("completion bash")],
    };

    private static OwnCommand Manual => new("manual", "man|markdown FOLDER")
    {
        Summary = "Write the man pages or the command reference into a folder",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            `man` writes one man page for each program. `markdown` writes the command reference of the manual. Both come
            from the same declarations as `--help`. Files of the same names are replaced.
            """,
        Examples = [new("manual markdown docs/reference/commands")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static OwnCommand[] All() =>
    [
        RingStatus, RingListen, RingSend, RingExpected, RingReload, AgentList, AgentDescribe, AgentRun, AgentService,
        Demo, Sim, RingSim, Completion, Manual,
    ];
}
