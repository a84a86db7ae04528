using Mainstay.Api;
using Mainstay.Cli.Text.Status;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The state of the replicated databases.</summary>
internal static class DatabaseMetrics
{
    public static void Collect(MetricSet set, IReadOnlyList<DatabaseView> databases)
    {
        var writable = set.Family(MetricCatalog.DatabaseWritable);
        var failover = set.Family(MetricCatalog.DatabaseFailoverPossible);
        var primaries = set.Family(MetricCatalog.DatabasePrimary);
        var copies = set.Family(MetricCatalog.DatabaseCopy);
        var lags = set.Family(MetricCatalog.DatabaseLagSeconds);
        var promises = set.Family(MetricCatalog.DatabaseLosesNoCommit);
        var backlogs = set.Family(MetricCatalog.DatabaseLagBytes);
        foreach (var database in databases.Where(view => view.Condition is not (DatabaseCondition.Disabled or DatabaseCondition.Unknown)))
        {
            writable.Add(database.Condition is DatabaseCondition.Protected or DatabaseCondition.Degraded, database.Name);
            failover.Add(database.CanFailOver, database.Name);
            promises.Add(database.LosesNoCommit == true, database.Name);
            if (database.Primary is { } primary) primaries.Add(1, database.Name, primary);
            foreach (var copy in database.Copies)
            {
                copies.Add(1, DatabaseText.Word(copy.Activity), database.Name, copy.Node);
                if (copy.LagSeconds is { } lag) lags.Add(lag, database.Name, copy.Node);
                if (copy.LagBytes is { } bytes) backlogs.Add(bytes, database.Name, copy.Node);
            }
        }
    }
}
