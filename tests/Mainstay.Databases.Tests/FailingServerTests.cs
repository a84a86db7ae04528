using System.Text.Json;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Databases.Local;
using Mainstay.Reports;
using static Mainstay.Databases.Tests.KeeperHost;

namespace Mainstay.Databases.Tests;

/// <summary>The server of the recorded primary n1 has every commit, but ends again and again.</summary>
public sealed class FailingServerTests
{
    private const string Reason = "recovery ended before configured recovery target was reached";

    private static readonly ServerFacts s_ended = Stopped with { Error = Reason };

    private readonly KeeperHost _host =
        new(DatabaseRecord.First("n1"), new KeeperPeer("n2", Report: null, IsDown: true)) { Now = 1_000_000 };

    [Fact]
    public void A_server_that_does_not_start_stays_failing_during_the_next_attempt()
    {
        _host.Observe(s_ended);
        _host.Now += 60_000;
        Assert.IsType<KeeperStep.Start>(Assert.Single(_host.Observe(s_ended, rounds: 1)));
        Assert.Equal(KeeperPhase.Failing, _host.Report.Phase);

        _host.Observe(new ServerFacts(ServerState.Starting));

        Assert.Equal(KeeperPhase.Failing, _host.Report.Phase);
        Assert.Contains(Reason, _host.Report.Problem?.Text, StringComparison.Ordinal);
        _host.Observe(AtRest(10));
        Assert.Equal((KeeperPhase.Waiting, null), (_host.Report.Phase, _host.Report.Problem));
    }

    [Fact]
    public void Each_failed_promotion_doubles_the_pause_before_the_next()
    {
        foreach (var pause in new[] { 4000, 8000, 16_000, 32_000, 60_000, 60_000 })
        {
            FailPromotion();

            _host.Now += pause - 1;
            _host.Observe(AtRest(10));
            Assert.Equal((KeeperPhase.Failing, null), (_host.Report.Phase, _host.Report.Score));
            Assert.Contains(Reason, _host.Report.Problem?.Text, StringComparison.Ordinal);
            _host.Now++;
            _host.Observe(AtRest(10));
            Assert.NotNull(_host.Report.Score);
        }
    }

    [Fact]
    public void A_primary_that_has_served_gets_no_pause()
    {
        _host.IsPromoted = true;
        _host.Observe(new ServerFacts(ServerState.Writable));

        Assert.Null(_host.Observe(s_ended).OfType<KeeperStep.Fail>().First().Promotions);
    }

    [Fact]
    public void The_next_keeper_reads_what_the_last_one_has_noted()
    {
        var noted = new FailedPromotions(Count: 3, Time: 7, Message.Verbatim(Reason)) { IsOfServer = true };
        var text = JsonSerializer.Serialize(noted, LocalJson.Default.FailedPromotions);

        var read = KeeperJson.TryRead(text, LocalJson.Default.FailedPromotions);

        Assert.Equal((3, 7L, Reason, true), (read?.Count, read?.Time, read?.Reason.Text, read?.IsOfServer));
    }

    private void FailPromotion()
    {
        _host.IsPromoted = true;
        _host.Observe(AtRest(10));
        Assert.IsType<KeeperStep.Fail>(_host.Observe(s_ended, rounds: 2)[^1]);
        _host.IsPromoted = false;
        _host.RestartKeeper();
    }
}
