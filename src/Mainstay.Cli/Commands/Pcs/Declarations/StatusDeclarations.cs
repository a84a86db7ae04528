using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Cli.Commands.Pcs.Sites;
using Mainstay.Cli.Commands.Pcs.Status;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the status commands.</summary>
internal static class StatusDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("status", "[--full] [--hide-inactive] [--watch] [--output-format text|json]", "hide-inactive watch output-format",
            StatusCommand.Run, IsGroup: true),
        new("status status", "[--full] [--hide-inactive] [--watch] [--output-format text|json]", "hide-inactive watch output-format",
            StatusCommand.Run),
        new("status resources", "[RESOURCE | TAG] [node=NODE] [--hide-inactive]", "hide-inactive", ResourceStatusCommand.Run),
        new("status cluster", "", "", StatusCommand.Cluster),
        new("status nodes", "[corosync | both | config]", "", NodeStatusCommand.Run),
        new("status corosync", "", "output-format", QuorumStatus.Run),
        new("status quorum", "", "output-format", QuorumStatus.Run),
        new("status query resource", ResourceQuery.Usage, "quiet", ResourceQuery.Run),
        new("status pcsd", "[NODE...]", "", NodeAgentCommands.Status),
        new("status qdevice net", "[--full] [CLUSTER]", "", ArbiterCommands.Status),
        new("status booth", "", "name", BoothCommands.Status),
        new("status xml", "", "", StatusCommand.Xml),
        new("status wait", "[SECONDS]", "", StatusCommand.Wait),
    ];
}
