using Mainstay.Cli.Text.Ring;
using Mainstay.Ring.Client;

namespace Mainstay.Cli.Commands.Ring;

/// <summary>The native tool <c>corosync-cfgtool</c> on mainstay-ring (spec/cli-crm.md section 12).</summary>
internal sealed class CfgTool : CorosyncTool
{
    private const int ExitFailed = 1;
    private const string KillReason = "Killed by corosync-cfgtool";

    private const string Usage = """
        usage: corosync-cfgtool -s [-b] [-i LINK|ADDRESS] | -n | -a NODE | -R | -L | -k NODE | -H [--force] | -h

          -s          links of this node and the state of each node on them
          -b          with -s: one character a node (n this one, bit 1 enabled, bit 2 connected)
          -i LINK     with -s: this link only, by number or by this node's address
          -n          nodes within reach and their links
          -a NODE     addresses of a node
          -R          all nodes read corosync.conf again
          -L          reopen the log files of this node
          -k NODE     end the ring daemon of a node
          -H          shut this node's ring daemon down; a process that watches for it may refuse
          --force     with -H: shut down even if a process refuses
          -h          this help

        """;

    /// <inheritdoc/>
    protected override string Name => "corosync-cfgtool";

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(ToolContext context, IReadOnlyList<string> args)
    {
        var options = GetoptDialect.Read(Name, "i:snbrRLk:a:hH", ["force"], args);
        if (options.Mistake is not null)
        {
            Emit(context, options.Mistake);
            return ExitFailed;
        }

        // The last action counts; modifiers stand anywhere.
        var (action, value) = options.Given.LastOrDefault(o => o.Name is "s" or "n" or "R" or "L" or "k" or "a" or "h" or "H");
        if (action is null or "h")
        {
            context.Out.Write(Usage);
            return 0;
        }

        uint node = 0;
        if (action is "k" or "a" && !TryNodeId(value, out node))
        {
            Emit(context, Report.Error("ring-node-id-invalid", "The nodeid was not valid, try a positive number"));
            return ExitFailed;
        }

        if (action == "s") return RingToolOutput.PrintLinks(context, options["i"], options.Has("b"));
        if (action == "R") return RingToolOutput.Reload(context);
        if (action == "k") context.Out.WriteLine($"Killing node {node}");
        await using var ring = await RingConsole.ConnectAsCfgToolAsync(context, namesError: action == "L");
        if (ring is null) return ExitFailed;
        return action switch
        {
            "n" => await ShowNodesAsync(context, ring),
            "a" => ShowAddresses(context, ring, node),
            "L" => await DoAsync(
                context,
                ring.Administration.ReopenLogsAsync(context.Cancellation),
                e => $"Could not reopen logging files. Error {Text(e)}"),
            "k" => await DoAsync(
                context,
                ring.Administration.KillNodeAsync(node, KillReason, context.Cancellation),
                e => $"Could not kill node (error = {Text(e)})"),
            _ => await ShutdownAsync(context, ring, options.Has("force")),
        };
    }

    private static async Task<int> ShowNodesAsync(ToolContext context, RingClient ring)
    {
        var links = await ring.Administration.GetLinksAsync(context.Cancellation);
        context.Out.Write(RingLinkText.Nodes(ring.Identity.LocalNodeId, links));
        return 0;
    }

    private static int ShowAddresses(ToolContext context, RingClient ring, uint nodeId)
    {
        if (ring.Identity.Nodes.FirstOrDefault(n => n.NodeId == nodeId) is not { } node)
        {
            Emit(context,
                Report.Error("ring-node-address-unknown", $"Could not get node address for nodeid {nodeId:id}"));
            return ExitFailed;
        }

        context.Out.WriteLine(string.Join(' ', node.Addresses));
        return 0;
    }

    private static async Task<int> ShutdownAsync(ToolContext context, RingClient ring, bool isForced)
    {
        context.Out.WriteLine("Shutting down corosync");
        try
        {
            await ring.Administration.ShutdownAsync(
                isForced ? RingShutdownKind.Regardless : RingShutdownKind.Request, context.Cancellation);
        }
        catch (RingException failure)
        {
            // A veto is no failure of the tool: the reference's status is 0 too.
            Emit(context,
                Report.Warning("ring-shutdown-vetoed", $"Could not shutdown (error = {(int)failure.Error:error})"));
        }

        return 0;
    }

    private static async Task<int> DoAsync(ToolContext context, Task request, Func<RingError, string> refusal)
    {
        try
        {
            await request;
            return 0;
        }
        catch (RingException failure)
        {
            Emit(context, Report.Error("ring-tool-failed", $"{refusal(failure.Error):reason}"));
            return ExitFailed;
        }
    }
}
