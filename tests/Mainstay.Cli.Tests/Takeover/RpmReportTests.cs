using Mainstay.Operations.Takeover;

namespace Mainstay.Cli.Tests.Takeover;

/// <summary>The lines have the forms that rpm 4.18 prints.</summary>
public sealed class RpmReportTests
{
    private const string PlainSwap = """
        Outgoing pacemaker
        Outgoing pacemaker-cli
        Outgoing crmsh
        Withdrawn crmsh-scripts = 4.6.0
        Provided pacemaker = 3.0.2
        Provided pacemaker-cli = 3.0.2
        File /usr/sbin/crm_mon
        Install error: Failed dependencies:
        Install pacemaker conflicts with mainstay-0.3.0-1.x86_64
        Install crmsh-scripts conflicts with mainstay-0.3.0-1.x86_64
        Files file /usr/sbin/crm_mon from install of mainstay-0.3.0-1.x86_64 conflicts with file from package pacemaker-cli-2.1.5-1.x86_64
        Erase error: Failed dependencies:
        Erase pacemaker >= 1.1.13 is needed by (installed) resource-agents-paf-2.3.0-1.noarch
        Erase /usr/sbin/crm_mon is needed by (installed) monitoring-1-1.noarch

        """;

    [Fact]
    public void Conflicts_and_needs_that_the_swap_resolves_are_no_obstacle()
    {
        var plan = RpmReport.ToPlan(PlainSwap);

        Assert.Equal(["pacemaker", "pacemaker-cli", "crmsh"], plan.Replaced);
        Assert.Empty(plan.Removed);
        Assert.Null(plan.Refusal);
    }

    [Fact]
    public void The_version_of_the_coming_Corosync_is_read() => Assert.Equal(
        new Version(2, 4, 6),
        RpmReport.ToPlan("Provided corosync-qdevice = 3.0.3-1\nProvided corosync = 2.4.6-150300.12.10.1").Corosync);

    [Theory]
    [InlineData("pacemaker-cli = 2.1.5-1 is needed by (installed) pacemaker-remote-2.1.5-1.x86_64", "pacemaker-remote")]
    [InlineData("pacemaker >= 3.0.10 is needed by (installed) newer-1-1.noarch", "newer")]
    [InlineData("/usr/sbin/pacemaker-remoted is needed by (installed) guests-1:2-3.el9.noarch", "guests")]
    public void A_package_whose_need_Mainstay_does_not_meet_is_named(string line, string package) =>
        Assert.Equal([package], RpmReport.ToPlan($"{PlainSwap}Erase {line}").Removed);

    [Fact]
    public void A_conflict_with_a_package_that_has_to_go_is_not_reported_twice()
    {
        const string Conflict = "Install pacemaker-remote conflicts with mainstay-0.4.0-1.x86_64";
        const string Need = "Erase pacemaker-cli = 2.1.5-1 is needed by (installed) pacemaker-remote-2.1.5-1.x86_64";

        var plan = RpmReport.ToPlan($"{PlainSwap}{Conflict}\n{Need}");

        Assert.Equal(["pacemaker-remote"], plan.Removed);
        Assert.Null(plan.Refusal);
        Assert.NotNull(RpmReport.ToPlan(PlainSwap + Conflict).Refusal);
    }

    [Theory]
    [InlineData("Install", "resource-agents is needed by mainstay-0.3.0-1.x86_64")]
    [InlineData("Install", "package mainstay-0.3.0-1.aarch64 is intended for a different architecture")]
    [InlineData("Files", "file /usr/sbin/crm from install of mainstay-0.3.0-1.x86_64 conflicts with file from package crm114-1-1.x86_64")]
    public void Any_other_complaint_is_a_refusal(string question, string line) =>
        Assert.Equal(line, RpmReport.ToPlan($"{PlainSwap}{question} {line}").Refusal);
}
