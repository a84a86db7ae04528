using Mainstay.Cli.Text.Metrics;

namespace Mainstay.Cli.Tests.Baselines;

/// <summary>The metrics with their types and labels.</summary>
internal static class MetricPromises
{
    public static IEnumerable<Promise> All() =>
        from property in typeof(MetricCatalog).GetProperties()
        let metric = (Metric)property.GetValue(null)!
        from label in metric.Labels.Prepend("")
        select new Promise($"{metric.SampleName} ({metric.Type})", label);
}
