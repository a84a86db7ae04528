using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>What the commands for members do with remote and guest nodes.</summary>
public sealed partial class RemoteHostTests
{
    [Theory]
    [InlineData("pcs cluster stop other far --force", "'mainstay resource disable far'")]
    [InlineData("pcs cluster stop inside", "'mainstay resource disable vm'")]
    [InlineData("pcs cluster start far", "'mainstay resource enable far'")]
    [InlineData("pcs cluster enable far", "'systemctl enable mainstay-remote' on far")]
    [InlineData("pcs cluster disable inside", "'systemctl disable mainstay-remote' on inside")]
    [InlineData("crm cluster stop far", "'mainstay resource disable far'")]
    [InlineData("crm cluster restart far", "'mainstay resource restart far'")]
    [InlineData("mainstay cluster rolling restart far", "'mainstay resource restart far'")]
    [InlineData("mainstay drill far", "'mainstay stonith fence far'")]
    [InlineData("mainstay drill inside", "'mainstay resource restart vm'")]
    [InlineData("pcs stonith fence inside", "the cluster fences inside by stopping vm")]
    [InlineData("pcs cluster node delete far", "'mainstay cluster node delete-remote far'")]
    [InlineData("pcs cluster node delete inside", "'mainstay cluster node delete-guest inside'")]
    [InlineData("pcs cluster node delete-guest far", "'mainstay cluster node delete-remote far'")]
    [InlineData("pcs cluster node delete-remote vm", "'mainstay cluster node delete-guest inside'")]
    [InlineData("pcs cluster node delete-remote other", "'mainstay cluster node delete other'")]
    [InlineData("pcs cluster node add-remote far", "far is a remote node")]
    [InlineData("pcs cluster node add-remote db", "'mainstay cluster node add-guest'")]
    public void A_command_for_another_kind_of_node_changes_nothing_and_names_the_right_one(string line, string advice)
    {
        AttachNodes();
        _manager.Answer("GET /v1/fencing/history", "[]");
        _manager.OnRequest += request =>
        {
            if (request.EndsWith("/fence", StringComparison.Ordinal)) _manager.DeniedText = request;
        };
        Type(line, exitCode: line.Contains("stonith", StringComparison.Ordinal) ? 4 : 1, advice);
        Assert.Empty(_steps);
        Assert.Empty(_other.Calls);
    }

    [Theory]
    [InlineData("add-remote far", "delete-remote far")]
    [InlineData("add-guest far vm", "delete-guest far")]
    public void A_deletion_names_the_constraints_that_stay(string addition, string deletion)
    {
        Run(addition, exitCode: 0);
        _cib.Descendants("constraints").Single().Add(
            XElement.Parse("<rsc_location id='ban' rsc='vm' node='far' score='-INFINITY'/>"),
            XElement.Parse("<rsc_location id='home' rsc='vm' node='here' score='1'/>"));
        Run(deletion, exitCode: 0, "'mainstay constraint delete ban' removes them");
    }

    [Fact]
    public void A_new_node_and_a_synchronization_name_the_secrets_that_are_not_copied()
    {
        _cib.Descendants("primitive").Single().Add(
            XElement.Parse("<instance_attributes id='set'><nvpair id='pair' name='key' value='lrm://'/></instance_attributes>"));
        _manager.Answer("POST /v1/secrets/sync", """{"nodes":["here"]}""");
        const string Advice = "on far, copy /var/lib/pacemaker/lrm/secrets/vm/key";
        Run("add-remote far", exitCode: 0, Advice);
        Type("cibsecret sync", exitCode: 0, Advice);
    }

    [Fact]
    public void The_end_of_the_cluster_clears_the_remote_hosts_and_names_those_that_remain()
    {
        AttachNodes();
        LeaveOnlyOtherMember();
        _cib.Descendants("resources").Single().Add(XElement.Parse("<primitive id='lost' class='ocf' provider='pacemaker' type='remote'/>"));

        Type("pcs cluster destroy --all", exitCode: 0, "far: the daemon is stopped and disabled, and the key is removed");

        Assert.Equal(["stop", "disable", "remove_file"], _steps);
        Assert.Contains("lost still has its daemon and the cluster's key", _text.ToString(), StringComparison.Ordinal);
        Assert.Contains("The guest inside still has the cluster's key", _text.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_end_of_the_cluster_leaves_a_host_alone_that_it_is_not_connected_to()
    {
        AttachNodes();
        AnswerStatus(ownerOfFar: null);
        LeaveOnlyOtherMember();
        Type("pcs cluster destroy --all", exitCode: 0, "far still has its daemon and the cluster's key");
        Assert.Empty(_steps);
    }

    [Fact]
    public void The_remote_hosts_stay_if_a_member_is_not_destroyed()
    {
        AttachNodes();
        LeaveOnlyOtherMember();
        _other.Answer = """{"error":"true"}""";
        Type("pcs cluster destroy --all", exitCode: 1);
        Assert.Empty(_steps);
    }

    [Fact]
    public void A_host_without_a_running_agent_is_told_the_unit_of_mainstay()
    {
        // A socket that is bound and does not listen refuses connections, and no other program can take its port.
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)closed.LocalEndPoint!).Port;
        new KnownHosts(_paths.AgentDir).Change([new KnownHost("silent", "127.0.0.1", port, "token")]);
        Run("add-remote silent", exitCode: 1, "'systemctl enable --now mainstay-node'");
    }

    // The process behind this host's socket is the test itself, so a command must never stop this host's manager.
    private void LeaveOnlyOtherMember() => HostFile.Write(_paths.CorosyncConf, """
        totem {
          cluster_name: c
        }
        nodelist {
          node {
            ring0_addr: 127.0.0.2
            name: other
            nodeid: 2
          }
        }
        """);

    private void AnswerStatus(string? ownerOfFar)
    {
        var status = JsonNode.Parse("""{"node":"here","replica":"member","cibVersion":"0.1.0","nodes":[]}""")!;
        status["remoteNodes"] = new JsonArray(new JsonObject { ["name"] = "far", ["kind"] = "remote", ["owner"] = ownerOfFar });
        _manager.Answer("GET /v1/status", status.ToJsonString());
    }

    private void AttachNodes()
    {
        _cib.Descendants("primitive").Single().Add(
            XElement.Parse("<meta_attributes id='meta'><nvpair id='guest' name='remote-node' value='inside'/></meta_attributes>"));
        _cib.Descendants("resources").Single().Add(
            XElement.Parse("<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>"),
            XElement.Parse("<primitive id='db' class='ocf' provider='heartbeat' type='Dummy'/>"));
        AnswerStatus(ownerOfFar: "other");
        Directory.CreateDirectory(_paths.RunDir);
        File.CreateSymbolicLink(_paths.ManagerSocket, _manager.SocketPath);
    }
}
