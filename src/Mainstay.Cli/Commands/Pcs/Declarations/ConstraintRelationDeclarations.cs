using Mainstay.Cli.Commands.Pcs.Constraints;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Order, colocation and ticket constraints.</summary>
internal static class ConstraintRelationDeclarations
{
    private static PcsCommand OrderCommand => new(
        "constraint order",
        "[ACTION] RESOURCE then [ACTION] RESOURCE [kind=Optional|Mandatory|Serialize] [symmetrical=BOOL] "
            + "[require-all=BOOL] [id=ID]",
        Order.Run)
    {
        Summary = "Start one resource after another",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        ListsWithoutArguments = true,
        Description = """
            ACTION is `start` (the default), `stop`, `promote` or `demote`. The resources stop in the reverse order,
            unless you set `symmetrical=false`. An order does not put the resources on the same node; a colocation does.

              kind=Mandatory  the second resource needs the first, and restarts with it (the default)
              kind=Optional   the order applies only when both actions are due anyway
              kind=Serialize  the actions never run at the same time

            Without arguments, the command lists the order constraints.
            """,
        Options =
        [
            WithExpired,
            OutputFormat,
            Wait,
            DryRun,
            Flag("force", "Accept a duplicate, or a resource inside a clone."),
        ],
        Examples = [new("constraint order promote db-clone then start web")],
    };

    private static PcsCommand OrderConfig => new(
        "constraint order config",
        "[--full]",
        (session, args) => ConstraintListing.ConfigKind(session, args, "rsc_order"))
    {
        Summary = "Show the order constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the constraints between two resources and those between sets.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids.")],
        Examples = [new("constraint order config")],
    };

    private static PcsCommand OrderSet => new("constraint order set", ConstraintSets.Usage, Order.Set)
    {
        Summary = "Order several resources or sets of resources",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The sets start one after another, and so do the members of a set. With `sequential=false`, the members of a
            set start in any order. With `require-all=false` as well, one started member is enough for the next set. A
            set also takes `action` and `role`. `setoptions` takes `id`, `kind` and `symmetrical`.
            """,
        Options = [Wait, DryRun],
        Examples =
        [
            new("constraint order set mail backup sequential=false set web", "Start web after both mail and backup"),
        ],
    };

    private static PcsCommand OrderDelete => new("constraint order delete|remove", "RESOURCE...", Order.Delete)
    {
        Summary = "Remove resources from all order constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Deletes every order constraint between the resource and another one, and takes the resource out of ordered
            sets. To delete a single constraint, use `constraint delete`.
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint order delete backup")],
    };

    private static PcsCommand OrderShow => new("constraint order show", "[--full]", ConstraintListing.ShowAsBefore)
    {
        Summary = "Show the order constraints in an older format",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Prints ids as `(id:NAME)`, which Puppet and Salt look for. Use `constraint order config` in new scripts.
            """,
        Options = [WithExpired, Flag("full", "Show the ids.")],
        Examples = [new("constraint order show --full")],
    };

    private static PcsCommand ColocationCommand => new(
        "constraint colocation",
        "[config] [--full]",
        (session, args) => ConstraintListing.ConfigKind(session, args, "rsc_colocation"))
    {
        Summary = "Show the colocation constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `constraint colocation config`. Shows the constraints between two resources and
            those between sets.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids.")],
        Examples = [new("constraint colocation")],
    };

    private static PcsCommand ColocationConfig => new(
        "constraint colocation config",
        "[--full]",
        (session, args) => ConstraintListing.ConfigKind(session, args, "rsc_colocation"))
    {
        Summary = "Show the colocation constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the constraints between two resources and those between sets.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids.")],
        Examples = [new("constraint colocation config")],
    };

    private static PcsCommand ColocationAdd => new(
        "constraint colocation add",
        "[ROLE] RESOURCE with [ROLE] RESOURCE [score=SCORE] [influence=BOOL] [node-attribute=NAME] [id=ID]",
        Colocation.Add)
    {
        Summary = "Keep a resource with another, or away from it",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The first resource follows the second. With the default score INFINITY, it runs only where the second runs,
            and stops if the second cannot run. With -INFINITY, it never runs there. Any other score is a preference.
            ROLE is `Started`, `Promoted`, `Unpromoted` or `Stopped`.

            A colocation does not say which resource starts first; add a `constraint order` for that.
            """,
        Options = [Wait, DryRun, Flag("force", "Accept a duplicate, or a resource inside a clone.")],
        Examples =
        [
            new("constraint colocation add web with Promoted db-clone"),
            new("constraint colocation add mail with web score=-100", "Prefer different nodes"),
        ],
    };

    private static PcsCommand ColocationSet => new("constraint colocation set", ConstraintSets.Usage, Colocation.Set)
    {
        Summary = "Keep several resources together",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Within a set, each resource follows the one before it. With `sequential=false`, the members do not depend on
            each other. A set also takes `role`. `setoptions` takes `id`, `influence` and `score`; the default score is
            INFINITY.
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint colocation set web mail backup")],
    };

    private static PcsCommand ColocationDelete => new(
        "constraint colocation delete|remove",
        "RESOURCE RESOURCE",
        Colocation.Delete)
    {
        Summary = "Delete the colocation of two resources",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Deletes the constraints between the two, in both directions. It does not change sets; use `constraint
            delete` for those.
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint colocation delete backup mail")],
    };

    private static PcsCommand ColocationShow => new(
        "constraint colocation show",
        "[--full]",
        ConstraintListing.ShowAsBefore)
    {
        Summary = "Show the colocation constraints in an older format",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Prints ids as `(id:NAME)`, which Puppet and Salt look for. Use `constraint colocation config` in new
            scripts.
            """,
        Options = [WithExpired, Flag("full", "Show the ids.")],
        Examples = [new("constraint colocation show --full")],
    };

    private static PcsCommand Ticket => new(
        "constraint ticket",
        "[config] [--full]",
        (session, args) => ConstraintListing.ConfigKind(session, args, "rsc_ticket"))
    {
        Summary = "Show the ticket constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `constraint ticket config`. Shows which resources depend on which tickets. `status
            --full` shows whether this cluster has the tickets.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids.")],
        Examples = [new("constraint ticket")],
    };

    private static PcsCommand TicketConfig => new(
        "constraint ticket config",
        "[--full]",
        (session, args) => ConstraintListing.ConfigKind(session, args, "rsc_ticket"))
    {
        Summary = "Show the ticket constraints",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows which resources depend on which tickets. `status --full` shows whether this cluster has the tickets.
            """,
        Options = [WithExpired, OutputFormat, Flag("full", "Show the ids.")],
        Examples = [new("constraint ticket config")],
    };

    private static PcsCommand TicketAdd => new(
        "constraint ticket add",
        "TICKET [ROLE] RESOURCE [loss-policy=fence|stop|freeze|demote] [id=ID]",
        TicketCommand.Add)
    {
        Summary = "Let a resource run only while this site has a ticket",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            A running resource stops if the cluster does not have the ticket, so grant the ticket first. `loss-policy`
            says what happens when the ticket is revoked:

              stop    the resource stops (the default)
              demote  the resource is demoted
              freeze  the resource stays as it is
              fence   the nodes that run the resource are fenced
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint ticket add shop web loss-policy=stop")],
    };

    private static PcsCommand TicketSet => new("constraint ticket set", ConstraintSets.Usage, TicketCommand.Set)
    {
        Summary = "Let several resources depend on a ticket",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            `setoptions` must name the `ticket`, and also takes `id` and `loss-policy` (see `constraint ticket add`). A
            set takes `role`.
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint ticket set web backup setoptions ticket=shop")],
    };

    private static PcsCommand TicketDelete => new(
        "constraint ticket delete|remove",
        "TICKET RESOURCE",
        TicketCommand.Delete)
    {
        Summary = "Make a resource independent of a ticket",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Deletes the constraints between the ticket and the resource, and takes the resource out of the ticket's
            sets. The resource may then start here while it also runs at another site, which can corrupt its data.
            """,
        Options = [Wait, DryRun],
        Examples = [new("constraint ticket delete shop mail")],
    };

    private static PcsCommand TicketShow => new("constraint ticket show", "[--full]", ConstraintListing.ShowAsBefore)
    {
        Summary = "Show the ticket constraints in an older format",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Prints ids as `(id:NAME)`, which Puppet and Salt look for. Use `constraint ticket config` in new scripts.
            """,
        Options = [WithExpired, Flag("full", "Show the ids.")],
        Examples = [new("constraint ticket show --full")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        OrderCommand, OrderConfig, OrderSet, OrderDelete, OrderShow, ColocationCommand, ColocationConfig, ColocationAdd,
        ColocationSet, ColocationDelete, ColocationShow, Ticket, TicketConfig, TicketAdd, TicketSet, TicketDelete,
        TicketShow,
    ];
}
