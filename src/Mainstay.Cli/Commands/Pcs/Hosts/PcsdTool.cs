using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>pcsd --version [--full]</c>, which automation reads; <c>mainstay pcsd ...</c> is the group of commands.</summary>
internal sealed class PcsdTool(PcsTool grammar) : ITool
{
    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (!args.Contains("--version", StringComparer.Ordinal))
        {
            return grammar.Run(context.WithName("mainstay"), ["pcsd", .. args]);
        }

        context.Out.WriteLine(InspectionCalls.PcsVersion);
        if (args.Contains("--full", StringComparer.Ordinal)) context.Out.WriteLine(InspectionCalls.Capabilities);
        return 0;
    }
}
