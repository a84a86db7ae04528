namespace Mainstay.Lab.Tests.Package;

/// <summary>The package and its units, as an administrator meets them.</summary>
[LabLoad(isBusy: true)]
public sealed class PackageTests
{
    private const string WebServer = "p=$(cat /run/nginx.pid); kill -0 $p; echo $p";
    private const string IsServed = "crm_resource --wait -T 20s && crm_resource -W -r www | grep -q n1";

    [Fact]
    public async Task What_happens_to_the_daemons_does_not_happen_to_the_services()
    {
        using var hosts = Alone();
        var (server, manager, ring) = (hosts.Run(WebServer), hosts.ProcessOf("manager"), hosts.ProcessOf("ring"));
        Assert.Equal("0", hosts.Run($"cat /proc/{server}/oom_score_adj"));
        Assert.Matches("open files +1024 ", hosts.Run($"cat /proc/{server}/limits"));
        Assert.Equal("1", hosts.Run("journalctl --sync; journalctl | grep -c 'nodes configured'"));

        hosts.Run($"attrd_updater -n kept -U yes; kill -9 {ring}");
        await hosts.UntilAsync("journalctl -p warning | grep -q 'no member of the cluster any more'");
        await hosts.UntilAsync(IsServed + " && attrd_updater -Q -n kept | grep -q yes");
        Assert.Equal(manager, hosts.ProcessOf("manager"));

        hosts.Run($"kill -STOP {manager}");
        await hosts.UntilAsync($"! kill -0 {manager} && {IsServed}");

        var second = hosts.Lab.Try("n1", "sh", "-c", "cd /tmp; MAINSTAY_RING_SOCKET=/run/mainstay/ring.sock mainstay-manager --state-dir s --run-dir r");
        Assert.Equal(18, second.ExitCode);
        Assert.Contains("has a manager already", second.Error);

        hosts.Run("mainstay replay /var/lib/mainstay; pcs cluster kill");
        Assert.Equal(("0", "0"), (hosts.ProcessOf("manager"), hosts.ProcessOf("ring")));
        Assert.Contains("is not running on this node", hosts.Lab.Try("n1", "pcs", "status").Error);
        Assert.Equal(server, hosts.Run(WebServer));
    }

    [Fact]
    public async Task What_is_ended_on_purpose_ends_in_order()
    {
        using var hosts = Alone();
        var server = hosts.Run(WebServer);

        // The agent needs a crm_mon that detaches, names itself in a file, and ends when it is told to.
        hosts.Run("pcs resource create page ocf:pacemaker:ClusterMon pidfile=/run/page.pid htmlfile=/run/page.html");
        await hosts.UntilAsync("crm_resource -W -r page | grep -q n1 && grep -q www /run/page.html");
        Assert.EndsWith("resource 'page' is not running on any node", hosts.Run("pcs resource disable page --wait=60 2>&1 >/dev/null"));
        await hosts.UntilAsync("! pgrep -f 'crm_mo[n] -p'");
        hosts.Run("crm_report -S -d -f 1H /run/report; grep -q www /run/report/n1/cib.xml; corosync -v");
        hosts.Run("echo wrong >/run/wrong.conf; corosync -f -t; corosync -t -c /etc/corosync/corosync.conf");
        Assert.Equal("8", hosts.Run("corosync -tc /run/wrong.conf || echo $?"));
        Assert.Equal("8", hosts.Run("COROSYNC_MAIN_CONFIG_FILE=/run/wrong.conf corosync -t || echo $?"));

        hosts.Run("systemctl restart mainstay-ring");
        await hosts.UntilAsync(IsServed);
        Assert.NotEqual(server, hosts.Run(WebServer));

        hosts.Run("dpkg --purge corosync pacemaker; mainstay-ring --check");
        Assert.DoesNotContain("resource-agents-paf", hosts.Lab.Try("n1", "apt-get", "check").Output);
        hosts.Run("dpkg --remove corosync-notifyd resource-agents-paf mainstay");
        Assert.Equal("", hosts.Lab.Try("n1", "pgrep", "-l", "nginx|mainstay").Output);
        hosts.Run("test -e /var/lib/mainstay/cib/cib.xml; dpkg --purge mainstay; test ! -e /var/lib/mainstay");
        Assert.Equal("", hosts.Run("dpkg-divert --list 'mainstay*'"));
    }

    [Fact]
    public void A_purge_of_the_replaced_packages_leaves_the_files_that_Mainstay_uses()
    {
        const string Folders = "/var/lib/pcsd /etc/pacemaker /var/lib/pacemaker/cib /var/log/pacemaker /var/log/corosync";
        const string Files = "/var/lib/pcsd/pcsd.crt /var/lib/pcsd/pcsd.key /etc/pacemaker/authkey /etc/corosync/authkey "
            + "/etc/corosync/corosync.conf /etc/default/pcsd /etc/default/pacemaker /etc/pam.d/pcsd";
        const string Fingerprint = $"md5sum {Files}; stat -c '%n %a %U:%G' {Folders} {Files}; {WebServer}";
        using var hosts = Alone();
        hosts.Run("systemctl start mainstay-node; mainstay host invite; echo key >/etc/pacemaker/authkey");
        var before = hosts.Run(Fingerprint);

        hosts.Run("dpkg --force-depends --purge pcs corosync corosync-qdevice pacemaker pacemaker-cli-utils pacemaker-common");

        Assert.Equal(before, hosts.Run(Fingerprint));
        Assert.Equal("", hosts.Run("find /etc /var/lib /var/log -name '.*mainstay-kept' -o -name .mainstay-mark"));
        hosts.Run($"systemctl restart mainstay-node; mainstay-ring --check; {IsServed}");
    }

    /// <summary>Ansible's apt module runs the first command. Empty packages stand in for Debian's.</summary>
    [Fact]
    public void Apt_removes_Mainstay_only_if_the_command_names_it()
    {
        using var hosts = Alone();
        var server = hosts.Run(WebServer);
        hosts.Run("""
            mkdir -p /var/tmp/archive/pcs/DEBIAN; cd /var/tmp/archive
            printf 'Package: pcs\nVersion: 1\nArchitecture: all\nMaintainer: lab\nDescription: empty\n' >pcs/DEBIAN/control
            dpkg-deb --build pcs; dpkg-scanpackages . >Packages
            rm -rf /etc/apt/sources.list.d/* /var/lib/apt/lists/*
            echo 'deb [trusted=yes] file:/var/tmp/archive ./' >/etc/apt/sources.list
            apt-get -qq update
            """);

        foreach (var command in new[] { "apt-get -y install pcs", "apt -y install pcs=1", "apt-get -y remove libnss3-tools" })
        {
            var refused = hosts.Lab.Try("n1", "sh", "-c", command);
            Assert.Equal(100, refused.ExitCode);
            Assert.Contains("This command would remove Mainstay", refused.Error);
        }

        Assert.Equal(server, hosts.Run($"{IsServed}; {WebServer}"));
        hosts.Run("DEBIAN_FRONTEND=noninteractive apt-get -y install pcs mainstay-; test ! -L /etc/apt/apt.conf.d/50mainstay");
        Assert.Equal("", hosts.Lab.Try("n1", "pgrep", "-l", "nginx|mainstay").Output);
    }

    [Theory]
    [InlineData("manager")]
    [InlineData("ring")]
    public void A_stop_right_after_a_crash_still_stops_the_services(string daemon)
    {
        using var hosts = Alone();
        var pid = hosts.ProcessOf(daemon);

        // On a busy machine a killed process keeps its socket for a moment. The stop has to come after the crash.
        hosts.Run($"kill -9 {pid}; while [ -e /proc/{pid} ]; do sleep 0.01; done; pcs cluster stop --force");

        Assert.Equal("0", hosts.ProcessOf("manager"));
        Assert.Equal("", hosts.Lab.Try("n1", "pgrep", "nginx").Output);
    }

    [Fact]
    public async Task A_new_cluster_starts_empty_and_waits_for_a_name_and_an_address_that_come_late()
    {
        using var hosts = Alone();
        hosts.Run("echo 127.0.1.1 own >>/etc/hosts");
        var told = hosts.Run("pcs cluster setup two own n2 addr=10.77.0.2 --force 2>&1");
        Assert.Contains("own is the loopback address 127.0.1.1", told);
        Assert.Contains("use 10.77.0.1 ", told);
        hosts.Run("grep -q nginx /var/lib/mainstay/earlier-*/cib.xml");

        hosts.Run("pcs cluster setup three n1 addr=late transport udpu --force; systemctl start mainstay-manager");
        await hosts.UntilAsync("journalctl -p err | grep -q 'late does not resolve'");
        hosts.Run("echo 10.77.0.50 late >>/etc/hosts");
        await hosts.UntilAsync("journalctl | grep -q 10.77.0.50");
        hosts.Run("ip address add 10.77.0.50/24 dev eth0");
        await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1'");
        Assert.DoesNotContain("nginx", hosts.Run("cibadmin -Q"));
    }

    [Fact]
    public async Task A_node_that_is_fenced_but_lives_stays_out()
    {
        using var hosts = new PackagedHosts(3);
        hosts.Run("""
            printf '#!/bin/sh\ncase "$* $(cat)" in *metadata*) exec fence_lab -o metadata; esac\n' >/usr/sbin/fence_fabric
            chmod +x /usr/sbin/fence_fabric
            pcs cluster setup lab n1 n2 n3 transport udpu; sed -i /watchdog/d /etc/corosync/corosync.conf; pcs cluster start
            """, "all");
        await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1 n2 n3'");
        hosts.Run("pcs stonith create fabric fence_fabric pcmk_host_list=n1 --force --wait; stonith_admin --fence n1", "n2");

        await hosts.UntilAsync("systemctl is-failed mainstay-manager");
        Assert.Equal("100 0", hosts.Run("for fact in ExecMainStatus NRestarts; do systemctl show -P $fact mainstay-manager; done | xargs"));
    }

    [Fact]
    public async Task A_delayed_fencing_that_a_merge_has_dropped_is_not_carried_out()
    {
        using var hosts = new PackagedHosts(2);
        hosts.Run("""
            pcs cluster setup lab n1 n2
            sed -i -e /watchdog/d -e /crypto/d /etc/corosync/corosync.conf
            pcs cluster start
            """, "all");
        await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1 n2'");
        hosts.Run("pcs stonith create fence fence_lab pcmk_host_list=n1,n2 'pcmk_delay_base=n1:20s;n2:28s' --wait");

        hosts.Lab.Cut("n1");
        await hosts.UntilAsync("journalctl | grep -q 'Requesting fencing (reboot) of n2'", "n1");
        await hosts.UntilAsync("journalctl | grep -q 'Requesting fencing (reboot) of n1'", "n2");

        // The newer configuration makes the merged cluster keep the state of n1, which knows only the later request.
        hosts.Run("setsid --fork pcs property set batch-limit=5 </dev/null >/dev/null 2>&1");
        await hosts.UntilAsync("journalctl | grep -q 'is not acknowledged yet'", "n1");
        hosts.Lab.Heal();

        // The merge has dropped the first request. The second one is called off, because its target has joined.
        await hosts.UntilAsync("journalctl | grep -q 'The reboot of n1 is no longer needed'", "n2");
        await hosts.UntilAsync("journalctl | grep -q 'The reboot of n2 is no longer needed'", "n1");
        await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1 n2'");
        Assert.DoesNotContain("fence reboot", hosts.Lab.Lab("events"));
    }

    [Fact]
    public async Task A_full_disk_is_waited_out_and_at_power_off_storage_outlasts_the_resources()
    {
        using var hosts = Alone();
        hosts.Run("""
            pcs cluster stop --force
            mount -t tmpfs -o size=64k full /var/lib/mainstay/ring; cat /dev/zero >/var/lib/mainstay/ring/filler || true
            cat >/etc/systemd/system/storage.service <<END
            [Unit]
            Before=resource-agents-deps.target
            [Service]
            RemainAfterExit=yes
            ExecStop=/bin/sh -c "pgrep -c nginx >/var/tmp/users-of-storage"
            END
            printf '[Unit]\nDefaultDependencies=no\nRequires=shutdown.target\n' >/etc/systemd/system/almost-off.target
            systemctl daemon-reload; systemctl start storage mainstay-manager
            """);
        await hosts.UntilAsync("journalctl -p warning | grep -qi 'no space'");
        hosts.Run("rm /var/lib/mainstay/ring/filler");
        await hosts.UntilAsync(IsServed);

        // Every service ends in one transaction, as at power-off, but the host stays to be asked.
        hosts.Run("systemctl start --no-block almost-off.target");
        await hosts.UntilAsync("test -s /var/tmp/users-of-storage");
        Assert.Equal("0", hosts.Run("cat /var/tmp/users-of-storage"));
    }

    [Fact]
    public async Task The_settings_of_Pacemaker_are_heeded_or_named()
    {
        using var hosts = Alone();
        hosts.Run("printf 'PCMK_node_start_state=standby\\nPCMK_fail_fast=yes\\n' >/etc/default/pacemaker; systemctl restart mainstay-manager");

        await hosts.UntilAsync("crm_attribute -N n1 -n standby -Gq | grep -x on && crm_resource --wait");
        await hosts.UntilAsync("journalctl -p warning | grep 'PCMK_fail_fast=yes has no effect'");
        Assert.Equal("", hosts.Lab.Try("n1", "pgrep", "nginx").Output);
        hosts.Run("pcs node unstandby n1");
        await hosts.UntilAsync(IsServed);
    }

    /// <summary>From the package that <c>MAINSTAY_OLD_PACKAGE</c> names, else from the same.</summary>
    [Fact]
    public async Task An_upgrade_node_by_node_touches_no_service()
    {
        using var hosts = new PackagedHosts(3, Environment.GetEnvironmentVariable("MAINSTAY_OLD_PACKAGE"));
        hosts.Run("pcs cluster setup lab n1 n2 n3 transport udpu; sed -i /watchdog/d /etc/corosync/corosync.conf; pcs cluster start", "all");
        await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1 n2 n3'");

        // The service depends on a transient attribute, as a promoted database does on its score.
        hosts.Run("""
            pcs stonith create fence fence_lab --force
            attrd_updater -n ready -U yes
            pcs resource create www ocf:heartbeat:nginx op monitor interval=10s --disabled
            pcs constraint location www rule score=-INFINITY not_defined ready
            pcs resource enable www
            """);
        await hosts.UntilAsync(IsServed);
        var (server, manager, ring) = (hosts.Run(WebServer), hosts.ProcessOf("manager"), hosts.ProcessOf("ring"));
        foreach (var node in new[] { "n1", "n2", "n3" })
        {
            Assert.Contains("takes over", hosts.Run($"dpkg --install {PackagedHosts.Package}", node));
            await hosts.UntilAsync("crm_mon -1 | grep -q 'Online: . n1 n2 n3' && " + IsServed, node);
        }

        hosts.Run("corosync-cfgtool -R; corosync-cmapctl -m stats");
        Assert.Equal((server, ring), (hosts.Run(WebServer), hosts.ProcessOf("ring")));
        Assert.NotEqual(manager, hosts.ProcessOf("manager"));
        Assert.DoesNotContain("reboot", hosts.Lab.Lab("events"));
    }

    private static PackagedHosts Alone()
    {
        var hosts = new PackagedHosts(1);
        hosts.Run("""
            pcs cluster setup one n1
            sed -i /watchdog/d /etc/corosync/corosync.conf
            pcs cluster start --wait
            crm_resource --wait
            pcs property set stonith-enabled=false
            pcs resource create www ocf:heartbeat:nginx op monitor interval=10s --wait
            """);
        return hosts;
    }
}
