using Mainstay.Api;
using Mainstay.Cli.Text.Status;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The verdict and the findings of the health check.</summary>
internal static class HealthMetrics
{
    /// <summary>Adds all of them.</summary>
    public static void Collect(MetricSet set, HealthReport report)
    {
        set.Family(MetricCatalog.HealthStatus)
            .Add(HealthText.ExitCode(report.Verdict));

        var findings = set.Family(MetricCatalog.HealthFinding);
        foreach (var finding in report.Findings)
        {
            var severity = HealthText.Name(finding.Severity);
            findings.Add(1, finding.Code, finding.Node, finding.Resource, severity, finding.Subject);
        }

        DatabaseMetrics.Collect(set, report.Databases ?? []);
        VolumeMetrics.Collect(set, report.Volumes ?? []);
        var inspected = set.Family(MetricCatalog.HealthInspectedTimestampSeconds);
        if (report.InspectedAt is { } time) inspected.Add(time / 1000.0);

        var proofs = set.Family(MetricCatalog.FencingProvenTimestampSeconds);
        foreach (var node in report.Fencing)
        {
            if (node.ProvenAt is { } proven) proofs.Add(proven / 1000.0, node.Node);
        }
    }
}
