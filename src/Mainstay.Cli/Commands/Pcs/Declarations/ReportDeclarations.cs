using Mainstay.Cli.Commands.Pcs.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the report commands.</summary>
internal static class ReportDeclarations
{
    /// <summary>What follows the command's words.</summary>
    public const string Usage = "[FILE] [NODE...] [--from TIME] [--to TIME] [--local] [--show-secrets] [--overwrite]";
    /// <summary>Its options.</summary>
    public const string Options = "from to local show-secrets overwrite quiet";

    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() => [new("report", Usage, Options, ClusterReport.Run)];
}
