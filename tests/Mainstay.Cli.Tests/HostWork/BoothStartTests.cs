using Mainstay.Hosts;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Sites;
using Mainstay.Platform;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>What <c>booth start</c> does after systemd has reported success. The answers are those of booth 1.0.</summary>
public sealed class BoothStartTests
{
    private readonly SkippingClock _clock = new();

    [Fact]
    public void A_daemon_that_refuses_a_short_expiry_fails_the_start_with_the_words_of_booth()
    {
        const string Reason = "shop: total amount of time to retry sending packets cannot exceed renewal frequency (5000*(10+1) >= 55000)";

        var failure = Assert.Throws<CommandFailure>(() => Watch(TimeSpan.FromMilliseconds(20), () => new HostProgram(1, "", Reason)));

        Assert.Contains("booth@booth has not started", failure.Reports[0].Message.Text);
        Assert.EndsWith(Reason, failure.Reports[0].Message.Text);
    }

    [Fact]
    public void A_daemon_that_ends_for_another_reason_fails_the_start_with_the_place_of_its_log()
    {
        var failure = Assert.Throws<CommandFailure>(() => Watch(TimeSpan.FromSeconds(2), () => new HostProgram(7, "", "")));

        Assert.Contains("'journalctl -u booth@booth'", failure.Reports[0].Message.Text);
    }

    [Fact]
    public void A_daemon_that_keeps_running_is_left_alone()
    {
        var questions = 0;

        Watch(TimeSpan.MaxValue, () =>
        {
            questions++;
            return new HostProgram(7, "", "");
        });

        Assert.Equal(0, questions);
    }

    private void Watch(TimeSpan lifetime, Func<HostProgram> askStatus)
    {
        using var hosts = new AskedHosts();
        using var session = new HostSession(hosts.Context("mainstay", TextWriter.Null), new HostOptions());
        var waiter = new Waiter(_clock, CancellationToken.None);
        new BoothInstance(session).WatchStart(waiter, () => _clock.GetElapsedTime(0) < lifetime, askStatus);
    }
}
