using System.Text;
using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Status;
using Mainstay.Client;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith fence|confirm|history</c>.</summary>
internal static class FenceActions
{
    /// <summary><c>stonith fence NODE [--off]</c>.</summary>
    public static RequestHandler Fence => RequestHandler.Of<FenceNodeStep>(ReadFence, Rehearse, Run) with { NeedsLiveCib = true };

    /// <summary><c>stonith confirm NODE [--yes]</c>: a person vouches that the node is down.</summary>
    public static RequestHandler Confirm => RequestHandler.Of<ConfirmOffStep>(ReadConfirm, Rehearse, Run) with { NeedsLiveCib = true };

    /// <summary><c>stonith history cleanup [NODE]</c>.</summary>
    public static int CleanUpHistory(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        if (args.Count > 1) throw new UsageFailure();
        session.Out.WriteLine(FencingHistory.CleanUp(session.Context, args is [var node] ? node : "*"));
        return 0;
    }

    /// <summary><c>stonith history update</c>.</summary>
    public static int UpdateHistory(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        if (args.Count > 0) throw new UsageFailure();
        session.Out.WriteLine(FencingHistory.Gathered);
        return 0;
    }

    /// <summary><c>stonith history [show [NODE]]</c>.</summary>
    public static int History(PcsSession session, IReadOnlyList<string> args)
    {
        session.RefuseFileOption();
        var events = LocalManager.Ask(session.Context, static (client, token) => client.GetFencingHistoryAsync(token))
            .Where(e => args.Count == 0 || args[0] == e.Target)
            .ToList();
        if (session.ShowsTables)
        {
            return session.Show([FencingListing.Make(null, events)]);
        }

        if (session.WantsJson)
        {
            session.Out.WriteLine(Json.Print(Json.Object(("events", Json.Array(events.Select(e => Json.Object(
                ("target", e.Target), ("action", e.Action), ("state", e.State), ("delegate", e.Delegate), ("client", e.Client),
                    ("origin", e.Origin),
                ("device", e.Device), ("exit_reason", e.ExitReason), ("requested", e.Requested), ("completed", e.Completed))))))));
            return 0;
        }

        var text = new StringBuilder();
        foreach (var entry in events)
        {
            text.Append(FencingText.Line(entry)).Append('\n');
        }

        session.Out.Write(text.Append($"{events.Count} event{(events.Count == 1 ? "" : "s")} found\n").ToString());
        return 0;
    }

    private static FenceNodeStep ReadFence(PcsSession session, IReadOnlyList<string> args) =>
        args is [var node] ? new FenceNodeStep(node, StaysOff: session.Options.Has("off")) : throw new UsageFailure();

    private static void Rehearse(PcsSession session, FenceNodeStep fencing) => ManagerRehearsal.Check(session.Context, fencing);

    private static int Run(PcsSession session, FenceNodeStep fencing)
    {
        var request = new FenceRequest { Action = fencing.StaysOff ? "off" : "reboot", Client = session.Context.InvokedName };
        NodeFencing.Fence(session.Context, fencing.Node, request);
        session.Emit(Report.Info("fence-command-done", $"Node: {fencing.Node:node} fenced"));
        return 0;
    }

    private static ConfirmOffStep ReadConfirm(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var node]) throw new UsageFailure();
        Confirmation.Require(
            session,
            Message.Of(
                "fence-confirmation",
                $"If node '{node:node}' is not powered off or it does have access to shared resources, data "
                + $"corruption and/or cluster failure may occur"));
        return new ConfirmOffStep(node);
    }

    private static void Rehearse(PcsSession session, ConfirmOffStep confirmation)
    {
        ManagerRehearsal.Check(session.Context, confirmation);
        new QuorumRecovery(session.Hosts).CheckConfirmation(confirmation.Node);
    }

    private static int Run(PcsSession session, ConfirmOffStep confirmation)
    {
        new QuorumRecovery(session.Hosts).CheckConfirmation(confirmation.Node);
        NodeFencing.ConfirmOff(session.Context, confirmation.Node, session.Context.InvokedName);
        session.Emit(Report.Info("fence-confirmed", $"Node: {confirmation.Node:node} confirmed fenced"));
        if (!LocalManager.Ask(session.Context, static (client, token) => client.GetStatusAsync(token)).HaveQuorum)
        {
            session.Emit(Report.Warning(
                "fence-confirmed-without-quorum", "a confirmation gives no quorum, and this partition has none: see 'mainstay health'"));
        }

        return 0;
    }
}
