using Mainstay.Cli.Commands.Pcs.Nodes;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the node commands.</summary>
internal static class NodeDeclarations
{
    private const string State = "all wait dry-run";

    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("node attribute", "[[NODE] [--name NAME] | NODE NAME=VALUE...] [--output-format text|cmd|json]",
            "name output-format wait dry-run", NodeCommands.Attribute),
        new("node utilization", "[[NODE] [--name NAME] | NODE NAME=VALUE...] [--output-format text|cmd|json]",
            "name output-format wait dry-run", NodeCommands.Utilization),
        new("node standby", "[--all | NODE...] [--wait[=N]]", State, (s, a) => NodeCommands.Switch(s, a, "standby", "on")),
        new("node unstandby", "[--all | NODE...] [--wait[=N]]", State, (s, a) => NodeCommands.Switch(s, a, "standby", "")),
        new("node maintenance", "[--all | NODE...] [--wait[=N]]", State, (s, a) => NodeCommands.Switch(s, a, "maintenance", "on")),
        new("node unmaintenance", "[--all | NODE...] [--wait[=N]]", State, (s, a) => NodeCommands.Switch(s, a, "maintenance", "")),
    ];
}
