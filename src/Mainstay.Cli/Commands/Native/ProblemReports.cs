using Mainstay.Cib;

namespace Mainstay.Cli.Commands.Native;

/// <summary>Reports for the problems of a configuration that have no codes yet.</summary>
internal static class ProblemReports
{
    extension(UnsupportedResource resource)
    {
        /// <summary>Why the resource is not supported.</summary>
        public Message Detail => Message.Verbatim(resource.Message);
    }

    /// <summary>The problem as a report.</summary>
    public static Report ToReport(this CibProblem problem) => new(
        problem.Severity == CibSeverity.Error ? ReportSeverity.Error : ReportSeverity.Warning,
        Message.Verbatim(problem.ToString()));
}
