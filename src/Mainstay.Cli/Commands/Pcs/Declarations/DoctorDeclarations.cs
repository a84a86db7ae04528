using Mainstay.Cli.Commands.Pcs.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the doctor commands.</summary>
internal static class DoctorDeclarations
{
    /// <summary>The command.</summary>
    public static PcsCommand[] All() => [new("doctor", "[(NODE [addr=ADDRESS]...)...] [--output-format text|json]", "output-format", Doctor.Run)];
}
