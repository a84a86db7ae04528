using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>Explaining, checking and replaying.</summary>
internal static class PlanningDeclarations
{
    private static OwnCommand Explain => new("explain", "RESOURCE [on NODE] | action ACTION | node NODE")
    {
        Summary = "Say why the cluster does what it does",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            With RESOURCE, the command says why the resource runs where it does, or why it does not run. With `on NODE`,
            it also says what would have to change for the resource to run there. `node` says why a node is fenced or
            runs nothing, and `action` why an action is due.

            Exit status: 0 answered, 64 wrong arguments, 65 a file that is not well-formed, 66 no such file, 78 an
            invalid configuration, 102 the cluster does not answer, 105 no such resource, node or action.
            """,
        Options =
        [
            Valued("file", "FILE", "Use this CIB file instead of the running cluster.") with { Letter = 'f' },
            Valued("set-datetime", "DATE", "Take DATE as the present time.") with { Letter = 't' },
            Flag("no-changes", "Do not work out what would have to change. This is faster in a large cluster.")
                with { UsualName = "no-suggestions" },
            Valued("output-format", "text|json", "Print text for people or JSON for programs."),
        ],
        Examples = [new("explain web on node2"), new("explain action \"stop web on node1\"")],
    };

    // It only reads, but it may plan for minutes on a node that has services to run.
    private static OwnCommand Check => new("check", "resilience [--pairs] [--lose NODE,...]")
    {
        Summary = "Show which services the loss of a node would stop",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.Reads,
        Description = """
            To check a running cluster, use `mainstay health`. This command adds detail, pairs of nodes, and files.

            Simulates the loss of each node: the fencing, the recovery, and what would no longer run and why. Nothing
            changes in the cluster. In a large cluster, the simulation can take minutes.

            Exit status: 0 every service survives every loss; 1 some do not, a node or a fence device is overloaded, or
            the outcome is unknown; 64 wrong arguments; 65 a file that is not well-formed, or no node is online; 66 no
            such file; 78 an invalid configuration; 102 the cluster does not answer.
            """,
        Options =
        [
            Valued("file", "FILE", "Use this CIB file instead of the running cluster.") with { Letter = 'f' },
            Flag("pairs", "Also simulate the loss of every pair of nodes."),
            Valued("lose", "NODE,...", "Simulate only the loss of these nodes. You can repeat the option."),
            Valued(
                "quorum",
                "majority|kept|lost",
                "Whether the remaining nodes keep quorum: by their votes (the default), always, or never."),
            Flag("full", "Also show the details of harmless losses."),
            Valued("output-format", "text|json", "Print text for people or JSON for programs."),
        ],
        Examples = [new("check resilience --pairs")],
    };

    private static OwnCommand Simulate => new("simulate", "[OPTION...]")
    {
        Summary = "Show what the cluster would do with a configuration",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        PassesArgumentsOn = true,
        Description = """
            This is another name of `crm_simulate`, and takes its options. `crm_simulate --help` lists them.
            """,
        Examples = [new("simulate --live-check --simulate")],
    };

    private static OwnCommand Replay => new("replay", "DIR|ARCHIVE")
    {
        Summary = "Show step by step what a manager saw and did",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Plays a manager's flight recording again, and checks that the same inputs give the same outputs. DIR is the
            state directory of a manager, usually `/var/lib/mainstay`, or a folder that holds those of several nodes.
            ARCHIVE comes from `mainstay report`. The command changes nothing and needs no cluster.

            Exit status: 0 all outputs are equal, 1 some differ, 64 wrong arguments, 65 a damaged file, 66 no recording,
            105 no recording of that node.
            """,
        Options =
        [
            Valued("from", "TIME", "Begin at this time: hh:mm:ss for today, or YYYY-MM-DD hh:mm:ss."),
            Valued("to", "TIME", "End at this time."),
            Valued("node", "NAME,...", "Show only these nodes."),
            Valued("why", "RESOURCE", "Say why the resource is where it is, whenever the answer changes."),
            Flag("verbose", "Show every input, and all that the manager did about it.") with { Letter = 'v' },
            Flag("step", "Wait for the Enter key after each step; q ends."),
            Flag("json", "Print one JSON object on each line."),
        ],
        Examples = [new("replay /var/lib/mainstay --from 14:00:00 --why web")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static OwnCommand[] All() => [Explain, Check, Simulate, Replay];
}
