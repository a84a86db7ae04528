using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Hosts;

namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>Runs the tools on the host of the remote node "far". A fake manager stands in for its daemon.</summary>
public sealed class OnRemoteHostTests : IDisposable
{
    private const string Write = "POST /v1/cib/operations";

    private readonly ScratchFolder _folder = new();
    private readonly FakeManager _daemon = new();
    private readonly XDocument _cib = XDocument.Load(RemoteNodeToolTests.RecordedPath);
    private readonly HostPaths _paths;
    private readonly ToolRun _run;

    public OnRemoteHostTests()
    {
        _paths = new HostPaths(PathOf("corosync.conf"), PathOf("state"), PathOf("run"), "far");
        HostFile.Write(_paths.OfAgent("mainstay-remote.enabled"), "");
        _run = ToolRun.OnSocket(_daemon.SocketPath);
        foreach (var (name, value) in _paths.Variables) _run.With(name, value!);
        _run.With("MAINSTAY_MANAGER_SOCKET", _daemon.SocketPath).With("HOME", _folder.Path);
        _daemon.Answer("GET /v1/fencing/history", "[]").Answer(Write, """{"version":"0.8.0","changed":true}""");
        Serve("far");
    }

    public void Dispose()
    {
        _run.Dispose();
        _daemon.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("mainstay status")]
    [InlineData("mainstay health")]
    [InlineData("mainstay check resilience")]
    [InlineData("cibadmin -Q")]
    public void Without_the_daemon_the_tools_say_how_to_start_it(string line)
    {
        _run.With("MAINSTAY_MANAGER_SOCKET", _paths.ManagerSocket);
        Assert.NotEqual(0, Type(line));
        Assert.Contains("systemctl start mainstay-remote", _run.Out + _run.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("cluster start", _run.Out + _run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mainstay health")]
    [InlineData("mainstay check resilience")]
    public void A_check_of_the_hosts_refers_to_a_member(string line)
    {
        Assert.NotEqual(0, Type(line));
        Assert.Contains($"run '{line}' on a member", _run.Out + _run.Error, StringComparison.Ordinal);
        Assert.DoesNotMatch("host invite|mainstay-ring|ring status", _run.Out + _run.Error);
    }

    [Fact]
    public void The_status_lists_the_daemons_of_a_remote_host()
    {
        Assert.Equal(0, Type("mainstay status"));
        Assert.Contains("mainstay-remote: active", _run.Out, StringComparison.Ordinal);
        Assert.DoesNotMatch("mainstay-ring|mainstay-manager", _run.Out);
    }

    [Fact]
    public void The_daemons_of_a_member_are_not_started()
    {
        Assert.Equal(1, Type("mainstay cluster start"));
        Assert.Contains("'systemctl start mainstay-remote'", _run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("far", "limited", 4)]
    [InlineData("far", "full", 0)]
    [InlineData("ash", "limited", 0)]
    public void Only_a_limited_node_refuses_to_explain(string node, string access, int exitCode)
    {
        _cib.Descendants("cluster_property_set").First().Add(
            XElement.Parse($"<nvpair id='access' name='remote-node-access' value='{access}'/>"));
        Serve(node);
        Assert.Equal(exitCode, Type("mainstay explain job"));
        Assert.Equal(exitCode != 0, _run.Error.Contains("run 'mainstay explain' on a member", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("mainstay node attribute far rack=7", "nodes")]
    [InlineData("mainstay resource meta job priority=7", "configuration")]
    public void An_attribute_is_written_with_the_scope_that_a_limited_node_may_use(string line, string scope)
    {
        Assert.Equal(0, Type(line));
        var request = _daemon.Requests.Single(request => request.StartsWith(Write, StringComparison.Ordinal));
        var body = JsonNode.Parse(request[Write.Length..])!;
        Assert.Equal(scope, (string?)body["scope"]);
        Assert.Equal(scope, XElement.Parse((string)body["xml"]!).Name);
    }

    [Theory]
    [InlineData("far", "It is a remote node, and its owner ash holds the connection.")]
    [InlineData("inside", "It is a guest node, and its owner ")]
    public void The_explanation_of_a_node_has_its_kind_and_its_owner(string node, string sentence)
    {
        Assert.Equal(0, Type($"mainstay explain node {node}"));
        Assert.Contains(sentence, _run.Out, StringComparison.Ordinal);
    }

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private void Serve(string node) => _daemon
        .Answer("GET /v1/status", $$"""{"node":"{{node}}","replica":"member","haveQuorum":true,"cibVersion":"0.7.82","nodes":[]}""")
        .Answer("GET /v1/cib", _cib.ToString())
        .Answer("GET /v1/cib?brief", _cib.ToString());

    private int Type(string line)
    {
        var words = line.Split(' ');
        return _run.Run(words[0], words[1..]);
    }
}
