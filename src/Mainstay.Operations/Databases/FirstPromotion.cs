using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Databases;

/// <summary>Watches an adopted server until it serves again. If it does not, it goes back to its unit, under which it has worked.</summary>
internal sealed class FirstPromotion(HostSession session, string name)
{
    /// <summary>Why the source will not serve, or null while it may still do so.</summary>
    public static Message? FailureOf(DatabaseNode source) => source switch
    {
        { Report.Phase: KeeperPhase.Primary } => null,
        { Report: { Phase: KeeperPhase.Failing or KeeperPhase.Held, Problem: { } problem } } => problem,
        { HasFailed: true } => Message.Of("database-first-action-failed", "its start or its promotion has failed"),
        _ => null,
    };

    /// <exception cref="CommandFailure">The server has not become the primary. It then runs as a plain server again.</exception>
    public void AwaitOrGiveBack()
    {
        var context = session.Context;
        var facts = DatabaseFacts.Read(context, name);
        if (facts.Record?.Primary is not { } source || FindFailure(source) is not { } reasons) return;

        // The source may have served and failed meanwhile. Only the cluster can then know the best copy.
        facts = DatabaseFacts.Read(context, name);
        if (facts.View().Primary is not null) return;
        if (facts.Record is not { Members: [] } record || record.Primary != source) throw new CommandFailure(reasons);
        foreach (var reason in reasons) session.Emit(reason.AsWarning());
        session.Emit(Report.Info("database-giving-back", $"Giving the server back to its unit on {source:node}"));
        var others = facts.Nodes.Where(node => node.IsOnline && node.Name != source).Select(node => node.Name);
        new DatabaseRelease(session, name).GiveBack(source, [.. others], facts);
        foreach (var replica in others.Where(node => record.OrderOf(node) is null))
        {
            session.Emit(Report.Warning(
                "database-replica-stopped",
                $"your replica on {replica:node} stays stopped, and synchronous commits wait for it: delete mainstay-database.conf "
                + $"from its unit's drop-ins, start it, and let it replicate from {source:source} again"));
        }

        throw CommandFailure.Of(
            "database-given-back",
            $"the cluster could not run {name:resource}, so the plain server runs on {source:node} again, with all its data. "
            + $"'journalctl -t mainstay-database-{name:_}' there has the cause: remove it, and repeat the command");
    }

    private IReadOnlyList<Report>? FindFailure(string source)
    {
        // No copy begins before the promotion, so there is no progress to show.
        var wait = new DatabaseWait(session.Context, name, show: _ => { });
        Message? failure = null;
        try
        {
            wait.Until([source], (facts, view) =>
            {
                failure = facts.Nodes.Where(node => node.Name == source).Select(FailureOf).FirstOrDefault();
                return view.Primary is not null || failure is not null;
            });
        }
        catch (CommandFailure stuck) when (stuck.Reports is [.., { Code: DatabaseWait.StuckCode }])
        {
            return [.. stuck.Reports.SkipLast(1).DefaultIfEmpty(stuck.Reports[^1])];
        }

        return failure is null ? null : [Report.Error("host-problem", $"{source:host}: {failure:problem}")];
    }
}
