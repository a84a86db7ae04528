using Mainstay.Hosts;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Tests.HostWork;

public sealed class NewMemberTests
{
    [Fact]
    public void A_new_member_can_manage_the_remote_nodes_but_no_host_outside_the_cluster()
    {
        using var hosts = new AskedHosts();
        using var session = new HostSession(hosts.Context("mainstay", TextWriter.Null), new HostOptions());
        session.Peers.Known.Change([hosts.Agent.As("n4"), hosts.Agent.As("edge"), hosts.Agent.As("outsider")]);
        hosts.Agent.Answer = """{"files":{"file":{"code":"deleted"}}}""";
        HostFile.Write(Path.Combine(hosts.Paths.CibDir, "cib.xml"), """
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
              <crm_config/><nodes/>
              <resources><primitive id="edge" class="ocf" provider="pacemaker" type="remote"/></resources>
              <constraints/>
            </configuration><status/></cib>
            """);

        new ClusterMembers(session).Equip(["n4"], admit: () => { });

        var introduction = Assert.Single(hosts.Calls("known_hosts_change.*"));
        Assert.Contains("edge", introduction);
        Assert.DoesNotContain("outsider", introduction);
    }
}
