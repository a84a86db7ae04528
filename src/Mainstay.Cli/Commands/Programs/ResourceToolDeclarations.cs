using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>Pacemaker's tools for resources and status.</summary>
internal static class ResourceToolDeclarations
{
    private static NativeCommand CrmMon => new("crm_mon")
    {
        Summary = "Show the status of the cluster",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the nodes, the resources and the failures, once or continuously. It can also write the status as XML
            or HTML.
            """,
        Examples = [new("crm_mon --one-shot --inactive")],
    };

    private static NativeCommand CrmResource => new("crm_resource")
    {
        Summary = "Query and control resources",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Shows, moves, restarts and cleans up resources, and changes their parameters. The options that begin with
            `--force-` run an agent on this host outside the cluster's control, which can start a second copy of a
            service and corrupt its data.
            """,
        Examples = [new("crm_resource --locate --resource web")],
    };

    private static NativeCommand CrmSimulate => new("crm_simulate")
    {
        Summary = "Show what the cluster would do",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Plans with the running cluster's state or with a file, and prints the actions. You can add events, such as
            the failure of a node. The cluster itself does not change.
            """,
        Examples = [new("crm_simulate --live-check --simulate --node-fail node1")],
    };

    private static NativeCommand CrmFailcount => new("crm_failcount")
    {
        Summary = "Query and reset fail counts",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Shows how often a resource has failed on a node, or forgets those failures.
            """,
        Examples = [new("crm_failcount --query --resource server --node node1")],
    };

    private static NativeCommand CrmTicket => new("crm_ticket")
    {
        Summary = "Show and change the tickets of this site",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Grants, revokes or suspends a ticket in this cluster only. Nothing checks other sites: if two sites have a
            ticket, both run its resources, which can corrupt their data. Where booth manages the ticket, use `pcs booth
            ticket` instead.
            """,
        Examples = [new("crm_ticket --info")],
    };

    private static NativeCommand CrmReport => new("crm_report")
    {
        Summary = "Collect logs, configuration and status in one archive",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Writes the archive of `mainstay report`, with the options of Pacemaker's tool.
            """,
        Examples = [new("crm_report --from \"2026-03-01 13:05:00\"")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static NativeCommand[] All() => [CrmMon, CrmResource, CrmSimulate, CrmFailcount, CrmTicket, CrmReport];
}
