using Mainstay.Cli.Cluster;
using Mainstay.Client;

namespace Mainstay.Cli.Text.Status;

/// <summary>What keeps the cluster from its work, for people.</summary>
internal static class ManagerProblemText
{
    /// <summary>All problems, the gravest first.</summary>
    public static IEnumerable<string> All(ClusterSnapshot snapshot)
    {
        if (snapshot.PlanningProblem is { } planning) yield return Problem(planning);
        foreach (var fencing in snapshot.FencingProblems) yield return Problem(fencing);
        if (snapshot.WithoutDeviceVote.Count > 0) yield return MissingVote(snapshot.WithoutDeviceVote);

        foreach (var watchdog in snapshot.Watchdogs.Where(watchdog => !watchdog.CanBeFenced))
        {
            yield return WatchdogText.Problem(watchdog);
        }
    }

    /// <summary>Which members lack the vote of the quorum device.</summary>
    public static string MissingVote(IReadOnlyList<string> nodes) =>
        $"The vote of the quorum device is missing on {string.Join(", ", nodes)}, so the loss of a node can stop all "
        + "services: 'mainstay quorum device status' says why";

    /// <summary>Why a node cannot be fenced, and when the cluster tries again.</summary>
    public static string Problem(FencingProblem problem)
    {
        var what = problem.Action == "on" ? $"{problem.Node} cannot be unfenced" : $"{problem.Node} cannot be fenced ({problem.Action})";
        var times = problem.Failures == 1 ? "1 attempt has failed" : $"{problem.Failures} attempts have failed";
        var next = problem.NextTry is { } at ? $"the next is at {LocalTime.Text(at)}" : "the next is under way";
        return $"{what}: {problem.Reason}; {times}, {next}";
    }

    /// <summary>Why the cluster has no plan.</summary>
    public static string Problem(PlanningProblem problem)
    {
        var times = problem.Failures == 1 ? "once" : $"{problem.Failures} times";
        return $"Nothing is started, moved or recovered: the scheduler has failed {times} since {LocalTime.Text(problem.Since)}, "
            + $"last on {problem.Node}: {problem.Reason}";
    }
}
