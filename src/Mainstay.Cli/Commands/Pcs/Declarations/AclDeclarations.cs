using Mainstay.Cli.Commands.Pcs.Acls;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Access control lists.</summary>
internal static class AclDeclarations
{
    private static PcsCommand Default => new("acl", "[config]", AclCommands.Config)
    {
        Summary = "Show the access control lists",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `acl config`. Shows whether the lists are in force, then the users and groups with
            their roles, then the roles with their permissions. Each permission ends with the id that `acl permission
            delete` takes.
            """,
        Examples = [new("acl")],
    };

    private static PcsCommand Config => new("acl config", "", AclCommands.Config)
    {
        Summary = "Show the access control lists",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows whether the lists are in force, then the users and groups with their roles, then the roles with their
            permissions. Each permission ends with the id that `acl permission delete` takes.
            """,
        Examples = [new("acl config")],
    };

    private static PcsCommand Enable => new("acl enable", "", (session, _) => AclCommands.Switch(session, "true"))
    {
        Summary = "Put the access control lists in force",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Sets the cluster property `enable-acl`. Members of the group haclient then have only the rights of their
            roles, and a member without a role has none. Create the roles first. The lists never restrict root and
            hacluster.
            """,
        Options = [DryRun],
        Examples = [new("acl enable")],
    };

    private static PcsCommand Disable => new("acl disable", "", (session, _) => AclCommands.Switch(session, "false"))
    {
        Summary = "Stop enforcing the access control lists",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Every member of the group haclient can then read and change the whole configuration. Agents run as root, so
            these users can become root on every node. The roles stay in the configuration.
            """,
        Options = [DryRun],
        Examples = [new("acl disable")],
    };

    private static PcsCommand RoleCreate => new(
        "acl role create",
        "ROLE [description=TEXT] [((read | write | deny) (xpath QUERY | id ID))...]",
        AclCommands.CreateRole)
    {
        Summary = "Create a role",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            A role is a list of permissions. Each permission lets the role read or write a part of the configuration, or
            denies that part. Name the part by an XPath query or by the id of an element. `deny` wins over `read` and
            `write` for the same element.
            """,
        Options = [DryRun],
        Examples =
        [
            new("acl role create auditor description=\"reads everything\" read xpath /cib"),
            new("acl role create web-admin read xpath /cib write id web", "Let a role change only the group web"),
        ],
    };

    private static PcsCommand RoleDelete => new("acl role delete|remove", "ROLE [--autodelete]", AclCommands.DeleteRole)
    {
        Summary = "Delete a role",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Deletes the role and takes it from all users and groups that have it.
            """,
        Options = [Flag("autodelete", "Also delete the users and groups that have no role left."), DryRun],
        Examples = [new("acl role delete viewer")],
    };

    private static PcsCommand RoleAssign => new("acl role assign", "ROLE [to] user|group NAME", AclCommands.Assign)
    {
        Summary = "Give a role to a user or group",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The role must exist, and so must the entry of the user or group (`acl user create`, `acl group create`).
            """,
        Options = [DryRun],
        Examples = [new("acl role assign operator to user ann")],
    };

    private static PcsCommand RoleUnassign => new(
        "acl role unassign",
        "ROLE [from] user|group NAME [--autodelete]",
        AclCommands.Unassign)
    {
        Summary = "Take a role from a user or group",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            A user who has no role left has no rights while the lists are in force.
            """,
        Options = [Flag("autodelete", "Also delete the user or group if it has no role left."), DryRun],
        Examples = [new("acl role unassign viewer from user ann")],
    };

    private static PcsCommand UserCreate => new(
        "acl user create",
        "NAME [ROLE...]",
        (session, args) => AclCommands.CreateTarget(session, args, "acl_target"))
    {
        Summary = "Add a user to the access control lists",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            NAME is an account of the nodes, which must be in the group haclient. The command does not create that
            account. The roles must exist.
            """,
        Options = [DryRun],
        Examples = [new("acl user create bob viewer")],
    };

    private static PcsCommand UserDelete => new(
        "acl user delete|remove",
        "NAME",
        (session, args) => AclCommands.DeleteTarget(session, args, "acl_target"))
    {
        Summary = "Remove a user from the access control lists",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The user keeps only the rights that come from groups. The account on the nodes and the roles stay.
            """,
        Options = [DryRun],
        Examples = [new("acl user delete ann")],
    };

    private static PcsCommand GroupCreate => new(
        "acl group create",
        "NAME [ROLE...]",
        (session, args) => AclCommands.CreateTarget(session, args, "acl_group"))
    {
        Summary = "Add a group to the access control lists",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            NAME is a group of accounts on the nodes. Its members get the rights of the roles, which must exist. The
            members must also be in the group haclient.
            """,
        Options = [DryRun],
        Examples = [new("acl group create web-admins operator")],
    };

    private static PcsCommand GroupDelete => new(
        "acl group delete|remove",
        "NAME",
        (session, args) => AclCommands.DeleteTarget(session, args, "acl_group"))
    {
        Summary = "Remove a group from the access control lists",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The members lose the rights that the group gave them. The group on the nodes and the roles stay.
            """,
        Options = [DryRun],
        Examples = [new("acl group delete support")],
    };

    private static PcsCommand PermissionAdd => new(
        "acl permission add",
        "ROLE ((read | write | deny) (xpath QUERY | id ID))...",
        AclCommands.AddPermissions)
    {
        Summary = "Add permissions to a role",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Permissions are written as for `acl role create`. The command creates the role if it does not exist.
            """,
        Options = [DryRun],
        Examples =
        [
            new(
                "acl permission add viewer deny xpath \"//nvpair[@name='password']\"",
                "Hide parameters named password from a role"),
        ],
    };

    private static PcsCommand PermissionDelete => new(
        "acl permission delete|remove",
        "PERMISSION",
        AclCommands.DeletePermission)
    {
        Summary = "Remove a permission from its role",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            PERMISSION is the id that `acl config` shows in brackets.
            """,
        Options = [DryRun],
        Examples = [new("acl permission delete viewer-read")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, Config, Enable, Disable, RoleCreate, RoleDelete, RoleAssign, RoleUnassign, UserCreate, UserDelete,
        GroupCreate, GroupDelete, PermissionAdd, PermissionDelete,
    ];
}
