using Mainstay.Api;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Sessions;

/// <summary>The reports of the tools in the API's form.</summary>
public static class ToolReports
{
    /// <summary>The parameter that has the exit code of a step's command.</summary>
    public const string ExitCode = "exitCode";

    // These say how a command works on a draft, or that it waits. A caller of the API has asked for neither.
    private static readonly string[] s_unwanted = ["waiting-for-cluster", "deleted-without-stop"];

    /// <summary>Converts the failure of an operation or a command into the API's exception.</summary>
    public static ApiException Of(Exception error) => error switch
    {
        ApiException own => own,
        CommandFailure failure => new([.. failure.Reports.Select(report => Of(report, failure.ExitCode))]),
        HostException failure => new("host-failed", failure.Detail),
        _ => new("host-failed", Message.Verbatim(error.Message)),
    };

    /// <summary>A report of a command that has ended with an exit code.</summary>
    public static ApiReport Of(Report report, int exitCode)
    {
        var severity = report.Severity switch
        {
            ReportSeverity.Error => "error",
            ReportSeverity.Warning => "warning",
            _ => "info",
        };
        var code = report.Severity == ReportSeverity.Error
            ? CodeOfExit(exitCode, report) ?? CodeOf(report.Category) ?? "command-failed"
            : CodeOf(report.Category) ?? "remark";
        return ApiReport.Of(severity, code, report.Message) with { Message = report.Text, CanForce = report.CanForce };
    }

    /// <summary>The reports of a command. One that has failed has at least one error.</summary>
    public static List<ApiReport> Read(ToolResult result)
    {
        var reports = result.Reports.ToList();
        reports.RemoveAll(report => s_unwanted.Contains(report.Code, StringComparer.Ordinal));

        // Corosync's tools and other programs write plain text to standard error. It is passed on as it is.
        var text = result.Error.Trim();
        if (result.ExitCode != 0 && !reports.Exists(report => report.Severity == ReportSeverity.Error))
        {
            var error = text.Length > 0
                ? new Report(ReportSeverity.Error, Message.Verbatim(text))
                : Silent(result.ExitCode);
            reports.Add(error);
        }
        else if (text.Length > 0)
        {
            reports.Add(new Report(ReportSeverity.Info, Message.Verbatim(text)));
        }

        return reports.ConvertAll(report => Of(report, result.ExitCode));
    }

    /// <summary>Whether a query with this result has answered "no", as opposed to not having run.</summary>
    public static bool IsNegativeAnswer(ToolResult result) => result.ExitCode switch
    {
        NativeExit.Ok or NativeExit.Usage or NativeExit.Disconnected or (int)Cib.CibCode.Permission => false,
        NativeExit.NoSuchObject or NativeExit.Configuration => true,
        _ => result.Reports.All(
            report => report.Severity != ReportSeverity.Error || report.Category == ReportCategory.NotFound),
    };

    /// <summary>The error of a command that has failed without a word.</summary>
    public static Report Silent(int exitCode) =>
        Report.Error("command-failed-silently", $"exit code {exitCode:status}");

    private static string? CodeOfExit(int exitCode, Report report) => exitCode switch
    {
        _ when report.Code == "api-scope-missing" => ApiCodes.ScopeMissing,
        NativeExit.Disconnected => ApiCodes.ClusterDown,
        CibSource.OvertakenExitCode => CibSource.IsEndOfRetries(report) ? ApiCodes.TooMany : ApiCodes.VersionConflict,
        (int)Cib.CibCode.Permission => ApiCodes.AclDenied,
        NativeExit.NoSuchObject => ApiCodes.NotFound,
        NativeExit.Configuration => "configuration-invalid",
        _ => null,
    };

    private static string? CodeOf(ReportCategory category) => category switch
    {
        ReportCategory.NotFound => ApiCodes.NotFound,
        ReportCategory.AlreadyExists => ApiCodes.AlreadyExists,
        ReportCategory.OptionMissing => "option-missing",
        ReportCategory.OptionUnknown => "option-unknown",
        ReportCategory.ValueInvalid => "value-invalid",
        ReportCategory.RuleInvalid => "rule-invalid",
        ReportCategory.AgentMissing => "agent-missing",
        ReportCategory.Usage => "usage",
        _ => null,
    };
}
