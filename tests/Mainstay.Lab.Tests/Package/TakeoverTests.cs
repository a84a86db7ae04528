using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Package;

/// <summary>Runs <c>mainstay takeover</c> with real Pacemaker, ssh and apt, on two nodes with an arbiter.</summary>
[LabLoad(isBusy: true, IsHeavy = true)]
public sealed class TakeoverTests
{
    private const string Takeover = "/var/lib/mainstay-takeover/bin/mainstay takeover";

    private static readonly string Fixture = Path.Combine(Repository.Root, "lab", "scenarios", "takeover-host.sh");
    private static readonly string[] Nodes = ["n1", "n2"];

    private static readonly string SshServer =
        Environment.GetEnvironmentVariable("MAINSTAY_SSHD") ?? "/opt/mainstay-lab/usr/sbin/sshd";

    [Fact]
    public async Task A_running_Pacemaker_cluster_is_taken_over_and_given_back_without_touching_a_service()
    {
        LabCluster.SkipWhereImpossible("pacemakerd", "dpkg-repack", "corosync-qnetd", "ssh");
        Assert.SkipUnless(File.Exists(SshServer), $"{SshServer} is missing (eng/install-lab-packages.sh provides it)");
        using var hosts = PackagedHosts.BeforeInstallation(3);
        var share = hosts.Lab.SharedPath("takeover");
        await StartPacemakerAsync(hosts, share);
        var services = Fingerprints(hosts);

        // The first command is killed while apt is at work. Before that, a second administrator is turned away.
        var first = Finish(hosts, "n1", $"""
            {share}/unpacked/usr/lib/mainstay/mainstay takeover --yes --package {share}/mainstay.deb &
            until [ -e /var/lib/mainstay-takeover/record.json ]; do kill -0 $! || exit 1; sleep 0.2; done
            {Takeover} --yes --back 2>&1
            while [ -e /usr/lib/pacemaker/pacemaker-controld ]; do kill -0 $! || exit 1; sleep 0.2; done
            kill -KILL $!
            """);
        Assert.Contains("another takeover command", first);
        await hosts.UntilAsync($"{Takeover} status | grep 'has stopped at step 3'", "n2");
        hosts.Run("systemctl start pacemaker; ! pgrep -x 'pacemakerd|mainstay-manage'", "n2");

        foreach (var (option, manager) in new[] { ("", "mainstay-manager"), ("--back", "pacemaker") })
        {
            Finish(hosts, "n2", $"{Takeover} --yes {option}");

            hosts.Run($"systemctl is-active {manager}; systemctl is-enabled {manager} | grep -x enabled", "n1,n2");
            await hosts.UntilAsync("crm_resource -O -r www | grep -q www_monitor_5000");
            var status = hosts.Run("crm_mon -1A");
            Assert.DoesNotMatch("FAILED|unmanaged|maintenance", status);
            Assert.Equal(manager != "pacemaker", status.Contains("-mainstay)", StringComparison.Ordinal));
            Assert.Matches(@"uplink\s*: it's up", status);
            Assert.Matches("Total votes: +3", hosts.Run("corosync-quorumtool"));
            Assert.Equal(services, Fingerprints(hosts));
            if (manager != "pacemaker") hosts.Run($"{Fixture} check_tools", "n1,n2");
        }

        Assert.DoesNotContain("reboot", hosts.Lab.Lab("events"));
    }

    [Fact]
    public async Task A_stack_whose_manager_cannot_start_is_replaced_by_the_one_that_ran_before()
    {
        LabCluster.SkipWhereImpossible("pacemakerd", "dpkg-repack", "corosync-qnetd", "ssh");
        Assert.SkipUnless(File.Exists(SshServer), $"{SshServer} is missing (eng/install-lab-packages.sh provides it)");
        using var hosts = PackagedHosts.BeforeInstallation(3);
        var share = hosts.Lab.SharedPath("takeover");
        await StartPacemakerAsync(hosts, share);
        var services = Fingerprints(hosts);
        var forward = $"{share}/unpacked/usr/lib/mainstay/mainstay takeover --yes --package {share}/mainstay.deb";

        // The check cannot know what this script does. It fails only on n2, so the new manager of n1 runs by then.
        hosts.Run("""
            mkdir -p /etc/systemd/system/pacemaker.service.d
            printf '[Service]\nExecStartPre=/bin/sh /var/tmp/gate\n' >/etc/systemd/system/pacemaker.service.d/gate.conf
            systemctl daemon-reload
            """, "n2");
        AssertReturn("test ! -e /usr/sbin/mainstay-manager", forward, "Pacemaker", "pacemaker");

        hosts.Run("echo true >/var/tmp/gate", "n2");
        Finish(hosts, "n1", forward);
        AssertReturn("test -e /usr/sbin/mainstay-manager", $"{Takeover} --yes --to-pacemaker", "Mainstay", "mainstay-manager");
        Assert.DoesNotContain("reboot", hosts.Lab.Lab("events"));

        void AssertReturn(string condition, string command, string stack, string manager)
        {
            hosts.Run($"echo '{condition}' >/var/tmp/gate", "n2");

            var output = Finish(hosts, "n1", $"{command} 2>&1; test $? = 1");

            Assert.Contains("has failed at step 4 of 7", output);
            Assert.Contains($"The cluster has returned to {stack}.", output);
            hosts.Run($"systemctl is-active {manager}; systemctl is-enabled {manager} | grep -x enabled", "n1,n2");
            Assert.DoesNotMatch("FAILED|unmanaged|maintenance|OFFLINE", hosts.Run("crm_mon -1"));
            Assert.Equal(services, Fingerprints(hosts));
        }
    }

    /// <summary>It is the part <c>takeover-remote</c> of <c>eng/acceptance.sh</c>.</summary>
    [Fact(Explicit = true)]
    public async Task A_service_on_a_remote_node_runs_on_through_a_takeover_and_back()
    {
        const string FarService = "stat -c %y /run/far";
        using var hosts = PackagedHosts.BeforeInstallation(3);
        var share = hosts.Lab.SharedPath("takeover");
        await StartPacemakerAsync(hosts, share);
        hosts.Run($"head -c 256 /dev/urandom >{share}/authkey");
        hosts.Run($"install -D -g haclient -m 640 {share}/authkey /etc/pacemaker/authkey", "n1,n2,n3");
        hosts.Run($"systemd-run {share}/unpacked/usr/lib/mainstay/mainstay-remote", "n3");
        hosts.Run($"{Fixture} remote_node");
        await hosts.UntilAsync("crm_resource --wait && crm_resource --locate -r far | grep 'on: n3'");
        var service = hosts.Run(FarService, "n3");

        var forward = $"{share}/unpacked/usr/lib/mainstay/mainstay takeover --yes --package {share}/mainstay.deb";
        foreach (var (command, manager) in new[] { (forward, "mainstay-manager"), ($"{Takeover} --yes --back", "pacemaker") })
        {
            Finish(hosts, "n1", command);

            hosts.Run($"systemctl is-active {manager}", "n1,n2");
            await hosts.UntilAsync("crm_resource -O -r far | grep -q far_monitor_10000");
            Assert.DoesNotMatch("FAILED|unmanaged|maintenance|UNCLEAN", hosts.Run("crm_mon -1"));
            Assert.Equal(service, hosts.Run(FarService, "n3"));
        }

        Assert.DoesNotContain("reboot", hosts.Lab.Lab("events"));
    }

    private static List<string> Fingerprints(PackagedHosts hosts) =>
        [.. Nodes.Select(node => hosts.Run($"{Fixture} fingerprint", node))];

    // On a busy machine, a takeover needs longer than the lab allows an ordinary command.
    private static string Finish(PackagedHosts hosts, string node, string script)
    {
        var result = hosts.Lab.Start(node, "sh", "-c", script).WaitForEnd(TimeSpan.FromMinutes(10));
        Assert.True(result.ExitCode == 0, result.Output + result.Error);
        return result.Output;
    }

    private static async Task StartPacemakerAsync(PackagedHosts hosts, string share)
    {
        hosts.Run($"MAINSTAY_SSHD={SshServer} {Fixture} share {share} {PackagedHosts.Package}", "n3");
        hosts.Run($"{Fixture} arbiter", "n3");
        hosts.Run($"{Fixture} node {share} 2 n3", "n1,n2");
        await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1 n2'");
        hosts.Run($"{Fixture} resources");
        await hosts.UntilAsync("crm_resource --wait && crm_mon -1 | grep -q Promoted: && curl -s http://10.77.0.100/");
    }
}
