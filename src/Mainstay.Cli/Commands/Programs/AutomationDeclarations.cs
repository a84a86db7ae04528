using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>Files and the API.</summary>
internal static class AutomationDeclarations
{
    private static OwnCommand Apply => new("apply", "FILE")
    {
        Summary = "Make the cluster match a file",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            FILE holds definitions in the language of `crm configure`, or a CIB; `-` is standard input. The command
            prints the difference and what will start, stop or move. It then creates or replaces all that the file names
            in one change. A second run changes nothing.

            With `--prune`, the command first stops every resource that the file does not name, and then deletes it. An
            incomplete file therefore takes services down, so try it with `--preview` first.

            A line `cluster NAME NODE...`, with the arguments of `cluster setup`, sets up and starts a cluster if this
            host is in none.

            Exit status: 0 applied, or nothing to do; 1 refused, failed or rolled back; 2 with `--dry-run`, something
            would change; 64 wrong arguments.
            """,
        Options =
        [
            CommandOption.Preview,
            Flag("dry-run", "Print what would change, and change nothing."),
            Flag("prune", "Also remove what the file does not name. Nodes and their attributes stay."),
            Flag("force", "Go on in spite of problems that can be overridden."),
            Valued(
                "take-back-after",
                "SECONDS",
                "Roll the change back after this time, or at the first failed operation, unless you type `keep`.")
                with { UsualName = "confirm-within" },
        ],
        Examples =
        [
            new("apply shop.crm"),
            new("apply shop.crm --prune --dry-run", "See what the cluster has beyond the file"),
        ],
    };

    private static OwnCommand Export => new("export", "")
    {
        Summary = "Print the running configuration as a file for apply",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Applying the output with `mainstay apply --prune` changes nothing. The output contains passwords, unless
            you mask them or `MAINSTAY_API` is set.
            """,
        Options = [Flag("mask-secrets", "Print `******` for passwords. `apply` then keeps those of the cluster.")],
        Examples = [new("export --mask-secrets")],
    };

    private static OwnCommand ApiTokenCreate => new(
        "api token create",
        "NAME viewer|operator|admin [scopes=SCOPE,...] [days=N] [user=USER]")
    {
        Summary = "Create a token for the API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Run the command as root on a node; the token works on all nodes. It is printed only once. `scopes` narrows
            the role, and `days` limits the token's life. The token acts as USER, by default hacluster, and never has
            more rights than that user.
            """,
        Examples = [new("api token create monitoring viewer days=365")],
    };

    private static OwnCommand ApiTokenList => new("api token list", "")
    {
        Summary = "List the tokens of the API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the tokens without their secrets. Run the command as root on a node.
            """,
        Examples = [new("api token list")],
    };

    private static OwnCommand ApiTokenDelete => new("api token delete", "NAME")
    {
        Summary = "Revoke a token of the API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            All nodes refuse the token afterwards. Run the command as root on a node.
            """,
        Examples = [new("api token delete monitoring")],
    };

    private static OwnCommand ApiRoleSet => new("api role set", "user:NAME|group:NAME|openid:GROUP viewer|operator|admin")
    {
        Summary = "Give a user or a group a role in the API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            A viewer reads the state. An operator also starts, stops and moves services. An admin may do everything,
            which is as much as root. Roles do not apply to commands that users run locally on a node; restrict those
            with `acl`.

            `openid:GROUP` is a group at the OpenID Connect provider. A user of the provider needs a group with a role.
            """,
        Examples = [new("api role set group:support operator")],
    };

    private static OwnCommand ApiRoleList => new("api role list", "")
    {
        Summary = "List the roles of users and groups in the API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the roles that `api role set` has given. Run the command as root on a node.
            """,
        Examples = [new("api role list")],
    };

    private static OwnCommand ApiRoleDelete => new("api role delete", "user:NAME|group:NAME|openid:GROUP")
    {
        Summary = "Remove the role of a user or a group in the API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            A user without a role of any kind falls back to the permissions of the node agent. By default these let
            members of the group haclient change the configuration, so deleting a role can widen a user's rights.
            """,
        Examples = [new("api role delete group:support")],
    };

    private static OwnCommand ApiOpenIdForget => new("api openid forget", "NAME")
    {
        Summary = "Free the name of an OpenID Connect user for another account",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            A name belongs to the first account at the provider that has signed in with it. Use this command after that
            account was replaced. The next account that signs in as NAME gets the name, with all rights that access
            control lists give to `openid:NAME`.
            """,
        Examples = [new("api openid forget ann")],
    };

    private static OwnCommand ApiRun => new("api run", "COMMAND...")
    {
        Summary = "Run a command on a cluster through its API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        PassesArgumentsOn = true,
        Description = """
            `MAINSTAY_API` names a node, such as `https://node1:2224`. `MAINSTAY_TOKEN` holds the token, and
            `MAINSTAY_FINGERPRINT` the fingerprint of the node's certificate. COMMAND can also be one of `crm` or
            `cibadmin`. Files that it names are those of the node.

            While `MAINSTAY_API` is set, the commands of `mainstay` and `pcs` go there without `api run` too.
            """,
        Examples = [new("api run resource move web node2")],
    };

    private static OwnCommand ApiPreview => new("api preview", "COMMAND...")
    {
        Summary = "Show what a command would do on a cluster",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        PassesArgumentsOn = true,
        Description = """
            Asks the node in `MAINSTAY_API` how the configuration would change, and what would start, stop or move.
            Nothing changes.
            """,
        Examples = [new("api preview node standby node1")],
    };

    private static OwnCommand ApiGet => new("api get", "PATH")
    {
        Summary = "Print an object of the API as JSON",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Asks the node in `MAINSTAY_API`. PATH is the part after `/api/v1`, such as `/state`.
            """,
        Examples = [new("api get /nodes/node1/what-if")],
    };

    private static OwnCommand ApiOpenapi => new("api openapi", "")
    {
        Summary = "Print the OpenAPI document of the API",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Use the document to generate a client. The command needs no cluster.
            """,
        Examples = [new("api openapi")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static OwnCommand[] All() =>
    [
        Apply, Export, ApiTokenCreate, ApiTokenList, ApiTokenDelete, ApiRoleSet, ApiRoleList, ApiRoleDelete,
        ApiOpenIdForget, ApiRun, ApiPreview, ApiGet, ApiOpenapi,
    ];
}
