using Mainstay.Lab.Tests.Harness;

namespace Mainstay.Lab.Tests.Agents;

/// <summary>The <c>systemd</c> class on a real systemd (spec/agents.md section 8).</summary>
[LabLoad(isBusy: true)]
public sealed class SystemdTests
{
    [Fact]
    public void Units_are_started_watched_stopped_and_kept_from_restarting_by_themselves()
    {
        LabCluster.SkipWhereImpossible("nginx", "systemctl");
        using var lab = LabCluster.Up("systemd", 1, "--init", "systemd");
        UntilBusAnswers(lab);
        Run(lab, "systemd:nginx", "monitor", 7);
        Run(lab, "systemd:nginx", "start", 0);
        Assert.Equal("active", lab.Shell("n1", "systemctl is-active nginx").Trim());
        Assert.Equal("no", lab.Shell("n1", "systemctl show -P Restart nginx").Trim());
        Assert.Contains("mainstay-manager.service", lab.Shell("n1", "systemctl show -P Before nginx"));
        Assert.Equal("644 755", lab.Shell("n1", "cd /run/systemd/system/nginx.service.d; echo $(stat -c %a zzz-mainstay.conf) $(stat -c %a .)").Trim());
        Run(lab, "systemd:nginx", "start", 0);
        Run(lab, "systemd:nginx", "monitor", 0);

        lab.Shell("n1", "systemctl kill -s KILL nginx; while systemctl is-active -q nginx; do sleep 0.05; done");
        Assert.Contains("failed", Run(lab, "systemd:nginx", "monitor", 7));
        Run(lab, "systemd:nginx", "start", 0);
        Run(lab, "systemd:nginx", "stop", 0);
        Run(lab, "systemd:nginx", "stop", 0);
        Run(lab, "systemd:nginx", "monitor", 7);
        Assert.Equal(2, lab.Try("n1", "ls", "/run/systemd/system/nginx.service.d/zzz-mainstay.conf").ExitCode);
    }

    [Fact]
    public void What_systemd_refuses_is_told_in_its_words()
    {
        LabCluster.SkipWhereImpossible("systemctl");
        using var lab = LabCluster.Up("systemd-bad", 1, "--init", "systemd");
        lab.Write("n1", "/run/systemd/system/broken.service", "[Service]\nType=oneshot\nExecStart=/bin/false\n");
        lab.Write("n1", "/run/systemd/system/slow.service", "[Service]\nType=oneshot\nExecStart=/bin/sleep 600\n");
        UntilBusAnswers(lab);
        lab.Exec("n1", "systemctl", "daemon-reload");

        Assert.Contains("systemd start job for broken.service failed with result 'failed'", Run(lab, "systemd:broken", "start", 1));
        Assert.Contains("systemd unit nosuch.service not found", Run(lab, "systemd:nosuch", "start", 5));
        Run(lab, "systemd:nosuch", "stop", 0);
        Run(lab, "systemd:nosuch", "monitor", 7);
        Assert.Contains("start action for systemd unit slow.service did not complete in time", Run(lab, "systemd:slow", "start", 1, "--timeout", "2"));
        Assert.Contains("(Timeout)", Run(lab, "systemd:slow", "monitor", 1, "--timeout", "2"));
        Assert.Contains("systemd:broken", lab.Exec("n1", Programs.Cli, "agent", "list", "systemd"));
    }

    [Fact]
    public void Nothing_that_systemd_cannot_start_counts_as_started_or_fails_to_stop()
    {
        LabCluster.SkipWhereImpossible("systemctl");
        using var lab = LabCluster.Up("systemd-skip", 1, "--init", "systemd");
        lab.Write("n1", "/run/systemd/system/tmpl@.service", "[Service]\nExecStart=/bin/sleep 600\n");
        lab.Write("n1", "/run/systemd/system/brief.service", "[Service]\nType=oneshot\nExecStart=/bin/true\n");
        lab.Write("n1", "/run/systemd/system/picky.service", "[Unit]\nConditionPathExists=/nowhere\n[Service]\nExecStart=/bin/sleep 600\n");
        UntilBusAnswers(lab);
        lab.Exec("n1", "systemctl", "daemon-reload");

        Assert.Contains("is a template", Run(lab, "systemd:tmpl@", "start", 5));
        Run(lab, "systemd:tmpl@", "monitor", 5);
        Run(lab, "systemd:tmpl@", "stop", 0);
        Run(lab, "systemd:tmpl@one", "start", 0);
        Run(lab, "systemd:tmpl@one", "monitor", 0);
        Assert.Contains("ConditionPathExists=/nowhere", Run(lab, "systemd:picky", "start", 1));
        Run(lab, "systemd:picky", "stop", 0);
        Assert.Contains("is inactive after its start", Run(lab, "systemd:brief", "start", 1));
    }

    [Fact]
    public void A_restart_of_the_bus_or_of_systemd_is_no_failure_of_a_service()
    {
        LabCluster.SkipWhereImpossible("systemctl");
        using var lab = LabCluster.Up("systemd-again", 1, "--init", "systemd");
        lab.Write("n1", "/run/systemd/system/slow.service", "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sleep 4\n");
        UntilBusAnswers(lab);
        lab.Exec("n1", "systemctl", "daemon-reload");

        // The start is under way when systemd executes itself anew, and when the bus is away for a while.
        lab.Shell("n1", "(sleep 1; systemctl daemon-reexec; systemctl stop dbus.socket dbus; sleep 1; systemctl start dbus.socket dbus) >/dev/null 2>&1 &");
        Run(lab, "systemd:slow", "start", 0, "--timeout", "60");
        lab.Shell("n1", "systemctl stop dbus.socket dbus; (sleep 1; systemctl start dbus.socket dbus) >/dev/null 2>&1 &");
        Run(lab, "systemd:slow", "monitor", 0, "--timeout", "60");
    }

    /// <summary>A host is up for the lab before its systemd has begun to listen on the system bus.</summary>
    private static void UntilBusAnswers(LabCluster lab) => lab.RunHostStep("n1", "await-systemd");

    private static string Run(LabCluster lab, string agent, string action, int exitCode, params string[] options)
    {
        var result = lab.Try("n1", [Programs.Cli, "agent", "run", agent, action, .. options]);
        Assert.True(result.ExitCode == exitCode, $"{agent} {action} ended with {result.ExitCode}, not {exitCode}: {result.Error}");
        return result.Error;
    }
}
