using Mainstay.Cli.Text.Ring;
using Mainstay.Hosts;
using Mainstay.Operations.Quorum;

namespace Mainstay.Cli.Commands.Ring;

/// <summary><c>corosync-qdevice-tool</c> and <c>corosync-qnetd-tool</c>; they find Corosync's daemon too.</summary>
/// <param name="kind"><c>qdevice</c> or <c>qnetd</c>.</param>
internal sealed class QuorumDeviceTool(string kind) : ITool
{
    private const int ExitUsage = 1;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var name = $"corosync-{kind}-tool";
        var isArbiter = kind == "qnetd";
        var given = GetoptDialect.Read(name, isArbiter ? "Hhlsvc:p:" : "Hhsvp:", ["help"], args);
        var action = given.Given.Select(option => option.Name).LastOrDefault(letter => letter is "H" or "s" or "l");
        if (given.Error is not null || given.Has("h") || action is null)
        {
            if (given.Error is { } error) context.Error.WriteLine(error);
            var options = isArbiter ? "[-Hhlsv] [-c cluster_name]" : "[-Hhsv]";
            context.Out.WriteLine($"usage: {name} {options} [-p {kind}_ipc_socket_path]");
            return given.Has("help") ? 0 : ExitUsage;
        }

        var daemon = given["p"] is { } path
            ? new QuorumDaemon(path)
            : QuorumDaemon.Find(HostPaths.Of(context.Environment), kind);
        return RingToolOutput.PrintDaemonAnswer(context, kind, daemon, () => action switch
        {
            "H" => daemon.ShutDown(),
            "s" => daemon.Status(given.Has("v")),
            _ => daemon.ListClients(given.Has("v"), given["c"]),
        });
    }
}
