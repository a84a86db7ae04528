using System.Collections.ObjectModel;
using System.Text;
using Mainstay.Api;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary>Collects the output and the reports of a command, and passes them on while the command runs.</summary>
/// <param name="sendProgress">Receives what is new: a report, or whole lines of the output.</param>
internal sealed class CommandTranscript(Action<TaskView>? sendProgress) : TextWriter
{
    private readonly StringBuilder _output = new();
    private int _sent;

    /// <summary>The sink for the command's reports.</summary>
    public Collection<Report> Reports { get; } = new ReportList(sendProgress);

    /// <inheritdoc/>
    public override Encoding Encoding => Encoding.Unicode;

    /// <inheritdoc/>
    public override void Write(char value) => Write(new ReadOnlySpan<char>(in value));

    /// <inheritdoc/>
    public override void Write(string? value) => Write(value.AsSpan());

    /// <inheritdoc/>
    public override void Write(char[] buffer, int index, int count) => Write(buffer.AsSpan(index, count));

    /// <inheritdoc/>
    public override void Write(ReadOnlySpan<char> buffer)
    {
        var start = _output.Length;
        _output.Append(buffer);
        var lastBreak = buffer.LastIndexOf('\n');
        if (sendProgress is null || lastBreak < 0) return;
        var end = start + lastBreak + 1;
        sendProgress(new TaskView { Output = _output.ToString(_sent, end - _sent) });
        _sent = end;
    }

    /// <summary>The whole output.</summary>
    public override string ToString() => _output.ToString();

    private sealed class ReportList(Action<TaskView>? sendProgress) : Collection<Report>
    {
        protected override void InsertItem(int index, Report item)
        {
            base.InsertItem(index, item);

            // An error waits for the end: its code depends on the exit code, and the task may try the step again.
            if (sendProgress is null || item.Severity == ReportSeverity.Error) return;
            var reports = ToolReports.Read(new ToolResult(0, "", "") { Reports = [item] });
            if (reports.Count > 0) sendProgress(new TaskView { Reports = reports });
        }
    }
}
