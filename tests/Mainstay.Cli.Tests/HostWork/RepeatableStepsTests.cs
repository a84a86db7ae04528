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
        using var session = SessionWith(signal);
        var steps = new RepeatableSteps(session, Message.Of("remedy", "Run the command again"));

        var failure = Assert.Throws<CommandFailure>(() => steps.Take(Message.Of("title", "Waiting"), () =>
        {
            if (isSignalled) signal.Cancel();
            throw new HostException(Message.Of("program-failed", "the program has failed"));
        }));

        Assert.Equal([cause, "remedy"], failure.Reports.Select(report => report.Message.Code));
    }

    [Fact]
    public void A_deferred_interruption_ends_the_command_only_after_the_work_that_a_service_depends_on()
    {
        using var signal = new CancellationTokenSource();
        using var session = SessionWith(signal);
        var steps = new RepeatableSteps(session, Message.Of("remedy", "Run the command again"));
        var title = Message.Of("title", "Waiting");

        using (session.DeferInterruption())
        {
            signal.Cancel();
            Assert.Null(session.DeferInterruption());
            steps.Take(title, () => Assert.False(session.Context.Cancellation.IsCancellationRequested));
        }

        var failure = Assert.Throws<CommandFailure>(() => steps.Take(title, () => { }));
        Assert.Equal("steps-interrupted", failure.Reports[0].Message.Code);
    }

    [Fact]
    public void Such_work_does_not_begin_after_an_interruption()
    {
        using var signal = new CancellationTokenSource();
        using var session = SessionWith(signal);

        signal.Cancel();

        Assert.Throws<OperationCanceledException>(session.DeferInterruption);
    }

    private static HostSession SessionWith(CancellationTokenSource signal)
    {
        var context = new ToolContext(
            "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain, () => signal.Token);
        return new HostSession(context, new HostOptions());
    }
}
