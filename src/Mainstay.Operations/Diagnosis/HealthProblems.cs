using Mainstay.Api;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Diagnosis;

/// <summary>The health findings that concern hosts, in the form of <c>doctor</c>.</summary>
internal static class HealthProblems
{
    /// <summary>Converts the findings that say more than the problems which are known already.</summary>
    public static List<HostProblem> Of(IEnumerable<HealthFinding> findings, IReadOnlyList<HostProblem> known)
    {
        var problems = new List<HostProblem>();
        foreach (var finding in findings.Where(finding => finding.Severity != HealthSeverity.Notice))
        {
            if (LayerOf(finding.Area) is not { } layer) continue;
            if (known.Any(problem => Covers(problem, finding, layer))) continue;
            var details = Message.Join(ListStyle.Clauses, finding.Evidence);
            var text = finding.Evidence.Count == 0
                ? finding.Summary
                : Message.Of("health-finding-with-evidence", $"{finding.Summary:summary} ({details:evidence})");
            problems.Add(new HostProblem(finding.Node ?? "all", layer, text, IsOverridable: true));
        }

        return problems;
    }

    // A host that cannot be inspected usually has a problem that says why.
    private static bool Covers(HostProblem problem, HealthFinding finding, string layer) =>
        (finding.Node is null || finding.Node == problem.Host)
        && (problem.Layer == layer || finding.Area == HealthArea.Inspection);

    private static string? LayerOf(HealthArea area) => area switch
    {
        HealthArea.Cluster or HealthArea.Node or HealthArea.Service or HealthArea.Resilience => null,
        HealthArea.QuorumDevice => "quorum device",
        _ => area.ToString().ToLowerInvariant(),
    };
}
