using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Votes, quorum and the quorum device.</summary>
internal static class QuorumDeclarations
{
    private static PcsCommand Default => new("quorum", "[config]", QuorumCommands.Config)
    {
        Summary = "Show the quorum options and the quorum device",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `quorum config`. Shows the settings in corosync.conf. `quorum status` shows the
            present votes.
            """,
        Options = [CorosyncConf],
        Examples = [new("quorum")],
    };

    private static PcsCommand Config => new("quorum config", "", QuorumCommands.Config)
    {
        Summary = "Show the quorum options and the quorum device",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the settings in corosync.conf. `quorum status` shows the present votes.
            """,
        Options = [CorosyncConf],
        Examples = [new("quorum config")],
    };

    private static PcsCommand ShowStatus => new("quorum status", "", QuorumStatus.Run)
    {
        Summary = "Show the votes and whether this node has quorum",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the members that this node sees, their votes, and the number of votes that quorum needs. The exit
            status is 0 even without quorum.
            """,
        Options = [TextOrJson],
        Examples = [new("quorum status")],
    };

    private static CommandOption IgnoreOtherSide =>
        Flag("force", "Go on although a missing node runs the cluster, or the arbiter has given it the vote.");

    private static PcsCommand ExpectedVotes => new("quorum expected-votes", "VOTES [--switch-off]", QuorumWaysOut.ExpectedVotes)
    {
        Summary = "Change the number of votes that the running cluster expects",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Plan = QuorumWaysOut.PlanExpectedVotes,
        Description = """
            Give the number of votes that are present. The remaining nodes then get quorum, also without the vote of a
            quorum device, and fence the missing nodes. The command fails if the quorum does not come. It does not
            change corosync.conf, and the number rises again when nodes or the arbiter return.

            Make sure that the missing nodes are off. If they still run behind a broken network, both sides can have
            quorum and fence each other or corrupt shared data. The command refuses if it knows that they run.

            The cluster fences by a reboot, which switches a node on. Give `--switch-off`, so that they stay off.
            """,
        Options = [IgnoreOtherSide, Flag("switch-off", "First switch the lost nodes off with their fence devices.")],
        Examples = [new("quorum expected-votes 1")],
    };

    private static PcsCommand Update => new(
        "quorum update",
        "[auto_tie_breaker=0|1] [last_man_standing=0|1] [last_man_standing_window=MS] [wait_for_all=0|1]",
        QuorumCommands.Update)
    {
        Summary = "Change the quorum options",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Stop the cluster first, because nodes that count votes by different rules could both go on after a split. An
            empty value removes an option. Only `wait_for_all` can be combined with a quorum device.

              auto_tie_breaker          of two equal halves, the one with the lowest node id has quorum
              last_man_standing         the expected votes shrink as nodes leave one by one
              last_man_standing_window  the milliseconds to wait before they shrink
              wait_for_all              a starting cluster has no quorum until it has seen all nodes
            """,
        Options = [CorosyncConf, SkipOffline],
        Examples = [new("quorum update wait_for_all=1")],
    };

    private static PcsCommand Unblock => new("quorum unblock", "[--yes]", QuorumWaysOut.Unblock)
    {
        Summary = "Stop waiting for nodes that are off",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Plan = PreviewPlans.UntilQuestion(QuorumWaysOut.Unblock),
        Description = """
            Tells the cluster that all missing nodes are fenced, and gives quorum to the remaining ones, which then
            start the services. Use it when one of two nodes starts alone, or has lost both its peer and the arbiter.
            The command fails if the quorum does not come. The quorum device and the fencing stay configured, and the
            votes return to normal when nodes or the arbiter return.

            Make sure that every missing node is powered off or cut off from shared storage. If one still runs, its
            services start a second time and can corrupt their data. The command refuses if it knows that one runs, but
            it cannot tell a node that is off from one behind a broken network.
            """,
        Options = [Yes, IgnoreOtherSide],
        Examples = [new("quorum unblock")],
    };

    private static PcsCommand DeviceAdd => new(
        "quorum device add",
        "[timeout=MS] [sync_timeout=MS] model net host=HOST algorithm=ffsplit|lms [OPTION=VALUE...] [heuristics"
            + " OPTION=VALUE...]",
        QuorumDevice.Add)
    {
        Summary = "Let an arbiter vote in this cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            An arbiter on a further host decides which side of a split goes on. Set it up with `qdevice setup model
            net`, and introduce its host with `host auth`. The command gets a certificate from it, changes
            corosync.conf, and starts the client on all nodes. It removes the options `auto_tie_breaker` and
            `last_man_standing`.

            With `algorithm=ffsplit`, the arbiter has one vote and decides between equal halves. With `lms`, even a
            single node that reaches the arbiter keeps quorum. Further options of the model are `port`, `tls`,
            `tie_breaker`, `connect_timeout`, `force_ip_version` and `keep_active_partition_tie_breaker`.

            Heuristics are commands that tell the arbiter which side is healthy. They take `mode=on|sync|off`,
            `exec_NAME=COMMAND`, `interval`, `timeout` and `sync_timeout`.
            """,
        Options = [CorosyncConf, SkipOffline],
        Examples = [new("quorum device add model net host=arbiter algorithm=ffsplit")],
    };

    private static PcsCommand DeviceUpdate => new(
        "quorum device update",
        "[timeout=MS] [sync_timeout=MS] [model OPTION=VALUE...] [heuristics OPTION=VALUE...]",
        QuorumDevice.Update)
    {
        Summary = "Change the settings of the quorum device",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Takes the options of `quorum device add`; an empty value removes one. The client restarts on all nodes, so
            the device's vote is missing for a moment. The command refuses while the quorum depends on that vote.
            """,
        Options = [CorosyncConf, SkipOffline],
        Examples = [new("quorum device update model algorithm=lms")],
    };

    private static PcsCommand DeviceDelete => new("quorum device delete|remove", "", QuorumDevice.Delete)
    {
        Summary = "Remove the quorum device from this cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Stops the client on all nodes, and deletes its settings and certificates. The arbiter itself keeps running.
            The command refuses while the quorum depends on the device's vote, or if the cluster would lose its last
            means of fencing.
            """,
        Options =
        [
            CorosyncConf,
            SkipOffline,
            Flag("force", "Override these refusals. Without quorum, the cluster stops its services."),
        ],
        Examples = [new("quorum device delete")],
    };

    private static PcsCommand DeviceHeuristicsDelete => new(
        "quorum device heuristics delete|remove",
        "",
        QuorumDevice.DeleteHeuristics)
    {
        Summary = "Remove the heuristics of the quorum device",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The client restarts on all nodes, so the device's vote is missing for a moment. The command refuses while
            the quorum depends on that vote.
            """,
        Options = [CorosyncConf, SkipOffline],
        Examples = [new("quorum device heuristics delete")],
    };

    private static PcsCommand DeviceStatus => new("quorum device status", "[--full]", QuorumDevice.Status)
    {
        Summary = "Show this node's connection to the arbiter",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the arbiter's address, the algorithm and the state of the connection.
            """,
        Options = [Flag("full", "Show more detail.")],
        Examples = [new("quorum device status")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, Config, ShowStatus, ExpectedVotes, Update, Unblock, DeviceAdd, DeviceUpdate, DeviceDelete,
        DeviceHeuristicsDelete, DeviceStatus,
    ];
}
