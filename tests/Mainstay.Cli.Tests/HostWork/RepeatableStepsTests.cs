using Mainstay.Cli.Tools;
using Mainstay.Hosts;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Tests.HostWork;

public sealed class RepeatableStepsTests
{
    [Theory]
    [InlineData(false, "program-failed")]
    [InlineData(true, "steps-interrupted")]
    public void A_failed_program_is_the_cause_only_if_no_signal_has_come(bool isSignalled, string cause)
    {
        using var signal = new CancellationTokenSource();
        var context = new ToolContext(
            "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain, () => signal.Token);
        using var session = new HostSession(context, new HostOptions());
        var steps = new RepeatableSteps(session, Message.Of("remedy", "Run the command again"));

        var failure = Assert.Throws<CommandFailure>(() => steps.Take(Message.Of("title", "Waiting"), () =>
        {
            if (isSignalled) signal.Cancel();
            throw new HostException(Message.Of("program-failed", "the program has failed"));
        }));

        Assert.Equal([cause, "remedy"], failure.Reports.Select(report => report.Message.Code));
    }
}
