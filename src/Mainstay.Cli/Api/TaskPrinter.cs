using Mainstay.Api;

namespace Mainstay.Cli.Api;

/// <summary>Prints a task of another node while it runs, so that each line appears once.</summary>
internal sealed class TaskPrinter(ToolContext context)
{
    private readonly List<string> _printedReports = [];
    private string _printedOutput = "";

    /// <summary>Begins a task, and follows it to its end.</summary>
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(ApiClient api, ChangeRequest change)
    {
        var task = await api.PostAsync<ChangeRequest, TaskView>("/tasks", change);
        while (task.State == TaskStates.Running)
        {
            PrintProgress(task);
            task = await api.GetAsync<TaskView>($"/tasks/{task.Id}?wait=1");
        }

        return PrintEnd(task);
    }

    /// <summary>Prints what is new in a running task.</summary>
    public void PrintProgress(TaskView task)
    {
        var news = Unprinted(task);
        context.Out.Write(news.Output);
        context.Out.Flush();
        ReportText.Print(context, news.Reports);
        _printedOutput = task.Output;
        _printedReports.AddRange(news.Reports.Select(report => report.Message));
    }

    /// <summary>Prints the rest of a task that has ended.</summary>
    /// <returns>The exit code.</returns>
    public int PrintEnd(TaskView task) => ReportText.Print(context, Unprinted(task));

    // The final list has further reports between those of the progress, so positions say nothing.
    private TaskView Unprinted(TaskView task)
    {
        var printed = _printedReports.CountBy(text => text, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        var reports = new List<ApiReport>();
        foreach (var report in task.Reports)
        {
            if (report.Severity != "error" && printed.GetValueOrDefault(report.Message) > 0) printed[report.Message]--;
            else reports.Add(report);
        }

        var known = task.Output.AsSpan().CommonPrefixLength(_printedOutput);
        return task with { Reports = reports, Output = task.Output[known..] };
    }
}
