using System.Xml.Linq;
using Mainstay.Operations.Routines;

namespace Mainstay.Cli.Tests.Routines;

public sealed class DrillTests
{
    private const string Trigger = "drill schedule trigger weekly";
    private readonly PlayedCluster _cluster = new();

    private IEnumerable<string> Fenced =>
        _cluster.Deeds.Where(deed => deed.StartsWith("fence", StringComparison.Ordinal));

    [Fact]
    public void A_drill_fences_a_drained_node_and_records_the_time()
    {
        _cluster.After["fence n2"] = () => Assert.Equal("n1", _cluster.Web);

        _cluster.Expect(0, "drill n2 --yes", "n2 was fenced by 'power' in 4.00 s");

        Assert.Equal(["fence n2", "start n2"], _cluster.Deeds);
        Assert.Equal("1800000004", Proof("n2"));
        Assert.Empty(_cluster.Standby);
    }

    [Fact]
    public void A_device_that_the_watchdog_stands_in_for_is_not_proven()
    {
        _cluster.Store.Edit(cib =>
            cib.Descendants("resources").Single().Add(XElement.Parse("<primitive id='power' class='stonith' type='fence_test'/>")));
        _cluster.FencingDevice = "watchdog";

        _cluster.Expect(0, "drill n2 --yes --return", "has proven only watchdog. The cluster tries power first");
        _cluster.Expect(1, "drill failover web --fence --yes", "first run 'mainstay drill n2'");

        _cluster.FencingDevice = "power";
        _cluster.Expect(0, "drill n2 --yes --return");
        _cluster.Expect(0, "drill failover web --fence --yes");
    }

    [Fact]
    public void Drills_without_a_name_take_the_oldest_proof()
    {
        _cluster.Expect(0, "drill n2 --yes");
        for (var round = 0; round < 3; round++) _cluster.Expect(0, "drill --yes");

        Assert.Equal(["fence n2", "fence n1", "fence n3", "fence n2"], Fenced);
    }

    [Theory]
    [InlineData(true, "n2 still runs")]
    [InlineData(false, "login refused")]
    public void A_device_that_lies_or_fails_takes_the_earlier_proof_away(bool lies, string error)
    {
        _cluster.Expect(0, "drill n2 --yes");
        _cluster.After["fence n2"] = lies
            ? () => _cluster.Boots["n2"]--
            : () => throw CommandFailure.Of("refused", "login refused");

        _cluster.Expect(1, "drill n2 --yes", error);
        Assert.Null(Proof("n2"));

        _cluster.Expect(0, "cluster rolling resume");
        Assert.Equal(3, Fenced.Count());
        Assert.NotNull(Proof("n2"));
    }

    [Theory]
    [InlineData(false, 3, "has finished")]
    [InlineData(true, 1000, "n2 still runs")]
    public void Refused_writes_after_the_fencing_do_not_change_the_verdict(bool survives, int refusals, string verdict)
    {
        _cluster.Expect(0, "drill n2 --yes");
        _cluster.After["fence n2"] = () =>
        {
            if (survives) _cluster.Boots["n2"]--;
            foreach (var write in Enumerable.Range(_cluster.Store.Writes, refusals))
            {
                _cluster.Store.BeforeWrite[write] = () => throw CommandFailure.Of("change-lacks-managers", "no");
            }
        };

        _cluster.Expect(survives ? 1 : 0, "drill n2 --yes", verdict);
        Assert.Equal(survives, Proof("n2") is null);
        Assert.Equal(survives, _cluster.Attribute("n2", "mainstay-drill-not-passed") is not null);
    }

    [Fact]
    public void A_node_that_stays_silent_is_not_proven()
    {
        _cluster.After["fence n2"] = () => _cluster.Unreachable.Add("n2");

        _cluster.Expect(1, "drill n2 --yes --wait=10", "has not booted again");
        Assert.Null(Proof("n2"));
    }

    [Fact]
    public void A_device_that_hits_a_second_node_is_not_proven()
    {
        _cluster.After["fence n2"] = () => _cluster.Online.Remove("n3");

        _cluster.Expect(1, "drill n2 --yes", "n3 is not online");
        Assert.Null(Proof("n2"));
    }

    [Fact]
    public void A_failover_by_fencing_is_timed_from_the_request()
    {
        _cluster.Expect(0, "drill n2 --yes --return");

        _cluster.Expect(
            0, "drill failover web --fence --yes", "web ran on n1 after 4.00 s; the gap for clients is unknown");
        _cluster.Expect(0, "cluster rolling status --output-format=json", "\"recovery_ms\": 4000");
    }

    [Fact]
    public void An_interrupted_failover_neither_fences_again_nor_invents_a_time()
    {
        _cluster.Expect(0, "drill n2 --yes --return");
        _cluster.After["fence n2"] = () => throw new ThreadInterruptedException();
        Assert.Throws<ThreadInterruptedException>(() => _cluster.Run("n1", "drill failover web --fence --yes"));

        _cluster.Expect(0, "cluster rolling resume", "the times are unknown");
        Assert.Equal(2, Fenced.Count());
    }

    [Fact]
    public void A_service_that_does_not_fail_over_loses_its_ban()
    {
        _cluster.Store.BeforeWrite[4] = () => _cluster.WebCanRunOn.RemoveAll(node => node != "n2");

        _cluster.Expect(1, "drill failover web --yes", "has not started on another node");
        Assert.Empty(_cluster.Constraints);
    }

    [Theory]
    [InlineData("drill n2", "use --yes")]
    [InlineData("drill status --yes", "'status'")]
    [InlineData("drill failover web --fence --yes --force", "first run 'mainstay drill n2'")]
    [InlineData("drill failover web probe=80 --yes", "not an IP address with a port")]
    [InlineData("drill schedule set 100%", "names no future time")]
    public void A_refused_drill_changes_nothing(string line, string error)
    {
        _cluster.Expect(1, line, error);
        Assert.Equal(0, _cluster.Store.Writes);
    }

    [Fact]
    public void The_timers_of_all_nodes_cause_one_drill()
    {
        _cluster.Expect(0, Trigger, "does not have this schedule");
        Schedule();
        _cluster.Store.BeforeWrite[1] = () => _cluster.Expect(0, Trigger, "has finished", on: "n2");

        _cluster.Expect(0, Trigger, "No drill from this node");
        _cluster.Expect(0, Trigger, "No drill from this node", on: "n3");
        _cluster.Pause(TimeSpan.FromDays(7));
        _cluster.Expect(0, Trigger);

        Assert.Equal(["fence n1", "fence n2"], Fenced);
    }

    [Fact]
    public void A_warning_prevents_only_a_drill_that_nobody_watches()
    {
        Schedule();
        _cluster.Findings.Add(new Surprise("link", Message.Verbatim("link down")) { IsMinor = true });

        _cluster.Expect(1, Trigger, "Error: link down");
        Assert.Empty(Fenced);
        _cluster.Expect(0, "drill --yes", "Warning: link down");
    }

    [Fact]
    public void No_scheduled_drill_begins_during_an_upgrade()
    {
        Schedule();
        _cluster.Findings.Add(new Surprise("version", Message.Verbatim("versions differ")) { IsOfUpgrade = true });

        _cluster.Expect(1, Trigger, "Error: versions differ");
        Assert.Empty(Fenced);
    }

    [Theory]
    [InlineData("+++", 0)]
    [InlineData("+--++", 3)]
    [InlineData("-++--+", 5)]
    public void A_gap_lasts_from_one_success_to_the_next(string attempts, int seconds)
    {
        var meter = new GapMeter();
        foreach (var (index, attempt) in attempts.Index()) meter.Add(TimeSpan.FromSeconds(index + 1), attempt == '+');

        Assert.Equal(TimeSpan.FromSeconds(seconds), meter.Total);
    }

    [Theory]
    [InlineData("drill n2 --yes", 6)]
    [InlineData("drill failover web --fence --yes", 3)]
    public void A_node_is_not_fenced_if_another_dies_during_the_last_write(string line, int write)
    {
        _cluster.Expect(0, "drill n2 --yes --return");
        _cluster.Store.BeforeWrite[_cluster.Store.Writes + write] = () => _cluster.Online.Remove("n3");

        _cluster.Expect(1, line, "lose its quorum");
        Assert.Single(Fenced);
    }

    [Fact]
    public void A_service_that_is_back_on_its_node_is_not_crashed_again()
    {
        _cluster.Expect(0, "drill n2 --yes --return");
        _cluster.After["fence n2"] = () => throw new ThreadInterruptedException();
        Assert.Throws<ThreadInterruptedException>(() => _cluster.Run("n1", "drill failover web --fence --yes"));
        _cluster.Online.Add("n2");

        _cluster.Expect(0, "cluster rolling resume", "the times are unknown");
        Assert.Equal(2, Fenced.Count());
    }

    [Fact]
    public void A_survivor_that_keeps_its_service_loses_its_proof_and_is_not_fenced_again()
    {
        _cluster.Expect(0, "drill n2 --yes --return");
        _cluster.After["fence n2"] = () =>
        {
            _cluster.Boots["n2"]--;
            _cluster.Online.Add("n2");
        };

        _cluster.Expect(1, "drill failover web --fence --yes", "n2 still runs");
        Assert.Null(Proof("n2"));
        _cluster.Expect(1, "cluster rolling resume --force", "first run 'mainstay drill n2'");
        Assert.Equal(2, Fenced.Count());
    }

    private string? Proof(string node) => _cluster.Attribute(node, "mainstay-fence-proven");

    private void Schedule()
    {
        var cib = _cluster.Store.Read();
        cib.Descendants("cluster_property_set").First()
            .Add(XElement.Parse("""<nvpair id="s" name="mainstay-drill-schedule" value="weekly"/>"""));
        _cluster.Store.Write(_cluster.Store.Read(), cib);
    }
}
