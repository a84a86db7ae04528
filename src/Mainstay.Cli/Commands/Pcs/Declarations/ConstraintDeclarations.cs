using Mainstay.Cli.Commands.Pcs.Constraints;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Constraints, and where resources run.</summary>
internal static class ConstraintDeclarations
{
    private static PcsCommand Default => new(
        "constraint",
        "[config] [--full] [--output-format F]",
        ConstraintListing.ConfigAll)
    {
        Summary = "Show all constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `constraint config`. Shows the location, colocation, order and ticket constraints.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids, which `constraint delete` takes.")],
        Examples = [new("constraint")],
    };

    private static PcsCommand Config => new(
        "constraint config",
        "[--full] [--output-format F]",
        ConstraintListing.ConfigAll)
    {
        Summary = "Show all constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the location, colocation, order and ticket constraints.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids, which `constraint delete` takes.")],
        Examples = [new("constraint config --full")],
    };

    private static PcsCommand Delete => new("constraint delete|remove", "ID...", ConstraintRemoval.Delete)
    {
        Summary = "Delete constraints by id",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Deletes constraints of any kind, or single rules of location constraints. `constraint config --full` shows
            the ids. Resources may move as a result.
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint delete location-web-node1-50")],
    };

    private static PcsCommand Ref => new("constraint ref", "RESOURCE...", ConstraintRemoval.References)
    {
        Summary = "List the constraints that name a resource",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the ids of the constraints that name each resource, directly or in a set.
            """,
        Examples = [new("constraint ref web")],
    };

    private static PcsCommand LocationCommand => new(
        "constraint location",
        "RESOURCE prefers|avoids NODE[=SCORE]... | RESOURCE rule [OPTIONS] EXPRESSION",
        Location.Run)
    {
        Summary = "Say on which nodes a resource should run",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        ListsWithoutArguments = true,
        Description = """
            The cluster adds up the scores of each node, and runs the resource on the node with the highest sum.
            `prefers` adds SCORE and `avoids` subtracts it. The default score is INFINITY, so `avoids` alone forbids the
            node, even if no other is left. A new preference replaces an older one for the same resource and node.

            With `rule`, the score applies to each node for which EXPRESSION holds. OPTIONS are `score`,
            `score-attribute`, `role`, `resource-discovery`, `id` and `constraint-id`. Join these expressions with
            `and`, `or` and brackets:

              ATTRIBUTE lt|gt|lte|gte|eq|ne [string|integer|number|version] VALUE
              defined|not_defined ATTRIBUTE
              date gt|lt DATE
              date in_range DATE to DATE
              date-spec hours=9-16 weekdays=1-5

            Write `regexp%PATTERN` as RESOURCE to match several resources. Without arguments, the command lists the
            location constraints.
            """,
        Options =
        [
            WithExpired,
            OutputFormat,
            Wait,
            DryRun,
            Flag("force", "Accept an unknown node, a resource inside a clone, or a duplicate rule."),
        ],
        Examples =
        [
            new("constraint location web prefers node2=100"),
            new(
                "constraint location web rule score=-INFINITY \"not_defined pingd or pingd lt 1\"",
                "Keep web off nodes that cannot reach the router"),
        ],
    };

    private static PcsCommand LocationConfig => new(
        "constraint location config",
        "[resources [RESOURCE...] | nodes [NODE...]] [--full]",
        ConstraintListing.ConfigLocation)
    {
        Summary = "Show the location constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            With `resources` or `nodes`, the command groups the constraints by resource or by node, and shows only those
            that you name.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids.")],
        Examples = [new("constraint location config nodes node1")],
    };

    private static PcsCommand LocationAdd => new(
        "constraint location add",
        "ID RESOURCE NODE [score=SCORE] [resource-discovery=always|never|exclusive]",
        Location.Add)
    {
        Summary = "Create a location constraint with an id of your choice",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The default score is INFINITY; a negative score keeps the resource away. The constraint replaces one with
            the same id, and one for the same resource and node.

            `resource-discovery=never` stops the cluster from checking whether the resource runs on the node. Use it
            only where the resource cannot run, or the cluster will not notice a second copy.
            """,
        Options = [Wait, DryRun, Flag("force", "Accept an unknown node, or a resource inside a clone.")],
        Examples = [new("constraint location add mail-not-on-node3 mail node3 score=-INFINITY")],
    };

    private static PcsCommand LocationDelete => new(
        "constraint location delete|remove",
        "ID...",
        ConstraintRemoval.Delete)
    {
        Summary = "Delete location constraints by id",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Works like `constraint delete`. `constraint location config --full` shows the ids.
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint location delete location-web-node1-50")],
    };

    private static PcsCommand LocationShow => new(
        "constraint location show",
        "[--full]",
        ConstraintListing.ShowAsBefore)
    {
        Summary = "Show the location constraints in an older format",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Prints ids as `(id:NAME)`, which Puppet and Salt look for. Use `constraint location config` in new scripts.
            """,
        Options = [WithExpired, Flag("full", "Show the ids.")],
        Examples = [new("constraint location show --full")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, Config, Delete, Ref, LocationCommand, LocationConfig, LocationAdd, LocationDelete, LocationShow,
    ];
}
