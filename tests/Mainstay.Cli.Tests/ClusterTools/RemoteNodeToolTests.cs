using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Operations.Routines;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>The tools accept remote and guest nodes, although the section <c>nodes</c> has no entry for them.</summary>
public sealed class RemoteNodeToolTests
{
    private const string Remote = """<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>""";

    private const string Resources = Remote + """
        <primitive id="vm" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="vm-meta"><nvpair id="vm-node" name="remote-node" value="inside"/></meta_attributes></primitive>
        <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
        <bundle id="app"><podman image="i"/><network control-port="3121"/>
        <primitive id="inner" class="ocf" provider="heartbeat" type="Dummy"/></bundle>
        """;

    /// <summary>A recorded cluster with the remote node "far", the guest "inside" and the bundle "app".</summary>
    internal static string RecordedPath =>
        Path.Combine(Repository.Root, "tests", "Mainstay.Cli.Tests", "Transcripts", "Recorded", "guests.xml");

    [Fact]
    public void A_running_cluster_shows_owners_and_calls_nothing_unsupported()
    {
        using var manager = new FakeManager().Answer("GET /v1/cib?brief", File.ReadAllText(RecordedPath));
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.Equal(0, run.Run("crm_mon", "-1", "-r"));
        Assert.DoesNotContain("supported", run.Out, StringComparison.OrdinalIgnoreCase);

        run.With("CIB_file", RecordedPath);
        var fromBrief = run.Out.Split("Node List:")[1];
        Assert.Equal(0, run.Run("crm_mon", "-1", "-r"));
        Assert.Equal(run.Out.Split("Node List:")[1], fromBrief);
        Assert.Equal(0, run.Run("mainstay", "status", "--output-format=json"));
        var status = JsonNode.Parse(run.Out)!;
        Assert.Empty(status["unsupported"]!.AsArray());
        var owners = status["nodes"]!.AsArray().ToDictionary(node => (string)node!["name"]!, node => (string?)node!["owner"]);
        Assert.Equal("ash", owners["far"]);
        Assert.Null(owners["ash"]);
    }

    [Fact]
    public void A_routine_sees_only_members_as_hosts_and_a_bundle_as_one_service()
    {
        var view = RoutineView.Of(ClusterSnapshot.Read(XDocument.Load(RecordedPath), now: 1_800_000_000).State);
        Assert.Equal(["ash", "birch"], view.Nodes.Select(node => node.Name));
        Assert.Equal(["app", "cache", "far", "job", "vm"], view.Services.Select(service => service.Id).Order(StringComparer.Ordinal));
        var bundle = view.Services.Single(service => service.Id == "app");
        Assert.Equal(1, bundle.Primitives);
        Assert.Equal(["ash", "birch", "inside"], bundle.Nodes.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_metrics_have_the_kind_and_the_owner()
    {
        using var run = ToolRun.OnFile().With("CIB_file", RecordedPath);
        Succeed(run, "mainstay metrics");
        Assert.Contains("""mainstay_remote_node_connected{kind="remote",node="far",owner="ash"} 1""", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_takes_a_remote_node_without_a_warning()
    {
        using var run = ToolRun.OnFile();
        Assert.Equal(0, run.Run("cibadmin", "-C", "-o", "resources", "-X", Remote));
        Assert.Empty(run.Error);
    }

    [Theory]
    [InlineData("pcs node standby far far", "far", "standby")]
    [InlineData("pcs node standby --all", "inside", "standby")]
    [InlineData("pcs node maintenance inside", "inside", "maintenance")]
    [InlineData("pcs node attribute far rack=2", "far", "rack")]
    [InlineData("pcs node utilization inside cpu=2", "inside", "cpu")]
    [InlineData("crm node standby far", "far", "standby")]
    [InlineData("crm node maintenance inside", "inside", "maintenance")]
    [InlineData("crm node attribute far set rack 2", "far", "rack")]
    [InlineData("crm node utilization far set cpu 2", "far", "cpu")]
    [InlineData("crm_standby -N far -v on", "far", "standby")]
    [InlineData("crm_attribute -N app-0 -n rack -v 2", "app-0", "rack")]
    public void The_first_permanent_value_creates_an_entry_that_is_no_member(string line, string node, string name)
    {
        using var run = ToolRun.OnFile(Resources);
        Succeed(run, line);
        var entry = Assert.Single(XElement.Parse(run.Cib).Descendants("node"), entry => (string?)entry.Attribute("uname") == node);
        Assert.Equal("remote", (string?)entry.Attribute("type"));
        Assert.Equal(node, (string?)entry.Attribute("id"));
        Assert.Equal(name, (string?)Assert.Single(entry.Descendants("nvpair")).Attribute("name"));
    }

    [Theory]
    [InlineData("pcs node unstandby far")]
    [InlineData("pcs node unmaintenance --all")]
    [InlineData("pcs node attribute far")]
    [InlineData("crm node online inside")]
    [InlineData("crm node show far")]
    [InlineData("pcs resource ban web far")]
    [InlineData("pcs resource move-with-constraint web inside")]
    [InlineData("pcs resource clear web far")]
    [InlineData("pcs constraint location web prefers far")]
    [InlineData("crm resource ban web far")]
    [InlineData("crm resource move web inside")]
    [InlineData("crm_resource --ban -r web -N far")]
    [InlineData("mainstay explain far")]
    [InlineData("mainstay explain node inside")]
    public void Other_commands_know_the_node_and_create_no_entry(string line)
    {
        using var run = ToolRun.OnFile(Resources);
        Succeed(run, line);
        Assert.Equal(2, XElement.Parse(run.Cib).Descendants("node").Count());
    }

    [Theory]
    [InlineData("pcs node standby farr", "did you mean 'far'")]
    [InlineData("crm node delete far", "delete-remote")]
    [InlineData("pcs cluster node add-guest alpha web", "Cannot name the node 'alpha'")]
    public void A_mistake_is_refused_with_advice(string line, string advice)
    {
        using var run = ToolRun.OnFile(Resources);
        var words = line.Split(' ');
        Assert.NotEqual(0, run.Run(words[0], words[1..]));
        Assert.Contains(advice, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_connected_node_is_not_forgotten()
    {
        using var manager = new FakeManager().Answer("GET /v1/status", """
            {"node":"alpha","replica":"member","cibVersion":"0.1.0","nodes":[],
            "remoteNodes":[{"name":"far","kind":"remote","owner":"beta"}]}
            """);
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.NotEqual(0, run.Run("crm_node", "--force", "-R", "far"));
        Assert.Contains("far is connected to beta", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("set web key s3", "on inside and far, copy /var/lib/pacemaker/lrm/secrets/web/key and")]
    [InlineData("delete web key", "remove 'key' and its .sign file")]
    [InlineData("set inner key s3", "mounts /var/lib/pacemaker/lrm/secrets/inner")]
    [InlineData("set vm key s3", null)]
    public void A_change_of_a_secret_says_what_the_other_hosts_need(string line, string? advice)
    {
        var resources = Resources.Replace(Remote, "", StringComparison.Ordinal) + Remote;
        using var manager = new FakeManager()
            .Answer("GET /v1/cib", $"<cib><configuration><resources>{resources}</resources></configuration><status/></cib>")
            .Answer("POST /v1/secrets", """{"nodes":["alpha"]}""")
            .Answer("POST /v1/cib/operations", """{"version":"0.2.0","changed":true}""");
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Succeed(run, "cibsecret " + line);
        if (advice is null) Assert.Empty(run.Error);
        else Assert.Contains(advice, run.Error, StringComparison.Ordinal);
    }

    private static void Succeed(ToolRun run, string line)
    {
        var words = line.Split(' ');
        Assert.True(run.Run(words[0], words[1..]) == 0, run.Error);
    }
}
