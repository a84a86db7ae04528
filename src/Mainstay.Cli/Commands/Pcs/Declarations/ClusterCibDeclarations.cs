using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The configuration as XML.</summary>
internal static class ClusterCibDeclarations
{
    private static PcsCommand Cib => new("cluster cib", "[FILE] [scope=SCOPE | --config]", ClusterCib.Get)
    {
        Summary = "Print or save the configuration as XML",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Files = FileUse.WithOperand,
        WorksOnFile = true,
        Description = """
            The CIB (cluster information base) holds the configuration and the status. The command prints it, or writes
            it to FILE. The output includes the passwords in the configuration.

            SCOPE selects one section: `acls`, `alerts`, `configuration`, `constraints`, `crm_config`,
            `fencing-topology`, `nodes`, `op_defaults`, `resources`, `rsc_defaults` or `tags`.
            """,
        Options = [ConfigurationOnly],
        Examples = [new("cluster cib draft.xml", "Save a copy, to change it with -f draft.xml")],
    };

    private static PcsCommand CibPush => new(
        "cluster cib-push",
        "FILE [--wait[=N]] [diff-against=FILE | scope=SCOPE | --config]",
        ClusterCib.Put)
    {
        Summary = "Load the configuration from an XML file",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ReplacesConfiguration,
        Plan = PreviewPlans.OnDraft(ClusterCib.Put),
        Files = FileUse.Always,
        Description = """
            The cluster acts on the new configuration at once. It stops the resources that the file does not have.

            With `diff-against=ORIGINAL`, the command applies only your changes since ORIGINAL, and keeps what others
            have changed meanwhile. With `scope=` or `--config`, it overwrites that section. Without these, it replaces
            the whole CIB, and refuses a file that is older than the cluster's.
            """,
        Options =
        [
            ConfigurationOnly,
            Wait,
            Flag("force", "Load a file that has no node and no resource of this cluster, or that takes a volume's folder from a service."),
        ],
        Examples = [new("cluster cib-push draft.xml diff-against=original.xml")],
    };

    private static PcsCommand CibUpgrade => new("cluster cib-upgrade", "", ClusterCib.Upgrade)
    {
        Summary = "Convert the configuration to the newest schema",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ReplacesConfiguration,
        Plan = PreviewPlans.OnDraft(ClusterCib.Upgrade),
        Description = """
            Rewrites old constructs in today's form, and warns about those that it had to change. Older versions of
            Pacemaker may not read the result.
            """,
        Examples = [new("cluster cib-upgrade")],
    };

    private static PcsCommand Edit => new("cluster edit", "[scope=SCOPE | --config]", ClusterCib.Edit)
    {
        Summary = "Edit the configuration as XML",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ReplacesConfiguration,
        Description = """
            Opens the CIB in the editor that `EDITOR` names, and loads the result as `cluster cib-push` does. If the
            cluster refuses the text, the command tells you in which file it is kept.
            """,
        Options = [ConfigurationOnly],
        Examples = [new("cluster edit scope=constraints")],
    };

    private static PcsCommand Verify => new("cluster verify", "[--full] [-f FILE]", ClusterVerify.Run)
    {
        Summary = "Check the configuration",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            To check a running cluster, use `mainstay health`. This command reads only the configuration.

            Checks the configuration against the schema. It also looks for values that the cluster would ignore, and for
            fencing levels that name a missing device or node. The exit status is 1 if it finds an error.
            """,
        Options = [Flag("full", "List all errors, not only the first five.")],
        Examples = [new("cluster verify --full")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Cib, CibPush, CibUpgrade, Edit, Verify];
}
