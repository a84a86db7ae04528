using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.Manager.Watchdog;

namespace Mainstay.Manager.Tests.Watchdog;

public sealed class SbdGuardTests
{
    private readonly XElement _withPill = XElement.Parse("<cib><primitive class='stonith' type='fence_sbd'/></cib>");
    private readonly LogKeeper _log = new();
    private SbdAbsence _absence = SbdAbsence.WithDisks;

    [Theory]
    [InlineData("start", "ocf", true)]
    [InlineData("promote", "ocf", true)]
    [InlineData("monitor", "ocf", false)]
    [InlineData("stop", "ocf", false)]
    [InlineData("start", "stonith", false)]
    public void A_node_that_has_started_without_its_sbd_begins_no_service(string name, string kind, bool isRefused)
    {
        Assert.Equal(isRefused ? SbdGuard.Reason : null, Guard().Refuse(Action(name, kind), null)?.ExitReason);
        Assert.Contains(SbdGuard.Reason, Assert.Single(_log.Lines), StringComparison.Ordinal);
    }

    [Fact]
    public void Refused_resources_are_freed_once_when_sbd_runs()
    {
        var guard = Guard();
        Assert.NotNull(guard.Refuse(Action(), null));
        Assert.Empty(guard.Look());

        _absence = SbdAbsence.None;

        Assert.Equal(["web"], guard.Look());
        Assert.Empty(guard.Look());
        Assert.Null(guard.Refuse(Action(), _withPill));
    }

    [Fact]
    public void An_sbd_without_disks_matters_only_to_a_cluster_that_fences_through_it()
    {
        _absence = SbdAbsence.WithoutDisks;
        AssertOnlyThePillMatters(Guard());
    }

    [Fact]
    public void A_restart_of_the_manager_does_not_make_sbd_due() => AssertOnlyThePillMatters(Guard(isPostponed: true));

    [Fact]
    public void An_absence_after_the_start_counts_at_the_second_look()
    {
        _absence = SbdAbsence.None;
        var guard = Guard();
        _absence = SbdAbsence.WithDisks;

        guard.Look();
        Assert.Null(guard.Refuse(Action(), _withPill));
        guard.Look();
        AssertOnlyThePillMatters(guard);
    }

    private static RunAction Action(string name = "start", string kind = "ocf") => new()
    {
        CallId = 1,
        TransitionKey = "key",
        ResourceId = "web",
        Class = kind,
        Type = "Dummy",
        Name = name,
        Parameters = new Dictionary<string, string>(StringComparer.Ordinal),
    };

    private SbdGuard Guard(bool isPostponed = false) => new(() => _absence, isPostponed, _log);

    private void AssertOnlyThePillMatters(SbdGuard guard)
    {
        Assert.Null(guard.Refuse(Action(), new XElement("cib")));
        Assert.NotNull(guard.Refuse(Action(), _withPill));
    }
}
