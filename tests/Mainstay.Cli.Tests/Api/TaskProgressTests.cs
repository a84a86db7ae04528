using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Api;

public sealed class TaskProgressTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_an_agent_that_asks_gets_the_output_before_the_end(bool wantsProgress)
    {
        using var api = new ApiConsole();
        var change = new ChangeRequest { Steps = [ChangeStep.Of("resource config", [])] };
        var order = new WorkOrder("start", new Dictionary<string, string>(), "hacluster", ApiScopes.All, change);

        var task = api.Serve<TaskView>(order with { WantsProgress = wantsProgress });

        var lines = api.Output.Split('\n').Select(line => line.Split(' ', 2)).ToList();
        var pieces = lines.Where(line => line[0] == WorkOrder.Progress)
            .Select(line => ContractJson.Read<TaskView>(line[1]).Output);
        Assert.NotEqual(WorkOrder.Progress, lines[0][0]);
        Assert.Contains("Dummy", task.Output, StringComparison.Ordinal);
        Assert.Equal(wantsProgress ? task.Output : "", string.Concat(pieces));
    }

    [Fact]
    public void Whole_lines_and_remarks_go_out_at_once_and_errors_wait()
    {
        var sent = new List<TaskView>();
        using var transcript = new CommandTranscript(sent.Add);

        transcript.Write("one\ntw");
        transcript.Reports.Add(new Report(ReportSeverity.Info, Message.Verbatim("remark")));
        transcript.Reports.Add(new Report(ReportSeverity.Error, Message.Verbatim("error")));
        transcript.WriteLine('o');

        Assert.Equal(["one\n", "", "two\n"], sent.Select(news => news.Output));
        Assert.Equal("remark", Assert.Single(sent[1].Reports).Message);
        Assert.Equal(2, transcript.Reports.Count);
    }

    [Fact]
    public void A_terminal_gets_each_line_once()
    {
        using var text = new StringWriter();
        var context = new ToolContext("mainstay", text, text, TextReader.Null, static _ => null, TerminalFacts.Plain);
        var printer = new TaskPrinter(context);

        printer.PrintProgress(Running("1\n", "a"));
        printer.PrintProgress(Running("1\n", "a", "a"));
        var exitCode = printer.PrintEnd(Running("1\n2\n", "hint", "a", "a") with { State = TaskStates.Succeeded });

        Assert.Equal("1\na\na\n2\nhint\n", text.ToString());
        Assert.Equal(0, exitCode);
    }

    private static TaskView Running(string output, params string[] remarks) => new()
    {
        Output = output,
        Reports = [.. remarks.Select(remark => ApiReport.Of("info", "remark", Message.Verbatim(remark)))],
    };
}
