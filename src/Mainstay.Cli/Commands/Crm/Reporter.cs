namespace Mainstay.Cli.Commands.Crm;

/// <summary>
/// Reports in the wording of crm. Errors go to standard error, warnings and information to standard output
/// (spec/crmsh.md section 2). What crmsh does not say goes to standard error too, so that scripts read what they know.
/// </summary>
internal sealed class Reporter(ToolContext context, Screen screen)
{
    private const int RememberedCountMax = 10_000;

    private readonly HashSet<string> _remarks = new(StringComparer.Ordinal);

    /// <summary>The line of a script that is being run.</summary>
    public int? Line { get; set; }

    /// <summary>Whether a command has failed.</summary>
    public bool HasFailed { get; set; }

    /// <summary>Passes a report on as crmsh prints one of its severity.</summary>
    public void Emit(Report report)
    {
        switch (report.Severity)
        {
            case ReportSeverity.Error: Error(report); break;
            case ReportSeverity.Warning: Warning(report); break;
            default: Info(report); break;
        }
    }

    /// <summary>Information.</summary>
    public void Info(Report report) =>
        context.Emit(report, $"{screen.Paint("INFO", Screen.Green)}: {report.Text}", context.Out);

    /// <summary>A warning that crmsh gives too.</summary>
    /// <param name="report">The warning.</param>
    /// <param name="hint">What may have been meant. crmsh has no such line, so it goes to standard error.</param>
    public void Warning(Report report, Message? hint = null)
    {
        context.Emit(report.AsWarning(), WarningLine(report), context.Out);
        if (hint is not null) context.Emit(new Report(ReportSeverity.Info, hint), "   " + hint.Text, context.Error);
    }

    /// <summary>A warning of our own. Several checks may find the same thing; it is reported once.</summary>
    public void Remark(Report report)
    {
        // A wrong script can have a remark for each of its lines.
        if (_remarks.Count == RememberedCountMax) _remarks.Clear();
        if (_remarks.Add(report.Message.Text)) context.Emit(report.AsWarning(), WarningLine(report), context.Error);
    }

    /// <summary>Errors. The caller decides whether the command fails.</summary>
    public void Error(params IEnumerable<Report> reports)
    {
        foreach (var report in reports)
        {
            var error = report with { Severity = ReportSeverity.Error };
            if (Line is not null) error = new TextPlace(Source: null, Line).Locate(error);
            context.Emit(error, $"{screen.Paint("ERROR", Screen.Red)}: {error.Text}", context.Error);
        }
    }

    /// <summary>The errors of a command that has failed.</summary>
    public void Fail(params IEnumerable<Report> reports)
    {
        HasFailed = true;
        Error(reports);
    }

    private string WarningLine(Report report) => $"{screen.Paint("WARNING", Screen.Yellow)}: {report.Message.Text}";
}
