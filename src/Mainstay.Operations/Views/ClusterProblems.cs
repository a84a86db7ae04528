using Mainstay.Api;
using Mainstay.Operations.Health.Rules;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Views;

/// <summary>Health findings in the form of the API's reports.</summary>
internal static class ClusterProblems
{
    /// <summary>The findings that are known faults, the gravest first.</summary>
    public static List<ApiReport> Of(HealthReport health) =>
    [
        .. health.Findings.Where(finding => finding.Severity is HealthSeverity.Critical or HealthSeverity.Warning)
            .Select(Of),
    ];

    /// <summary>The report of a failed operation.</summary>
    public static ApiReport Of(FailedOperation failure) => Of(ServiceRules.OfFailure(failure));

    private static ApiReport Of(HealthFinding finding)
    {
        var severity = finding.Severity == HealthSeverity.Critical ? "error" : "warning";
        var report = ApiReport.Of(severity, finding.Code, finding.Summary);
        if (finding.Node is { } node) report = report.WithParameter("node", node);
        if (finding.Resource is { } resource) report = report.WithParameter("resource", resource);
        return report;
    }
}
