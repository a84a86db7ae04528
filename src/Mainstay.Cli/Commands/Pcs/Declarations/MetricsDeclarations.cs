using Mainstay.Cli.Commands.Pcs.Metrics;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the metrics commands.</summary>
internal static class MetricsDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("metrics", "", "", MetricsCommands.Print),
        new("metrics enable", "FOLDER [--skip-offline]", "skip-offline", MetricsCommands.Enable),
        new("metrics disable", "", "", MetricsCommands.Disable),
    ];
}
