using System.Diagnostics.CodeAnalysis;

namespace Mainstay.Reports;

/// <summary>A command cannot be carried out, for reasons that its caller can act on.</summary>
/// <param name="reports">The reasons in the order they were found. Each says what is wrong, where, and what to do.</param>
/// <param name="exitCode">The exit code of the process.</param>
[SuppressMessage("Naming", "CA1710", Justification = "It is an expected outcome of a command, not a fault of the program.")]
public sealed class CommandFailure(IReadOnlyList<Report> reports, int exitCode = 1) : Exception(string.Join("; ", reports))
{
    /// <summary>A failure with one reason.</summary>
    public CommandFailure(Report report, int exitCode = 1)
        : this([report], exitCode)
    {
    }

    /// <summary>The reasons.</summary>
    public IReadOnlyList<Report> Reports { get; } = reports;

    /// <summary>All reasons as one message, for a report that quotes this failure.</summary>
    public Message Reason => Mainstay.Reports.Message.Join(ListStyle.Clauses, Reports.Select(report => report.Message));

    /// <summary>The exit code of the process.</summary>
    public int ExitCode { get; } = exitCode;

    /// <summary>A failure with one error, as in <see cref="Report.Error(string, MessageBuilder, ReportCategory)"/>.</summary>
    public static CommandFailure Of(
        string code, MessageBuilder text, ReportCategory category = ReportCategory.General, int exitCode = 1) =>
        new(new Report(ReportSeverity.Error, text.ToMessage(code), category), exitCode);

    /// <summary>A failure with one error that has no arguments.</summary>
    public static CommandFailure Of(
        string code, [ConstantExpected] string text, ReportCategory category = ReportCategory.General, int exitCode = 1) =>
        new(new Report(ReportSeverity.Error, new Message(code, text, []), category), exitCode);
}
