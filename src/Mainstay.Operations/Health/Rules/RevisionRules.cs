using Mainstay.Api;
using Mainstay.Client;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds the revisions of the configuration that members have lost.</summary>
internal static class RevisionRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster)
    {
        var forks = cluster.Status?.Forks ?? [];
        var open = forks.Where(fork => !fork.IsSettled).DistinctBy(fork => fork.Name, StringComparer.Ordinal);
        var damaged = cluster.Status?.DamagedNodes ?? [];
        return open.Select(OfFork).Concat(damaged.Select(OfDamage));
    }

    private static HealthFinding OfFork(ConfigurationFork fork)
    {
        var summary = Message.Of(
            "health-changes-dropped",
            $"The history has a fork: the cluster has dropped the acknowledged changes that {fork.Node:node} had after "
            + $"revision {fork.Common:common}, up to {fork.Last:last}.");
        var advice = Message.Of(
            "health-changes-dropped-advice",
            $"Run the command on {fork.Node:node} to bring them back, or add --dismiss to do without them.");
        return new HealthFinding("changes-dropped", HealthSeverity.Warning, HealthArea.Configuration, summary)
        {
            Node = fork.Node,
            Subject = fork.Name,
            Since = fork.Time * 1000,
            Evidence = [advice],
            Command = HealthRules.Command("mainstay undo", fork.Name),
        };
    }

    private static HealthFinding OfDamage(string node)
    {
        var summary = Message.Of(
            "health-revisions-damaged",
            $"{node:node} has found damaged revisions of the configuration. Check its disk and the latest changes, "
            + $"and then delete the damaged files.");
        return new HealthFinding("revisions-damaged", HealthSeverity.Warning, HealthArea.Disk, summary)
        {
            Node = node,
            Command = "ls -l /var/lib/mainstay/cib/*.damaged",
        };
    }
}
