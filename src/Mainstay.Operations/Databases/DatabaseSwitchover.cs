using Mainstay.Api;
using Mainstay.Operations.Keepers;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Databases;

/// <summary>Moves the primary on request. The record names the successor, so an interrupted command leaves no constraint behind.</summary>
public sealed class DatabaseSwitchover(OperationContext context, string name)
{
    private static readonly TimeSpan s_lagPatience = TimeSpan.FromSeconds(10);

    /// <summary>Whether the primary moves although that can lose commits.</summary>
    public bool IsForced { get; init; }

    /// <summary>Returns the present state and the next primary. It changes nothing.</summary>
    /// <exception cref="CommandFailure">The target is not fit.</exception>
    public (DatabaseView View, string Target) Plan(string? node)
    {
        // A switchover loses no node, so it needs neither fencing nor a spare vote.
        var facts = DatabaseFacts.Read(context, name) with { ClusterObstacle = null };
        var view = facts.View();
        return (view, node is not null && node == view.Primary ? node : Choose(facts, view, node));
    }

    /// <summary>Names the replication slots that a move would leave behind. A standby drops them.</summary>
    public void WarnOfSlots()
    {
        foreach (var sentence in new DatabasePromise(DatabaseFacts.Read(context, name)).AboutSlots)
        {
            context.Emit(new Report(ReportSeverity.Warning, sentence));
        }
    }

    /// <summary>Switches over to a node, or to the best standby.</summary>
    /// <exception cref="CommandFailure">The target is not fit, or the cluster has not promoted it.</exception>
    public DatabaseView Run(string? node, DatabaseWait wait)
    {
        // Other commands end as soon as a standby is within max_lag, so it may need another moment.
        context.Waiter.Until(s_lagPatience, () => !IsAlmostFit(node));
        var (view, target) = Plan(node);
        if (target == view.Primary) return view;
        RequirePromise([view.Primary!, target]);
        var store = new DatabaseRecordStore(context, name);
        store.Change(record => record is { Candidate: null, Successor: null } && record.Primary == view.Primary
            ? record with { Successor = target }
            : throw CommandFailure.Of("database-changing", $"the primary of {name:resource} is changing: try again afterwards"));
        var after = wait.Until(
            [target], (now, state) => now.Record is { Successor: null, Candidate: null } record && state.Primary == record.Primary);
        if (after.Primary != target)
        {
            throw CommandFailure.Of(
                "database-not-switched", $"{target:node} was not promoted; see 'mainstay incidents'. {after.Verdict:reason}");
        }

        // The verdict should not name the moment in which the standbys reconnect.
        ClusterSettling.TryWait(context, TimeSpan.FromSeconds(30));
        var ready = view.Copies.Count(DatabaseWait.IsReady);
        context.Waiter.Until(TimeSpan.FromSeconds(10), () => IsAsBefore(after = DatabaseFacts.Read(context, name).View()));
        return after;

        bool IsAsBefore(DatabaseView now) =>
            now.Copies.Count(DatabaseWait.IsReady) >= ready && (now.LosesNoCommit is not null || view.LosesNoCommit is null);
    }

    /// <summary>Has the servers of a move checked again, because their last survey may be older than a change.</summary>
    /// <exception cref="CommandFailure">A move of the primary can lose commits, and is not forced.</exception>
    internal void RequirePromise(List<string> nodes)
    {
        var promise = new DatabasePromise(new DatabaseInquiry(context, name).Of(nodes, reloads: false)) { Pillars = nodes };
        if (promise.AgainstSwitchover is not [_, ..] reasons) return;
        var report = Report.Error(
            "database-switch-unsafe", $"{Message.Join(ListStyle.Sentences, reasons):reason} So a move of the primary can lose commits");
        if (!IsForced) throw new CommandFailure(report.AsForceable());
        context.Emit(report.AsWarning());
    }

    private bool IsAlmostFit(string? node)
    {
        var view = DatabaseFacts.Read(context, name).View();
        var targets = view.Copies.Where(copy => copy.IsCandidate && copy.Node != view.Primary && (node is null || copy.Node == node));
        return targets.Min(copy => copy.LagSeconds) > 0;
    }

    private string Choose(DatabaseFacts facts, DatabaseView view, string? node)
    {
        var copies = node is null ? [.. view.Copies.Where(copy => copy.Node != view.Primary)] : new[] { DatabaseRepair.CopyOf(view, node) };
        if (!view.CanFailOver) throw new CommandFailure(new Report(ReportSeverity.Error, view.Verdict));
        var fit = copies.Where(copy => copy is { IsCandidate: true, LagSeconds: 0 }).Select(copy => copy.Node)
            .OrderByDescending(candidate => facts.ReportOf(candidate)?.Score)
            .ToList();
        if (fit.Count == 0)
        {
            var late = copies.Select(copy => copy.LagSeconds > 0 ? copy with { Activity = CopyActivity.CatchingUp } : copy);
            var reasons = Message.Join(ListStyle.Sentences, late.Select(copy => DatabaseVerdict.Describe(name, copy)));
            throw CommandFailure.Of("database-target-unfit", $"a switchover needs a standby without a lag. {reasons:reason}");
        }

        var forecast = new SwitchoverForecast(context, name, facts.Database.Service);
        return fit.Find(target => forecast.Play(view.Primary!, target) is not null) ?? throw CommandFailure.Of(
            "database-target-constrained",
            $"constraints or failures keep the primary from {Message.Join(ListStyle.And, fit):nodes}: "
            + $"see 'mainstay explain {facts.Database.Service:resource}'");
    }
}
