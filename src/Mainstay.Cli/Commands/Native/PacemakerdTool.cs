using Mainstay.Cib;
using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Commands.Native;

/// <summary><c>pacemakerd --version</c> and <c>--features</c>, by which agents choose their calls (spec/automation.md section 2).</summary>
internal sealed class PacemakerdTool : ITool
{
    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (args is not ["-$" or "--version" or "-F" or "--features"])
        {
            var isAsked = args is ["--help" or "-h"];
            (isAsked ? context.Out : context.Error).WriteLine(
                "usage: pacemakerd --version | --features ('mainstay cluster start' starts the manager)");
            return isAsked ? NativeExit.Ok : NativeExit.Usage;
        }

        context.Out.WriteLine($"Pacemaker {InspectionCalls.PacemakerVersion}");
        context.Out.WriteLine(
            args[0] is "-F" or "--features" ? $" Supporting v{CibSchema.FeatureSet}: systemd lsb" : $"Mainstay {ProductVersion.Text}");
        return NativeExit.Ok;
    }
}
