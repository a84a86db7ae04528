using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Databases;

/// <summary>Gives a database back as a plain server on its primary. The record goes last, so the command can be repeated.</summary>
public sealed class DatabaseRelease(HostSession session, string name)
{
    private static readonly TimeSpan s_stopLimit = TimeSpan.FromMinutes(5);

    /// <summary>Whether the release goes on although the plain server may not start.</summary>
    public bool IsForced { get; init; }

    private OperationContext Context => session.Context;

    /// <summary>Returns the node of the plain server. This also works if somebody has deleted the resources.</summary>
    public string Run(Action<Message> confirm)
    {
        var stored = new DatabaseRecordStore(Context, name).ReadCurrent();
        var primary = DatabaseJson.ReadRecord(stored.Value)?.Primary ?? throw ConfiguredDatabase.NotFound(name);
        var facts = DatabaseFacts.ReadAll(Context).Find(found => found.Database.Name == name);
        if (facts is { IsUnmanaged: true })
        {
            throw CommandFailure.Of(
                "database-cannot-stop", $"the cluster cannot stop {name:resource}: end its maintenance, or manage it again");
        }

        if (facts?.ReportOf(primary) is { Phase: KeeperPhase.Held, Problem: { } problem })
        {
            throw CommandFailure.Of(
                "database-release-unsound", $"the last primary {primary:node} is unfit, because {problem:reason}: promote a node first");
        }

        if (facts is not null) RequirePlainStart(primary);
        var others = session.Peers.Reach(session.Peers.Members).FindAll(node => node != primary);
        confirm(Message.Of(
            "database-confirm-release",
            $"This stops the standbys of {name:resource}, removes its addresses, and starts a plain server on {primary:node}"));
        GiveBack(primary, others, facts);
        return primary;
    }

    /// <summary>Stops the resource, and starts the plain server on the recorded primary.</summary>
    internal void GiveBack(string primary, List<string> others, DatabaseFacts? facts)
    {
        session.Peers.Claim([primary, .. others]);
        using var deferral = session.DeferInterruption();
        var store = new DatabaseRecordStore(Context, name);
        var hosts = new DatabaseHosts(session, name);
        store.Change(record => record?.Primary == primary
            ? record with { IsReleased = true }
            : throw CommandFailure.Of("database-changing", $"the primary of {name:resource} is changing: try again afterwards"));
        var source = CibSource.Of(Context);
        if (facts is not null) source.Rewrite(cib => new DatabaseResources(Context, cib, name).Disable());
        ClusterSettling.Wait(Context, s_stopLimit);
        hosts.Ask(primary, new DatabaseHostRequest.Release(name, facts?.Database.Server, IsPrimary: true));
        hosts.Ask(others, _ => new DatabaseHostRequest.Release(name, facts?.Database.Server, IsPrimary: false));
        if (facts is not null) source.Rewrite(cib => new DatabaseResources(Context, cib, name).Remove());
        hosts.SetPassword(null);
        if (hosts.ReadNextPassword() is not null) hosts.SetNextPassword(null);
        store.Change(_ => null);
    }

    /// <summary>No keeper helps a plain server to start. A standby may already have failed with the primary's pending settings.</summary>
    private void RequirePlainStart(string primary)
    {
        var facts = new DatabaseInquiry(Context, name).OfAll();
        var pending = facts.ReportOf(primary)?.Survey?.PendingSettings;
        foreach (var node in facts.Nodes.Where(node => node.Name == primary || pending is not null))
        {
            if (node.Report?.Survey?.StartObstacle is not { } obstacle) continue;
            var report = Report.Error(
                "database-release-unstartable", $"a plain server may not start. On {node.Name:node}, {obstacle:reason}");
            if (!IsForced) throw new CommandFailure(report.AsForceable());
            session.Emit(report.AsWarning());
        }

        if (pending is null) return;
        session.Emit(Report.Warning(
            "database-release-untried",
            $"the plain server will be the first to start with the change of {Message.Join(ListStyle.And, pending):settings}: "
            + $"'mainstay database restart {name:resource}' would try that on a standby"));
    }
}
