using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Package;

/// <summary>Types the command lines of docs/from-pacemaker.md.</summary>
[LabLoad(isBusy: true, IsHeavy = true)]
public sealed class TakeoverTests
{
    private const string AllOnline = "crm_mon -1 | grep -q 'Online: . n1 n2 n3'";

    // A restart changes the process, and a change of role the time of the agent's file.
    private const string Services = "pgrep -o nginx || true; ip -o address | grep -o 10.77.0.100/ || true; cat /run/db; stat -c %y /run/db";

    private const string Resources = """
        <resources><primitive id="fence" class="stonith" type="fence_lab"/>
        <group id="web"><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="v">
        <nvpair id="v-ip" name="ip" value="10.77.0.100"/></instance_attributes></primitive>
        <primitive id="www" class="ocf" provider="heartbeat" type="nginx"><operations><op id="w" name="monitor" interval="5s"/></operations></primitive></group>
        <clone id="dbs"><meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"><instance_attributes id="d">
        <nvpair id="d-s" name="state" value="/run/db"/></instance_attributes></primitive></clone></resources>
        """;

    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    [Fact]
    public async Task A_running_Pacemaker_cluster_is_taken_over_and_given_back_without_touching_a_service()
    {
        LabCluster.SkipWhereImpossible("pacemakerd", "dpkg-repack");
        using var hosts = PackagedHosts.BeforeInstallation(3);
        await StartPacemakerAsync(hosts);
        var services = Nodes.Select(node => hosts.Run(Services, node)).ToList();

        foreach (var (change, manager) in new[] { ("2.", "mainstay-manager"), ("Back", "pacemaker") })
        {
            Type(hosts, "1.");
            Type(hosts, change);
            await hosts.UntilAsync(AllOnline);
            Type(hosts, "3.");
            Type(hosts, "4.");

            hosts.Run($"systemctl is-active {manager}", "all");
            await hosts.UntilAsync("crm_resource -O -r www | grep -q www_monitor_5000");
            Assert.DoesNotMatch("FAILED|unmanaged|maintenance", hosts.Run("crm_mon -1"));
            Assert.Equal(services, Nodes.Select(node => hosts.Run(Services, node)));
        }

        Assert.DoesNotContain("reboot", hosts.Lab.Lab("events"));
    }

    private static async Task StartPacemakerAsync(PackagedHosts hosts)
    {
        // Lab hosts reach no archive: their apt-get has the package under test, and what is installed now.
        hosts.Run($$"""
            { printf 'totem {\nversion: 2\ncluster_name: lab\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n'
              for n in 1 2 3; do printf "node {\nname: n$n\nnodeid: $n\nring0_addr: 10.77.0.$n\n}\n"; done; echo }
            } >/etc/corosync/corosync.conf
            mkdir /var/tmp/archive; cd /var/tmp/archive; dpkg-repack -d-Znone corosync pacemaker pacemaker-cli-utils || true
            cat >apt-get <<'END'
            #!/bin/sh -e
            case $2 in
            ./mainstay*) {{PackagedHosts.RemoveReference}}; dpkg --install {{PackagedHosts.Package}} ;;
            *) dpkg --force-depends --remove mainstay; dpkg --force-confold --install /var/tmp/archive/*.deb ;;
            esac
            END
            chmod +x apt-get; systemctl unmask corosync pacemaker; systemctl start pacemaker
            """, "all");
        await hosts.UntilAsync(AllOnline);
        hosts.Run($"crm_attribute -t rsc_defaults -n resource-stickiness -v 1; cibadmin --replace --scope resources --xml-text '{Resources}'");
        await hosts.UntilAsync("crm_resource --wait && crm_mon -1 | grep -qE '(Promoted|Masters):' && curl -s http://10.77.0.100/");
    }

    private static void Type(PackagedHosts hosts, string heading)
    {
        var lines = File.ReadAllText(Path.Combine(Repository.Root, "docs", "from-pacemaker.md")).Split("\n## ")
            .Single(section => section.StartsWith(heading, StringComparison.Ordinal))
            .Split('\n').Select(line => line.Trim().Split("# ", 2)).Where(line => line is ["one" or "each", _]).ToList();
        Assert.NotEmpty(lines);
        foreach (var line in lines)
        {
            foreach (var node in line[0] == "one" ? Nodes[..1] : Nodes) hosts.Run($"cd /var/tmp; PATH=/var/tmp/archive:$PATH; {line[1]}", node);
        }
    }
}
