using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary>Answers of the API for a terminal.</summary>
internal static class ReportText
{
    /// <summary>Runs a command, and prints its failure.</summary>
    public static int Guard(ToolContext context, Func<int> command)
    {
        try
        {
            return command();
        }
        catch (Exception error) when (error is ApiException or CommandFailure or HostException)
        {
            return Fail(context, ToolReports.Of(error).Problem.Reports);
        }
    }

    /// <summary>Prints reports to standard error.</summary>
    public static void Print(ToolContext context, IEnumerable<ApiReport> reports)
    {
        foreach (var report in reports)
        {
            var prefix = report.Severity switch
            {
                "error" => "Error: ",
                "warning" => "Warning: ",
                _ => "",
            };
            context.Error.WriteLine(prefix + report.Message);
        }
    }

    /// <summary>Prints the end of a task.</summary>
    /// <returns>The exit code.</returns>
    public static int Print(ToolContext context, TaskView task)
    {
        context.Out.Write(task.Output);
        var code = Fail(context, task.Reports);
        if (task.State == TaskStates.TakenBack) context.Error.WriteLine("The change is rolled back.");
        return task.State == TaskStates.Succeeded ? 0 : code;
    }

    /// <summary>The difference and the actions of a preview.</summary>
    public static string Of(ChangePreview preview) => preview.Difference + string.Concat(preview.Moves.Select(Lines));

    private static string Lines(PlannedMove move)
    {
        var line = $"{move.Action,-8} {move.Subject} {string.Join(" -> ", move.Places())}".TrimEnd();
        if (move.IsBlocked) line += " (blocked)";
        return line + "\n" + string.Concat(move.Why.Select(why => $"           {why}\n"));
    }

    // A script gets the exit code that the command itself would have returned.
    private static int Fail(ToolContext context, IReadOnlyList<ApiReport> reports)
    {
        var error = reports.LastOrDefault(report => report.Severity == "error");
        var exitCode = error?.Parameters.GetValueOrDefault(ToolReports.ExitCode);
        var code = int.TryParse(exitCode, out var own) && own != 0 ? own : 1;
        Print(context, reports.Where(report => report.Message != ToolReports.Silent(code).Text));
        return code;
    }
}
