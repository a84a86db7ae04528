using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Commands.Ring;

/// <summary><c>corosync -v</c>, from which scripts and guides read the version of the ring.</summary>
internal sealed class CorosyncVersionTool : ITool
{
    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (args is not ["-v"])
        {
            context.Error.WriteLine("usage: corosync -v");
            context.Error.WriteLine("'mainstay cluster start' starts the ring.");
            context.Error.WriteLine("'mainstay-ring --check' tests corosync.conf.");
            return NativeExit.Error;
        }

        context.Out.WriteLine($"Corosync Cluster Engine, version '{InspectionCalls.CorosyncVersion}'");
        context.Out.WriteLine($"Mainstay {ProductVersion.Text}");
        return NativeExit.Ok;
    }
}
