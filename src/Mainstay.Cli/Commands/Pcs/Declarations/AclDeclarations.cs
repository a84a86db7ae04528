using Mainstay.Cli.Commands.Pcs.Acls;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the acl commands.</summary>
internal static class AclDeclarations
{
    private const string Permissions = "((read | write | deny) (xpath QUERY | id ID))...";

    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("acl", "[config]", "", AclCommands.Config, IsGroup: true),
        new("acl config", "", "", AclCommands.Config),
        new("acl enable", "", "", (s, a) => AclCommands.Switch(s, "true")),
        new("acl disable", "", "", (s, a) => AclCommands.Switch(s, "false")),
        new("acl role create", $"ROLE [description=TEXT] [{Permissions}]", "dry-run", AclCommands.CreateRole),
        new("acl role delete|remove", "ROLE [--autodelete]", "autodelete dry-run", AclCommands.DeleteRole),
        new("acl role assign", "ROLE [to] user|group NAME", "dry-run", AclCommands.Assign),
        new("acl role unassign", "ROLE [from] user|group NAME [--autodelete]", "autodelete dry-run", AclCommands.Unassign),
        new("acl user create", "NAME [ROLE...]", "dry-run", (s, a) => AclCommands.CreateTarget(s, a, "acl_target")),
        new("acl user delete|remove", "NAME", "dry-run", (s, a) => AclCommands.DeleteTarget(s, a, "acl_target")),
        new("acl group create", "NAME [ROLE...]", "dry-run", (s, a) => AclCommands.CreateTarget(s, a, "acl_group")),
        new("acl group delete|remove", "NAME", "dry-run", (s, a) => AclCommands.DeleteTarget(s, a, "acl_group")),
        new("acl permission add", $"ROLE {Permissions}", "dry-run", AclCommands.AddPermissions),
        new("acl permission delete|remove", "PERMISSION", "dry-run", AclCommands.DeletePermission),
    ];
}
