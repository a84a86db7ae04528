using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>Pacemaker's tools for the configuration.</summary>
internal static class ConfigurationToolDeclarations
{
    private static NativeCommand Cibadmin => new("cibadmin")
    {
        Summary = "Query and edit the configuration as XML",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ReplacesConfiguration,
        Description = """
            Reads or changes any part of the CIB. The cluster acts on a change at once, and the checks of `pcs` and
            `crm` do not apply. `--erase` removes all resources and so stops all services.
            """,
        Examples = [new("cibadmin --query --scope resources")],
    };

    private static NativeCommand Cibsecret => new("cibsecret")
    {
        Summary = "Keep passwords out of the configuration",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ReplacesConfiguration,
        Description = """
            Stores the value of a resource's parameter in a file on each node, which only root can read. The
            configuration then holds `lrm://` in its place. Give the value on standard input, because other users can
            see a command line.
            """,
        Examples = [new("cibsecret stash ipmi1 password")],
    };

    private static NativeCommand CrmDiff => new("crm_diff")
    {
        Summary = "Compare two configurations, or apply a difference",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the difference between two CIB files as a patch, or applies such a patch to a file and prints the
            result. It does not touch the cluster.
            """,
        Examples = [new("crm_diff --original before.xml --new after.xml")],
    };

    private static NativeCommand CrmShadow => new("crm_shadow")
    {
        Summary = "Work on a copy of the configuration",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ReplacesConfiguration,
        Description = """
            While `CIB_shadow` names a shadow copy, the tools change that copy instead of the cluster. `--commit` then
            replaces the cluster's configuration, including what others have changed meanwhile.
            """,
        Examples = [new("crm_shadow --create test")],
    };

    private static NativeCommand CrmVerify => new("crm_verify")
    {
        Summary = "Check a configuration",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Checks the running cluster or a file against the schema, and reports settings that the scheduler cannot use.
            """,
        Examples = [new("crm_verify --live-check --verbose")],
    };

    private static NativeCommand CrmRule => new("crm_rule")
    {
        Summary = "Check whether a rule is in effect",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Evaluates a date rule of the configuration, now or at a given time.
            """,
        Examples = [new("crm_rule --check --rule office-hours")],
    };

    private static NativeCommand Iso8601 => new("iso8601")
    {
        Summary = "Parse and calculate dates and durations",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Shows how the cluster reads a date, a period or a duration in ISO 8601, as rules and lifetimes use them.
            """,
        Examples = [new("iso8601 --date 2026-03-01 --duration P2W")],
    };

    private static NativeCommand CrmError => new("crm_error")
    {
        Summary = "Explain an exit status or an error code",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the name and the meaning of a code that the tools use.
            """,
        Examples = [new("crm_error --exit 105")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static NativeCommand[] All() =>
    [
        Cibadmin, Cibsecret, CrmDiff, CrmShadow, CrmVerify, CrmRule, Iso8601, CrmError,
    ];
}
