namespace Mainstay.Reports;

/// <summary>How grave a report is.</summary>
public enum ReportSeverity
{
    /// <summary>Progress or advice.</summary>
    Info,

    /// <summary>The command goes on, but the user should know.</summary>
    Warning,

    /// <summary>The command fails.</summary>
    Error,
}
