using Mainstay.Api;
using Mainstay.Operations.Keepers;

namespace Mainstay.Operations.Databases;

/// <summary>Follows the work of the keepers. That work goes on if the command ends.</summary>
/// <param name="context">The caller.</param>
/// <param name="name">The database.</param>
/// <param name="show">Gets each state.</param>
public sealed class DatabaseWait(OperationContext context, string name, Action<DatabaseView> show)
{
    /// <summary>The code of the last report if the keepers do not get on.</summary>
    internal const string StuckCode = "database-stuck";

    private static readonly TimeSpan s_faultLimit = TimeSpan.FromSeconds(7);

    /// <summary>Whether a copy is the primary, or a standby that could take over.</summary>
    public static bool IsReady(DatabaseCopyView copy) =>
        copy is { Activity: CopyActivity.Serving } or { Activity: CopyActivity.Replicating, IsCandidate: true };

    /// <summary>Whether a copy is doing work of unknown length, which the keeper itself watches.</summary>
    public static bool IsBusy(DatabaseCopyView copy) =>
        copy.Activity is CopyActivity.Copying or CopyActivity.Rewinding or CopyActivity.CatchingUp;

    /// <summary>Whether a copy is not ready, and needs only time.</summary>
    public static bool IsOnItsWay(DatabaseCopyView copy) =>
        !IsReady(copy) && copy is { Problem: null, Activity: not (CopyActivity.Offline or CopyActivity.Stopped) };

    /// <summary>Waits for a condition, and returns the state that meets it.</summary>
    /// <exception cref="CommandFailure">One of the nodes has a lasting fault, or nothing has happened for a long time.</exception>
    internal DatabaseView Until(IReadOnlyList<string> nodes, Func<DatabaseFacts, DatabaseView, bool> isDone)
    {
        var patience = new KeeperPatience(context, s_faultLimit);
        while (true)
        {
            var facts = DatabaseFacts.Read(context, name);
            var view = facts.View();
            show(view);
            if (isDone(facts, view)) return view;
            var open = view.Copies.Where(copy => nodes.Contains(copy.Node, StringComparer.Ordinal) && !IsReady(copy)).ToList();
            if (!patience.Pause(view.Copies.Any(IsBusy), open.Exists(copy => IsFaulty(view, copy)))) throw Stuck(view, open);
        }
    }

    private static bool IsFaulty(DatabaseView view, DatabaseCopyView copy) =>
        copy.Activity is CopyActivity.Held or CopyActivity.Failing || (copy.Problem is not null && view.Primary is not null);

    private CommandFailure Stuck(DatabaseView view, List<DatabaseCopyView> open) => new(
    [
        .. open.Select(copy => new Report(ReportSeverity.Error, DatabaseVerdict.Describe(name, copy))),
        Report.Error(
            "database-stuck",
            $"{view.Verdict:reason} The cluster goes on trying: remove the cause, and see 'mainstay database status {name:resource}'"),
    ]);
}
