using System.Text.RegularExpressions;
using Mainstay.Api;

namespace Mainstay.Cli.Api;

/// <summary>The messages of the tools as reports with codes and parameters.</summary>
internal static partial class ToolReports
{
    /// <summary>The parameter that has the exit code of a step's command.</summary>
    public const string ExitCode = "exitCode";

    private static readonly (string Prefix, string Severity)[] s_severities =
    [
        ("Error: ", "error"), ("ERROR: ", "error"), ("Warning: ", "warning"), ("WARNING: ", "warning"),
        ("Deprecation Warning: ", "warning"), ("INFO: ", "info"),
    ];

    // Their named groups are the parameters.
    private static readonly (string Code, Regex Pattern)[] s_kinds =
    [
        (ApiCodes.NotFound, NotFound()), (ApiCodes.AlreadyExists, Exists()), ("option-missing", OptionMissing()),
        ("option-unknown", OptionUnknown()), ("value-invalid", ValueInvalid()), ("rule-invalid", RuleInvalid()),
        ("agent-missing", AgentMissing()),
    ];

    /// <summary>A failure of the tools' code as one of the API.</summary>
    public static ApiException Of(Exception error) => error switch
    {
        ApiException own => own,
        CommandFailure failure => new([.. failure.Reports.Select(report => Of(report, failure.ExitCode))]),
        _ => new("host-failed", error.Message),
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
        if (report.Code == Message.VerbatimCode) return Report(severity, report.Text, exitCode);
        var code = report.Severity == ReportSeverity.Error
            ? CodeOfExit(exitCode) ?? CodeOf(report.Category) ?? "command-failed"
            : CodeOf(report.Category) ?? "remark";
        return ApiReport.Of(severity, code, report.Message) with { Message = report.Text, CanForce = report.CanForce };
    }

    /// <summary>What a command has written to its standard error. One that has failed has at least one error.</summary>
    public static List<ApiReport> Read(ToolResult result)
    {
        var exitCode = result.ExitCode;
        var parts = result.Error.Split("Usage:", 2);
        var reports = result.Reports.Select(report => Of(report, exitCode)).ToList();
        foreach (var line in parts[0].Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => !Noise().IsMatch(line)))
        {
            var (prefix, severity) = Array.Find(s_severities, one => line.StartsWith(one.Prefix, StringComparison.Ordinal));
            if (prefix is null && reports is [.., var last] && (last.Severity == "error" || char.IsWhiteSpace(line[0])))
            {
                reports[^1] = last with { Message = $"{last.Message}\n{line.Trim()}" };
            }
            else
            {
                reports.Add(Report(severity ?? "info", line[(prefix ?? "").Length..], exitCode));
            }
        }

        if (parts is [_, var usage]) reports.Add(ApiReport.Error("usage", "usage: " + usage.Trim()));
        if (exitCode != 0 && !reports.Exists(report => report.Severity == "error"))
        {
            // The native tools do not mark their errors.
            var told = reports.FindAll(report => report.Severity == "info");
            reports.RemoveAll(told.Contains);
            reports.Add(
                Report("error", string.Join('\n', told.Select(one => one.Message).DefaultIfEmpty(Silent(exitCode))), exitCode));
        }

        return reports;
    }

    /// <summary>The message for a command that has failed without one.</summary>
    public static string Silent(int exitCode) => $"exit code {exitCode}";

    private static string? CodeOfExit(int exitCode) => exitCode switch
    {
        NativeExit.Disconnected => ApiCodes.ClusterDown,
        103 => ApiCodes.VersionConflict,
        4 => ApiCodes.AclDenied,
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

    private static ApiReport Report(string severity, string message, int exitCode)
    {
        var (code, match) = s_kinds.Select(kind => (kind.Code, Match: kind.Pattern.Match(message)))
            .FirstOrDefault(one => one.Match.Success);
        var parameters = (match?.Groups.Values ?? []).Where(group => group.Success && !char.IsDigit(group.Name[0]))
            .ToDictionary(group => group.Name, group => group.Value, StringComparer.Ordinal);
        code = (severity, exitCode) switch
        {
            ("error", NativeExit.Disconnected) => ApiCodes.ClusterDown,
            ("error", 103) => ApiCodes.VersionConflict,
            ("error", 4) => ApiCodes.AclDenied,
            ("error", NativeExit.NoSuchObject) => ApiCodes.NotFound,
            ("error", NativeExit.Configuration) => "configuration-invalid",
            ("error", _) => code ?? "command-failed",
            _ => code ?? "remark",
        };
        return new ApiReport(severity, code, message, parameters)
        {
            CanForce = severity == "error" && message.Contains("--force", StringComparison.Ordinal),
        };
    }

    [GeneratedRegex("^(Error: Errors have occurred|Warning: Resources are not going to be stopped|Waiting for the cluster)")]
    private static partial Regex Noise();

    [GeneratedRegex("'(?<id>[^']*)'(: it)? does not (appear to |seem to )?(exist|be in)"
        + "|(there is no|[Uu]nable to find) [a-z ]+'(?<id>[^']*)'", RegexOptions.ExplicitCapture)]
    private static partial Regex NotFound();

    [GeneratedRegex("'(?<id>[^']*)' (already exists|is already in use)", RegexOptions.ExplicitCapture)]
    private static partial Regex Exists();

    [GeneratedRegex("required [a-z ]*options? '(?<option>[^']*)'")]
    private static partial Regex OptionMissing();

    [GeneratedRegex("invalid [a-z ]*options?:? '(?<option>[^']*)'")]
    private static partial Regex OptionUnknown();

    [GeneratedRegex("'(?<value>[^']*)' is not a valid (?<option>[\\w-]+) value|invalid (?<option>score) '(?<value>[^']*)'")]
    private static partial Regex ValueInvalid();

    [GeneratedRegex("is not a valid rule expression")]
    private static partial Regex RuleInvalid();

    [GeneratedRegex("[Aa]gent '(?<agent>[^']*)' is not installed")]
    private static partial Regex AgentMissing();
}
