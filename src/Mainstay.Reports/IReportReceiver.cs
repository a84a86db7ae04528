namespace Mainstay.Reports;

/// <summary>The caller of an operation, as far as reports go.</summary>
public interface IReportReceiver
{
    /// <summary>Whether the caller wants to go on in spite of errors that can be overridden.</summary>
    bool IsForced { get; }

    /// <summary>Takes a warning or information.</summary>
    void Emit(Report report);
}
