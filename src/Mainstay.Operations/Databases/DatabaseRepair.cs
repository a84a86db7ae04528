using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Keepers;

namespace Mainstay.Operations.Databases;

/// <summary>The decisions that the keepers leave to an administrator.</summary>
/// <param name="session">The caller.</param>
/// <param name="name">The database.</param>
/// <param name="confirm">Throws unless the administrator accepts a warning.</param>
public sealed class DatabaseRepair(HostSession session, string name, Action<Message> confirm)
{
    private readonly OperationContext _context = session.Context;
    private readonly DatabaseHosts _hosts = new(session, name);
    private readonly DatabaseRecordStore _record = new(session.Context, name);

    /// <summary>Gives a standby or a new node a fresh copy of the primary.</summary>
    public DatabaseView Rebuild(string node, bool discards, DatabaseWait wait)
    {
        var facts = DatabaseFacts.Read(_context, name);
        var view = facts.View();
        var server = facts.Database.Server;
        RequireRunning(CopyOf(view, node));
        var primary = view.Primary ?? throw new CommandFailure(new Report(ReportSeverity.Error, view.Verdict));
        RefusePrimary(facts.Record, node);
        var source = _hosts.DescribePrimary(primary, server);

        // The keeper knows which old data it may delete, so it judges the room itself.
        _hosts.Ask(node, new DatabaseHostRequest.InspectStandby(name, source with { Bytes = 0 }));
        confirm(discards
            ? Message.Of("database-confirm-discard", $"A copy from {primary:source} replaces the data on {node:node}, which may be deleted")
            : Message.Of(
                "database-confirm-rebuild",
                $"A copy from {primary:source} replaces the data on {node:node}, which moves to {server.SparePath(name):path}"));
        _record.Change(record =>
        {
            RefusePrimary(record, node);
            return record! with { Orders = [.. record.Orders.Where(order => order.Node != node), new RebuildOrder(node, discards)] };
        });
        _hosts.Ask(node, new DatabaseHostRequest.Prepare(name, server, PreparedRole.Empty, source.Files) { KeepsAdopted = true });
        return wait.Until([node], (now, state) => now.Record?.OrderOf(node) is null && DatabaseWait.IsReady(CopyOf(state, node)));
    }

    /// <summary>Promotes a copy that is not known to be complete. A primary that has lost its record gets a new one.</summary>
    public DatabaseView Promote(string node, DatabaseWait wait)
    {
        var facts = DatabaseFacts.Read(_context, name);
        var view = facts.View();
        if (view.Primary == node && facts is { Stored.IsCurrent: true, Record: not null }) return view;
        CheckPromotion(view, node);
        confirm(Message.Of(
            "database-confirm-loss", $"{view.Verdict:reason} If {node:node} becomes the primary, the commits that it lacks are lost"));
        var members = CheckPromotion(DatabaseFacts.Read(_context, name).View(), node);
        _hosts.Ask(
            node, new DatabaseHostRequest.Prepare(name, facts.Database.Server, PreparedRole.Copy, Files: []) { KeepsAdopted = true });
        if (!_record.Read().IsCurrent) ForcedPromotion.ForceRecords(session, name);
        _record.Change(record => record?.Generation == facts.Record?.Generation || facts.Stored is { IsCurrent: false }
            ? (record ?? facts.Record ?? DatabaseRecord.First(node)).Force(node, members)
            : throw CommandFailure.Of("database-changing", $"the primary of {name:resource} is changing: try again afterwards"));
        return wait.Until([node], (_, state) => state.Primary == node);
    }

    internal static DatabaseCopyView CopyOf(DatabaseView view, string node) =>
        view.Copies.FirstOrDefault(copy => copy.Node == node) ?? throw CommandFailure.Of(
            "database-node-unknown",
            $"'{node:id}' has no copy; the nodes are {Message.Join(ListStyle.And, view.Copies.Select(copy => copy.Node)):nodes}",
            ReportCategory.NotFound);

    private static void RefusePrimary(DatabaseRecord? record, string node)
    {
        if (record is not null && record.Primary != node && record.Candidate != node) return;
        throw CommandFailure.Of(
            "database-rebuilds-primary", $"{node:node} is the primary, whose data is never replaced: switch over first");
    }

    private void RequireRunning(DatabaseCopyView copy)
    {
        if (copy is not ({ Activity: CopyActivity.Offline } or { Activity: CopyActivity.Stopped, Problem: null })) return;
        throw CommandFailure.Of(
            "database-not-started", $"the cluster does not run {name:resource} on {copy.Node:node}: 'mainstay explain {name:_}' says why");
    }

    /// <summary>Returns the names of all members.</summary>
    private List<string> CheckPromotion(DatabaseView view, string node)
    {
        RequireRunning(CopyOf(view, node));
        if (view.Condition != DatabaseCondition.Waiting && view.Primary != node)
        {
            throw CommandFailure.Of(
                "database-loss-needless", $"{view.Verdict:reason} To choose the primary, use 'mainstay database switchover'");
        }

        return ForcedPromotion.RequireQuorum(_context);
    }
}
