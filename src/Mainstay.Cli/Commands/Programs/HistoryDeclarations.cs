using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>Past changes and failures.</summary>
internal static class HistoryDeclarations
{
    private static CommandOption Format => Valued("output-format", "FORMAT", "Print `text` (the default) or `json`.");

    private static OwnCommand History => new("history", "[REVISION]")
    {
        Summary = "List who changed what in the configuration, and when",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the newest changes first, each with its revision, time, user, node, program and objects. With
            REVISION, the command prints the difference of that change. Secrets are masked.

            A node that was offline shows the changes that it missed as one entry, and says so.

            An entry whose name begins with `fork-` stands for acknowledged changes that the cluster has dropped.
            """,
        Options = [Valued("limit", "NUMBER", "List this many changes. The default is 20."), Format],
        Examples = [new("history"), new("history 0.12", "See what one change did")],
    };

    private static OwnCommand Undo => new("undo", "[REVISION]")
    {
        Summary = "Revert one change of the configuration",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Reverts the change that `mainstay history` lists as REVISION, by default the newest one. Later changes
            stay. The command first prints the difference and what will start, stop or move, and asks you. Resources
            that the change has created are stopped and then deleted.

            The command refuses if a later change has touched the same setting, or if somebody changes the
            configuration while you read the preview.

            If REVISION is a fork, the command brings its dropped changes back. Run it on the node that the history names.

            Exit status: 0 undone, or nothing to do; 1 refused or failed; 2 with `--dry-run`, something would change;
            64 wrong arguments.
            """,
        Options =
        [
            CommandOption.Preview,
            Flag("dry-run", "Print the preview, and change nothing."),
            Flag("yes", "Do not ask. This needs REVISION, because the newest change may be somebody else's."),
            Flag("force", "Go on in spite of problems that can be overridden. A conflict can be overridden only for a fork."),
            Flag("dismiss", "Leave the changes of a fork dropped, and end its health finding."),
            Format,
        ],
        Examples = [new("undo"), new("undo 0.12 --yes")],
    };

    private static OwnCommand Incidents => new("incidents", "")
    {
        Summary = "List each failure with its cause, fencing, moves and time without service",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Reads the stored incidents of this node, and prints the newest incident first. The time without service
            counts from the detection of the failure, so clients have waited longer. A warning names each time in
            which this node recorded nothing. Ask another node about that time. In the text, the failures of one resource
            are one incident with a count, unless an hour lies between them. JSON has each failure by itself.

            TIME is `YYYY-MM-DD hh:mm`, `hh:mm` for today, or `30M`, `12H` or `3d` for so long ago.
            """,
        Options =
        [
            Valued("from", "TIME", "Leave out the incidents that were detected earlier."),
            Valued("to", "TIME", "Leave out the incidents that were detected later."),
            Flag("each", "List each of the repeated failures of a resource."),
            Valued("otlp", "URL", "Also send the incidents as traces to this OpenTelemetry collector, over HTTP."),
            Format,
        ],
        Examples = [new("incidents"), new("incidents --from 12H --output-format json")],
    };

    private static OwnCommand Logs => new("logs", "[RESOURCE] [--follow] [--incident NUMBER]")
    {
        Summary = "Show or follow the logs of all nodes in one list",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Merges the logs of Mainstay's daemons on all nodes by their times, and masks secrets. With RESOURCE, the
            command shows the lines that name the resource or one of its members. It does not read a service's own log.

            The command asks the node agents, so it also works while the cluster is stopped. A warning names each node
            that does not answer.

            TIME is `YYYY-MM-DD hh:mm`, `hh:mm` for today, or `30M`, `12H` or `3d` for so long ago.

            Exit status: 0 all nodes have answered; 1 failed; 2 the log of a node is missing; 64 an unknown option.
            """,
        Options =
        [
            Flag("follow", "Keep printing new lines until you press Ctrl-C.") with { Letter = 'f' },
            Valued("incident", "NUMBER", "Show the time around this entry of `mainstay incidents --each`. 1 is the newest."),
            Flag("each", "With `--incident`, leave out the earlier failures of the same series, as JSON does."),
            Valued("node", "NODE", "Ask only this node. You can repeat the option."),
            Valued("from", "TIME", "Leave out earlier lines."),
            Valued("to", "TIME", "Leave out later lines."),
            Valued("severity", "warning|error", "Leave out less serious lines."),
            Valued("limit", "NUMBER", "Show this many of the newest lines. The default is 100, or all of a period.") with { Letter = 'n' },
            Valued("output-format", "FORMAT", "Print `text` (the default), or `json` with one object on each line."),
        ],
        Examples = [new("logs"), new("logs web --from 30M", "See what has happened to one resource")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static CommandDeclaration[] All() => [History, Undo, Incidents, Logs];
}
