namespace Mainstay.Cli.Text;

/// <summary>Prints a failed operation in the wording of pcs, which crm shares for work on hosts.</summary>
internal static class FailureText
{
    /// <summary>Prints each reason, and a closing line after several.</summary>
    public static void Emit(ToolContext context, CommandFailure failure)
    {
        foreach (var report in failure.Reports) context.Emit(report);

        // Scripts may look for the closing line. It tells a person nothing.
        var isForPerson = context.InvokedName == "mainstay" && context.Terminal.IsInteractive;
        if (failure.Reports.Count > 1 && context.ReportSink is null && !isForPerson)
        {
            context.Error.WriteLine($"Error: Errors have occurred, therefore {context.InvokedName} is unable to continue");
        }
    }
}
