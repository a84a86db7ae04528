using System.Text;
using Mainstay.Api;

namespace Mainstay.Node.Api;

/// <summary>The reports and output of a task's commands since the worker last sent the whole task.</summary>
internal sealed class TaskProgress
{
    private readonly List<ApiReport> _reports = [];
    private readonly StringBuilder _output = new();

    /// <summary>Adds new reports and output.</summary>
    public void Add(TaskView news)
    {
        _reports.AddRange(news.Reports);
        _output.Append(news.Output);
    }

    /// <summary>A task together with this progress.</summary>
    public TaskView AppendTo(TaskView task) =>
        task with { Reports = [.. task.Reports, .. _reports], Output = task.Output + _output.ToString() };
}
