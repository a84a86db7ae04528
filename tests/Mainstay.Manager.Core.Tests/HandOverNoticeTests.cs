using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>An upgrade replaces the manager of node2, and the new one takes its time.</summary>
public sealed class HandOverNoticeTests
{
    private SimCluster _cluster = new(3, Configurations.Standard(3));

    [Theory]
    [InlineData(1000, 25_000, false)]
    [InlineData(1000, 35_000, true)]
    [InlineData(90_000, 7000, false)]
    [InlineData(90_000, 9000, true)]
    public void A_recent_notice_gives_the_new_manager_half_a_minute(int noticeAgeMs, int startMs, bool isFenced)
    {
        Replace(noticeAgeMs);

        _cluster.RunFor(startMs);
        _cluster[2].StartManager();
        _cluster.RunFor(60_000);

        Assert.Equal(isFenced, _cluster[2].Boot > 1);
        Assert.Empty(_cluster.Violations);
    }

    [Fact]
    public void A_host_that_leaves_the_ring_meanwhile_is_fenced_at_once()
    {
        Replace(noticeAgeMs: 1000);
        _cluster.RunFor(1000);

        _cluster[2].PowerOff();
        _cluster.RunFor(2000);

        Assert.Contains(_cluster[1].Core.GetFencingHistory(), entry => entry is { Target: "node2", State: "success" });
    }

    [Fact]
    public void Without_fencing_no_second_copy_starts_for_39_seconds()
    {
        var plans = new ServicePlans();
        plans.Options["stonith-enabled"] = "false";
        foreach (var service in new[] { "a", "b", "c" }) plans.AddSingle(service);
        _cluster = new SimCluster(3, plans.ToXml(3));
        Replace(noticeAgeMs: 1000);

        _cluster.RunFor(38_500);

        Assert.Equal(["node2"], _cluster.Where("b"));
        Assert.Empty(_cluster.Violations);
    }

    private void Replace(int noticeAgeMs)
    {
        _cluster.StartAll();
        _cluster.RunUntilIdle();
        var notice = new AttributeChange
        {
            Name = HandOverNotice.Attribute,
            Node = "node2",
            Value = $"{_cluster.Time.EpochSeconds}",
            IsPrivate = true,
        };
        _cluster[2].Request(id => new SetAttribute(id, notice, DampeningMs: null));
        _cluster.RunFor(noticeAgeMs);
        _cluster[2].KillManager();
    }
}
