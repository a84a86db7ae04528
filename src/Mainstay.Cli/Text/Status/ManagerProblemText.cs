using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Status;

/// <summary>What keeps the cluster from its work, for people.</summary>
internal static class ManagerProblemText
{
    /// <summary>All problems, the gravest first.</summary>
    public static IEnumerable<string> All(ClusterSnapshot snapshot)
    {
        if (snapshot.PlanningProblem is { } planning) yield return ProblemMessages.Describe(planning).Text;
        foreach (var fencing in snapshot.FencingProblems) yield return ProblemMessages.Describe(fencing).Text;
        if (snapshot.WithoutDeviceVote.Count > 0)
        {
            yield return ProblemMessages.DescribeMissingVote(snapshot.WithoutDeviceVote).Text;
        }

        foreach (var watchdog in snapshot.Watchdogs.Where(watchdog => !watchdog.CanBeFenced))
        {
            yield return ProblemMessages.Describe(watchdog).Text;
        }

        foreach (var node in snapshot.State.Nodes.Where(node => node.Attributes.ContainsKey(ClusterNode.MissingSbdAttribute)))
        {
            yield return $"{node.Name} starts nothing, because its sbd is enabled but not running: see 'journalctl -u sbd' there";
        }
    }
}
