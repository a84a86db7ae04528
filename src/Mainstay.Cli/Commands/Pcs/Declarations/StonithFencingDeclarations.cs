using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Fencing nodes, levels and history.</summary>
internal static class StonithFencingDeclarations
{
    private static PcsCommand Level => new("stonith level", "[config]", FencingLevels.Config)
    {
        Summary = "Show the fencing levels",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `stonith level config`. Shows the levels of each target, in the order in which the
            cluster tries them.
            """,
        Options = [OutputFormat],
        Examples = [new("stonith level")],
    };

    private static PcsCommand LevelConfig => new(
        "stonith level config",
        "[--output-format text|cmd|json]",
        FencingLevels.Config)
    {
        Summary = "Show the fencing levels",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the levels of each target, in the order in which the cluster tries them.
            """,
        Options = [OutputFormat],
        Examples = [new("stonith level config")],
    };

    private static PcsCommand LevelAdd => new("stonith level add", "LEVEL TARGET DEVICE... [id=ID]", FencingLevels.Add)
    {
        Summary = "Add a fencing level",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The cluster tries the levels of a node from 1 to 9, until one succeeds. A level succeeds only if all its
            devices do, so put both feeds of a redundant power supply into one level. A node that has levels is fenced
            only by their devices.

            TARGET is a node, `regexp%PATTERN` for node names, or `attrib%NAME=VALUE` for a node attribute.
            """,
        Options = [Wait, DryRun, Flag("force", "Accept a node or a device that does not exist.")],
        Examples = [new("stonith level add 2 node2 pdu", "Cut the power if level 1 fails")],
    };

    private static PcsCommand LevelDelete => new(
        "stonith level delete|remove",
        "LEVEL [target TARGET] [stonith DEVICE...]",
        FencingLevels.Delete)
    {
        Summary = "Delete fencing levels by number",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Deletes the levels with this number, for all targets unless you name one. With `stonith`, it deletes only a
            level that has exactly these devices. The devices stay.
            """,
        Options = [Wait, DryRun],
        Examples = [new("stonith level delete 2 target node1")],
    };

    private static PcsCommand LevelClear => new(
        "stonith level clear",
        "[target TARGET | stonith DEVICE...]",
        FencingLevels.Clear)
    {
        Summary = "Delete all fencing levels, or those of a target",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Without arguments, the command deletes the levels of all nodes. With `stonith`, it deletes the levels that
            have exactly these devices. A node without levels is fenced by any one device that covers it.
            """,
        Options = [Wait, DryRun],
        Examples = [new("stonith level clear target node1")],
    };

    private static PcsCommand LevelVerify => new("stonith level verify", "", FencingLevels.Verify)
    {
        Summary = "Check that the fencing levels name existing devices and nodes",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            The exit status is 1 if a device or a node is missing. The command does not contact the devices; `stonith
            test` does.
            """,
        Examples = [new("stonith level verify")],
    };

    private static PcsCommand Test => new("stonith test", "DEVICE [NODE...]", FenceTest.Run)
    {
        Summary = "Check a fence device without switching anything",
        Permission = CommandPermission.Fence,
        Effect = CommandEffect.TestsFenceDevice,
        Description = """
            Logs in to the device from this host, and asks for the power state of the named nodes, or of all that it
            covers. The test fails if the device reports a running node as off. It cannot detect swapped plugs while
            both nodes are on; only `stonith fence` proves that.

            With `-f`, you can test a device before you add it to the cluster.
            """,
        Examples = [new("stonith test ipmi1")],
    };

    private static PcsCommand Fence => new("stonith fence", "NODE [--off]", FenceActions.Fence)
    {
        Summary = "Fence a node now",
        Permission = CommandPermission.Fence,
        Effect = CommandEffect.FencesNode,
        Crm = new("node fence"),
        Description = """
            Resets the node through its fence devices, without a shutdown and without asking. Data that the node has not
            written is lost. Its services then start on other nodes. To take a node out in order, use `node standby` or
            `cluster stop`.
            """,
        Options = [Flag("off", "Switch the node off instead of rebooting it.")],
        Examples = [new("stonith fence node2")],
    };

    private static PcsCommand Confirm => new("stonith confirm", "NODE [--yes]", FenceActions.Confirm)
    {
        Summary = "Tell the cluster that a node is off",
        Permission = CommandPermission.Fence,
        Effect = CommandEffect.ConfirmsFencing,
        Crm = new("node clearstate"),
        Description = """
            Use the command when fencing has failed and you have switched the node off yourself. The cluster takes your
            word, and starts the node's services elsewhere at once. The command refuses only if the node answers and
            runs the cluster outside this node's ring.

            If the node still runs or can reach shared storage, the services run twice and can destroy their data. A
            node that does not answer is not proof: check its power.
            """,
        Options = [Yes, Flag("force", "Go on although the node runs the cluster.")],
        Examples = [new("stonith confirm node2")],
    };

    private static PcsCommand History => new("stonith history", "[show [NODE]]", FenceActions.History)
    {
        Summary = "Show past and pending fencing",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `stonith history show`. Shows each fencing of NODE or of all nodes, with its
            result, who asked for it, and which node carried it out.
            """,
        Options = [TextOrJson],
        Examples = [new("stonith history")],
    };

    private static PcsCommand HistoryShow => new(
        "stonith history show",
        "[NODE] [--output-format text|json]",
        FenceActions.History)
    {
        Summary = "Show past and pending fencing",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows each fencing of NODE or of all nodes, with its result, who asked for it, and which node carried it
            out.
            """,
        Options = [TextOrJson],
        Examples = [new("stonith history show node2")],
    };

    private static PcsCommand HistoryCleanup => new("stonith history cleanup", "[NODE]", FenceActions.CleanUpHistory)
    {
        Summary = "Forget past fencing",
        Permission = CommandPermission.Fence,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Removes the history of NODE, or of all nodes, in the whole cluster. Failed fencing then no longer shows in
            the status. This does not mark a node as fenced.
            """,
        Examples = [new("stonith history cleanup node2")],
    };

    private static PcsCommand HistoryUpdate => new("stonith history update", "", FenceActions.UpdateHistory)
    {
        Summary = "Do nothing: all nodes have the same fencing history",
        Permission = CommandPermission.Fence,
        Effect = CommandEffect.Reads,
        Description = """
            The command exists for scripts that were written for Pacemaker, where it merges the histories of the nodes.
            """,
        Examples = [new("stonith history update")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Level, LevelConfig, LevelAdd, LevelDelete, LevelClear, LevelVerify, Test, Fence, Confirm, History, HistoryShow,
        HistoryCleanup, HistoryUpdate,
    ];
}
