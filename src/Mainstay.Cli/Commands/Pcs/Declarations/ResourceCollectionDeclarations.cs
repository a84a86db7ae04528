using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Groups, clones and bundles.</summary>
internal static class ResourceCollectionDeclarations
{
    private static PcsCommand GroupAdd => new(
        "resource group add",
        "GROUP ID... [--before ID | --after ID] [--wait[=N]]",
        ResourceGroups.Add)
    {
        Summary = "Put resources into a group",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The members of a group run on one node. They start in their order and stop in the reverse order, and a
            member runs only if all before it run. The command creates the group if it does not exist, and takes the
            resources out of other groups. Resources may move or restart as a result.
            """,
        Options =
        [
            Valued("before", "ID", "Put the resources before this member."),
            Valued("after", "ID", "Put the resources after this member. The default is the end of the group."),
            Wait,
            DryRun,
        ],
        Examples = [new("resource group add web mail --after address")],
    };

    private static PcsCommand GroupList => new("resource group list", "", ResourceGroups.List)
    {
        Summary = "List the groups and their members",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Prints one line for each group, with the members in the order in which they start.
            """,
        Examples = [new("resource group list")],
    };

    private static PcsCommand GroupDelete => new(
        "resource group delete|remove",
        "GROUP [ID...]",
        ResourceGroups.Ungroup)
    {
        Summary = "Take resources out of a group",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Works like `resource ungroup`: the members stay as resources of their own. To delete a group with its
            members, use `resource delete`.
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource group delete web server")],
    };

    private static PcsCommand Ungroup => new("resource ungroup", "GROUP [ID...]", ResourceGroups.Ungroup)
    {
        Summary = "Take resources out of a group",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The named members, or all, become resources of their own. They lose the order and the common node that the
            group gave them. A group that becomes empty is deleted, with its constraints.
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource ungroup web")],
    };

    private static PcsCommand Clone => new("resource clone", "ID [CLONE-ID] [meta NAME=VALUE...]", ResourceClones.Clone)
    {
        Summary = "Run a resource or a group on several nodes",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            By default, one copy runs on each node. Clone only a service that is safe to run several times: an ordinary
            file system that is mounted twice corrupts its data. The default id is `ID-clone`. Constraints that name the
            resource then name the clone.

            Common meta attributes are `clone-max`, `clone-node-max`, `interleave`, `notify` and `ordered`.
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource clone mail meta clone-max=2")],
    };

    private static PcsCommand Promotable => new(
        "resource promotable",
        "ID [CLONE-ID] [meta NAME=VALUE...]",
        ResourceClones.Promotable)
    {
        Summary = "Run a resource on several nodes, with one copy promoted",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Creates a clone whose copies are promoted or unpromoted, such as a database's primary and its replicas. The
            agent must be an OCF agent that can promote and demote. The meta attribute `promoted-max` sets the number of
            promoted copies; the default is 1.
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource promotable cache meta notify=true")],
    };

    private static PcsCommand Unclone => new("resource unclone", "ID", ResourceClones.Unclone)
    {
        Summary = "Run a cloned resource on one node only",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Removes the clone and keeps the resource or group inside it. The constraints that name the clone are
            deleted. If ID is one of several members of a cloned group, only that member leaves the clone.
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource unclone db-clone")],
    };

    private static PcsCommand BundleCreate => new(
        "resource bundle create",
        "ID container docker|podman OPTION=VALUE... [network OPTION=VALUE...] [port-map OPTION=VALUE...]... "
            + "[storage-map OPTION=VALUE...]... [meta NAME=VALUE...]",
        ResourceBundles.Create)
    {
        Summary = "Create a bundle of containers",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            A bundle describes containers with their network and storage. `resource create ... bundle ID` puts a
            resource inside them.

              container    image (required), replicas, replicas-per-host, promoted-max, network, options, run-command
              network      ip-range-start, control-port, host-interface, host-netmask, add-host
              port-map     port or range, internal-port, id
              storage-map  source-dir or source-dir-root, target-dir, options, id
            """,
        Options = [Disabled, Wait, DryRun],
        Examples = [new("resource bundle create api container podman image=shop/api replicas=2")],
    };

    private static PcsCommand BundleUpdate => new(
        "resource bundle update",
        "ID [container OPTION=VALUE...] [network OPTION=VALUE...] [port-map add ...|delete ID...]... "
            + "[storage-map add ...|delete ID...]... [meta ...]",
        ResourceBundles.Update)
    {
        Summary = "Change a bundle",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Takes the options of `resource bundle create`, and changes only those that you name. An empty value removes
            one. Port and storage maps are added, or deleted by their ids.
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource bundle update app container replicas=3 port-map add port=8080")],
    };

    private static PcsCommand BundleReset => new(
        "resource bundle reset",
        "ID container OPTION=VALUE... (and the rest of 'create')",
        ResourceBundles.Reset)
    {
        Summary = "Replace all settings of a bundle",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Takes the options of `resource bundle create`, without the kind of container. Every setting that you do not
            repeat is removed. The resource inside the bundle stays.
            """,
        Options = [Disabled, Wait, DryRun],
        Examples = [new("resource bundle reset app container image=shop/app:2")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        GroupAdd, GroupList, GroupDelete, Ungroup, Clone, Promotable, Unclone, BundleCreate, BundleUpdate, BundleReset,
    ];
}
