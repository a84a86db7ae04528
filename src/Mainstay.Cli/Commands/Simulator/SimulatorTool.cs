using System.Runtime.InteropServices;

namespace Mainstay.Cli.Commands.Simulator;

/// <summary><c>mainstay ring-sim</c> and <c>mainstay sim</c>: the process becomes the simulator, with its streams and signals.</summary>
internal sealed partial class SimulatorTool(string subject) : ITool
{
    private const int NotFound = 127;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "mainstay-sim");
        _ = Execute(program, [program, subject, .. args, null]);
        var reason = Marshal.GetLastPInvokeErrorMessage();
        context.Error.WriteLine($"mainstay: cannot run the simulator {program}: {reason}. The package has it, and ./mainstay builds it.");
        return NotFound;
    }

    [LibraryImport("libc", EntryPoint = "execv", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int Execute(string program, string?[] arguments);
}
