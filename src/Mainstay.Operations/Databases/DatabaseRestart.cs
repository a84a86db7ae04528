using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;

namespace Mainstay.Operations.Databases;

/// <summary>
/// Restarts the servers of a database one after the other. The standbys go first, because they must take a raised limit before the
/// primary does, and because a setting with which no server starts then costs no service. The primary moves before its turn.
/// </summary>
/// <param name="context">The caller.</param>
/// <param name="name">The database.</param>
/// <param name="wait">Follows the keepers.</param>
public sealed class DatabaseRestart(OperationContext context, string name, DatabaseWait wait)
{
    /// <summary>Whether the restart may go on although it can lose commits or the last standby.</summary>
    public bool IsForced { get; init; }

    /// <summary>Checks that each server can be restarted. Returns the present primary and the standbys that run.</summary>
    /// <exception cref="CommandFailure">The database has no primary, or the cluster does not manage it.</exception>
    public (string Primary, IReadOnlyList<string> Standbys) Plan()
    {
        var facts = DatabaseFacts.Read(context, name);
        var view = facts.View();
        if (facts.IsUnmanaged)
        {
            throw CommandFailure.Of(
                "database-cannot-stop", $"the cluster cannot stop {name:resource}: end its maintenance, or manage it again");
        }

        var primary = view.Primary ?? throw new CommandFailure(new Report(ReportSeverity.Error, view.Verdict));
        var standbys = view.Copies.Where(copy => copy.Node != primary && Runs(copy));
        return (primary, [.. standbys.Select(copy => copy.Node)]);
    }

    /// <summary>Restarts all servers, or only that of one node.</summary>
    /// <exception cref="CommandFailure">A server refuses its files, or has not come back. The later ones are then left alone.</exception>
    public DatabaseView Run(string? only)
    {
        var (primary, standbys) = Plan();
        var facts = DatabaseFacts.Read(context, name);
        if (only is not null && !Runs(DatabaseRepair.CopyOf(facts.View(), only)))
        {
            throw CommandFailure.Of("database-nothing-to-restart", $"no server of {name:resource} runs on {only:node} now");
        }

        List<string> nodes = only is null ? [.. standbys, primary] : [only];
        if (nodes.Contains(primary) && standbys.Count == 0)
        {
            throw CommandFailure.Of(
                "database-restart-alone",
                $"no standby could take over from {primary:node}. To stop and start the database all the same, run "
                + $"'mainstay resource restart {facts.Database.Service:resource}'");
        }

        ProtectLastStandby(facts, primary, nodes);
        new DatabaseReload(context, name).On(nodes);
        var switchover = new DatabaseSwitchover(context, name) { IsForced = IsForced };
        if (nodes.Contains(primary)) switchover.RequirePromise([primary]);
        foreach (var node in nodes.Where(node => node != primary)) RestartStandby(facts.Database.Service, node);
        if (nodes.Contains(primary)) RestartPrimary(facts.Database, primary, switchover);
        if (only is null) RestartLateStandbys(facts.Database);
        return new DatabaseInquiry(context, name).OfAll().View();
    }

    // A copy would begin again.
    private static bool Runs(DatabaseCopyView copy) =>
        copy.Activity is CopyActivity.Serving or CopyActivity.Replicating or CopyActivity.CatchingUp or CopyActivity.Waiting;

    private void ProtectLastStandby(DatabaseFacts facts, string primary, List<string> nodes)
    {
        var standbys = facts.View().Copies.Where(copy => copy.Node != primary).ToList();
        if (IsForced || standbys.FindAll(DatabaseWait.IsReady) is not [var last]) return;
        if (!nodes.Contains(last.Node) && !nodes.Contains(primary)) return;

        // A strict primary would wait for good if its last standby did not come back.
        if (facts.Database.Policy.Mode == ReplicationMode.Strict)
        {
            throw new CommandFailure(Report.Error(
                "database-restart-blocks",
                $"only {last.Node:node} stores the commits of {name:resource}, so they would wait during the restart").AsForceable());
        }

        if (standbys.Find(copy => copy.Activity == CopyActivity.Failing) is not { } failing) return;
        throw new CommandFailure(Report.Error(
            "database-restart-risks-last",
            $"{DatabaseVerdict.Describe(name, failing):reason} The last standby {last.Node:node} could fail in the same way")
            .AsForceable());
    }

    private CommandFailure Changing() =>
        CommandFailure.Of("database-changing", $"the primary of {name:resource} is changing: try again afterwards");

    private void RestartStandby(string service, string node)
    {
        // The primary may have moved meanwhile, and its restart would be a failover.
        if (DatabaseFacts.Read(context, name).View().Primary is not { } primary || primary == node) throw Changing();
        context.Emit(Report.Info("database-restarting-standby", $"Restarting the standby on {node:node}"));
        Restart(service, node);
        wait.Until([node], (_, view) => DatabaseWait.IsReady(DatabaseRepair.CopyOf(view, node)));
        var survey = new DatabaseInquiry(context, name).Of([node], reloads: false).ReportOf(node)?.Survey;
        if (survey?.StartObstacle is not { } obstacle) return;
        var report = Report.Error("database-restart-unfit", $"on {node:node}, {obstacle:reason}");
        if (!IsForced) throw new CommandFailure(report.AsForceable());
        context.Emit(report.AsWarning());
    }

    /// <summary>A standby of PostgreSQL can take a lower limit only after its primary has.</summary>
    private void RestartLateStandbys(ConfiguredDatabase database)
    {
        if (database.Server.Engine != DatabaseEngine.PostgreSQL) return;
        var facts = new DatabaseInquiry(context, name).OfAll();
        if (facts.View().Primary is not { } primary || facts.ReportOf(primary)?.Survey?.NeedsRestart() != false) return;
        var late = facts.Nodes.Where(node => node.Report is { Phase: KeeperPhase.Following, Survey: { } survey } && survey.NeedsRestart());
        foreach (var node in late) RestartStandby(database.Service, node.Name);
    }

    private void RestartPrimary(ConfiguredDatabase database, string primary, DatabaseSwitchover switchover)
    {
        if (DatabaseFacts.Read(context, name).View().Primary != primary) throw Changing();
        context.Emit(Report.Info("database-moving-primary", $"Moving the primary away from {primary:node}"));
        switchover.Run(node: null, wait);

        // A demotion restarts PostgreSQL anyway.
        if (database.Server.Engine != DatabaseEngine.PostgreSQL) RestartStandby(database.Service, primary);
        else wait.Until([primary], (_, view) => DatabaseWait.IsReady(DatabaseRepair.CopyOf(view, primary)));
    }

    private void Restart(string service, string node)
    {
        var restart = new ResourceRestart(context, [service], node)
        {
            Wait = () => ClusterSettling.Wait(context, ClusterSettling.DefaultTimeout),
        };
        if (restart.Run() == RestartOutcome.Restarted) return;
        throw CommandFailure.Of(
            "database-not-restarted", $"a server of {name:resource} has not restarted: 'mainstay explain {name:_}' says why");
    }
}
