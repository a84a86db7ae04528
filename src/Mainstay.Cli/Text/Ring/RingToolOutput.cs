using System.Net.Sockets;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;
using Mainstay.Ring.Client;

namespace Mainstay.Cli.Text.Ring;

/// <summary>
/// The output that crm shares with the tools of Corosync. Each method prints its own failure, and returns the exit
/// code of the tool.
/// </summary>
internal static class RingToolOutput
{
    private const int ExitNotQuorate = 2;
    private const int ExitNotConnected = 3;
    private const int ExitRefused = 4;

    /// <summary>Prints the links as <c>corosync-cfgtool -s</c> does.</summary>
    public static int PrintLinks(ToolContext context, string? onlyLink = null, bool isBrief = false) =>
        RingConsole.Run(context, "corosync-cfgtool", async () =>
        {
            await using var ring = await RingConsole.ConnectAsCfgToolAsync(context, namesError: false);
            if (ring is null) return RingConsole.ExitFailed;
            var links = await ring.Administration.GetLinksAsync(context.Cancellation);
            context.Out.Write(RingLinkText.Links(ring.Identity.LocalNodeId, links, onlyLink, isBrief));
            return 0;
        });

    /// <summary>Has all nodes read corosync.conf again, with the output of <c>corosync-cfgtool -R</c>.</summary>
    public static int Reload(ToolContext context) => RingConsole.Run(context, "corosync-cfgtool", async () =>
    {
        context.Out.WriteLine("Reloading corosync.conf...");
        await using var ring = await RingConsole.ConnectAsCfgToolAsync(context, namesError: true);
        if (ring is null) return RingConsole.ExitFailed;
        try
        {
            await ring.Administration.ReloadAsync(context.Cancellation);
            context.Out.WriteLine("Done");
            return 0;
        }
        catch (RingException failure)
        {
            RingConsole.Emit(context, Report.Error(
                "ring-reload-failed",
                $"Could not reload configuration. Error {RingConsole.ErrorName(failure.Error):reason}"));
            RingConsole.Emit(context, Report.Error("ring-tool-failed", $"{failure.Message:reason}"));
            return (int)failure.Error;
        }
    });

    /// <summary>Prints the votes as <c>corosync-quorumtool -s</c> does.</summary>
    public static int PrintQuorum(ToolContext context, QuorumToolStyle style) =>
        RingConsole.Run(context, "corosync-quorumtool", () => RingConsole.RunAsQuorumToolAsync(context, async ring =>
        {
            var facts = await QuorumFacts.ReadAsync(ring, context.Cancellation);
            context.Out.Write(QuorumToolText.Status(facts, style, context.Now));
            return facts.Quorum.IsQuorate ? 0 : ExitNotQuorate;
        }));

    /// <summary>Prints the process groups as <c>corosync-cpgtool</c> does.</summary>
    public static int PrintGroups(ToolContext context, bool escapes, char? delimiter = null, bool onlyNames = false) =>
        RingConsole.Run(context, "corosync-cpgtool", async () =>
        {
            await using var ring = await RingConsole.ConnectAsync(
                context, error => $"Could not initialize corosync cpg API error {(int)error}");
            if (ring is null) return RingConsole.ExitFailed;
            var groups = await ring.GetGroupsAsync(context.Cancellation);
            context.Out.Write(onlyNames
                ? RingGroupText.Names(groups, delimiter, escapes)
                : RingGroupText.Members(ring.Identity, groups, delimiter, escapes));
            return 0;
        });

    /// <summary>Prints an answer as <c>corosync-qdevice-tool</c> and <c>corosync-qnetd-tool</c> do.</summary>
    /// <param name="context">The streams.</param>
    /// <param name="kind"><c>qdevice</c> or <c>qnetd</c>.</param>
    /// <param name="daemon">The daemon that is asked.</param>
    /// <param name="ask">Makes the request.</param>
    public static int PrintDaemonAnswer(
        ToolContext context, string kind, QuorumDaemon daemon, Func<QuorumDaemonAnswer> ask)
    {
        try
        {
            var answer = ask();
            var stream = answer.IsAccepted ? context.Out : context.Error;
            stream.Write(answer.Text);
            return answer.IsAccepted ? 0 : ExitRefused;
        }
        catch (Exception error) when (error is SocketException or IOException or ArgumentException)
        {
            var path = daemon.SocketPath;
            var reason = File.Exists(path) ? error.Message : "No such file or directory";
            var title = kind == "qnetd" ? "QNetd" : "QDevice";
            context.Error.WriteLine($"corosync-{kind}-tool: Can't connect to {path} (is {title} running?): {reason}");
            return ExitNotConnected;
        }
    }
}
