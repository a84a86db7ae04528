using System.Xml.Linq;
using Mainstay.Agents.Fencing;
using Mainstay.Api;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Tests.Health;

public sealed class SharedStorageRulesTests
{
    private readonly SampleCluster _cluster = new();

    [Theory]
    [InlineData(1, 0, null)]
    [InlineData(1, 1, HealthSeverity.Critical)]
    [InlineData(2, 1, HealthSeverity.Critical)]
    [InlineData(3, 1, HealthSeverity.Warning)]
    [InlineData(3, 2, HealthSeverity.Critical)]
    public void A_lost_sbd_disk_is_critical_if_a_pill_could_not_be_delivered(int disks, int lost, HealthSeverity? severity)
    {
        var names = Enumerable.Range(1, disks).Select(number => $"/dev/d{number}").ToList();
        _cluster.Change("n2", host => host with { Sbd = new(IsRunning: true, AsksManager: true, names, names[..lost]) });

        Assert.Equal(severity, SeverityOf("sbd-disk-unreadable"));
    }

    [Theory]
    [InlineData(30_000, 5, HealthSeverity.Critical)]
    [InlineData(30_000, 35, null)]
    [InlineData(30_000, null, null)]
    [InlineData(0, 5, null)]
    public void The_watchdog_of_sbd_must_outlast_the_wait_for_an_arbiter(int voteMs, int? watchdogSeconds, HealthSeverity? severity)
    {
        var timers = FailoverTimers.ForPause(1000, nodes: 3, hasDevice: voteMs > 0, twoNodeDelayMs: 0);
        _cluster.Change("n2", host => host with
        {
            Sbd = new(IsRunning: true, AsksManager: true, ["/dev/d"], []) { WatchdogSeconds = watchdogSeconds },
            Timing = new()
            {
                Timers = timers with { DeviceSyncTimeoutMs = voteMs },
                IsUniform = true,
                StallMs = 0,
                RotationMs = 1,
                FenceRuns = new Dictionary<string, FenceRun>(),
            },
        });

        Assert.Equal(severity, SeverityOf("sbd-timeout-too-short"));
    }

    [Theory]
    [InlineData(false, true, "sbd-not-watching", HealthSeverity.Critical)]
    [InlineData(true, false, "sbd-needs-disks", HealthSeverity.Notice)]
    public void The_state_of_sbd_is_judged(bool isRunning, bool asksManager, string code, HealthSeverity severity)
    {
        _cluster.Change("n2", host => host with { Sbd = new(isRunning, asksManager, ["/dev/d"], []) });

        Assert.Equal(severity, SeverityOf(code));
    }

    [Fact]
    public void DLM_needs_its_library_and_a_cluster_that_freezes()
    {
        _cluster.Find("web").AddAfterSelf(XElement.Parse("<primitive id='dlm' class='ocf' provider='pacemaker' type='controld'/>"));
        Assert.Equal(HealthSeverity.Warning, SeverityOf("dlm-quorum-policy"));
        Assert.Null(SeverityOf("dlm-cannot-fence"));

        _cluster.Set("options", "no-quorum-policy", "freeze");
        _cluster.Change("n3", host => host with { LacksDlmFencing = true });

        Assert.Null(SeverityOf("dlm-quorum-policy"));
        Assert.Equal(HealthSeverity.Critical, SeverityOf("dlm-cannot-fence"));
    }

    [Fact]
    public void A_SCSI_device_has_to_provide_unfencing()
    {
        _cluster.Find("power").SetAttributeValue("type", "fence_scsi");
        Assert.Equal(HealthSeverity.Critical, SeverityOf("scsi-without-unfencing"));

        _cluster.Find("power").Add(XElement.Parse("<meta_attributes id='power-meta'/>"));
        _cluster.Set("power-meta", "provides", "unfencing");

        Assert.Null(SeverityOf("scsi-without-unfencing"));
    }

    [Theory]
    [InlineData("true", -5, HealthSeverity.Critical)]
    [InlineData("true", 5, null)]
    [InlineData("false", -5, null)]
    public void A_ticket_must_not_outlive_its_lease(string granted, int secondsLeft, HealthSeverity? severity)
    {
        var expires = (SampleCluster.Start / 1000) + secondsLeft;
        var ticket = XElement.Parse($"<ticket_state id='t' granted='{granted}' expires='{expires}'/>");
        _cluster.Cib.Element("status")!.Add(new XElement("tickets", ticket));

        Assert.Equal(severity, SeverityOf("ticket-expired"));
    }

    [Fact]
    public void A_ticket_that_was_granted_by_hand_has_no_lease()
    {
        _cluster.Cib.Element("status")!.Add(XElement.Parse("<tickets><ticket_state id='t' granted='true'/></tickets>"));

        Assert.Null(SeverityOf("ticket-expired"));
    }

    private HealthSeverity? SeverityOf(string code) => _cluster.Check().Findings.FirstOrDefault(finding => finding.Code == code)?.Severity;
}
