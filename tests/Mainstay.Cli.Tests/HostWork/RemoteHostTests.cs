using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tools;
using Mainstay.Client;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>Adds and deletes remote and guest nodes, with a fake manager and with recording agents as the hosts.</summary>
[Suite(Suite.Long)]
public sealed partial class RemoteHostTests : IDisposable
{
    private const string Write = "POST /v1/cib/operations";

    private const string Sound = """
        {"services":{"pacemaker_remote":{"installed":true}},"files":{"file":{"code":"written"}},"actions":{
        "pacemaker_remote start":{"code":"success"},"pacemaker_remote stop":{"code":"success"},
        "pacemaker_remote enable":{"code":"success"},"pacemaker_remote disable":{"code":"success"}}}
        """;

    private readonly ScratchFolder _folder = new();
    private readonly RecordingAgent _far = new() { Answer = Sound };
    private readonly RecordingAgent _other = new() { Answer = Sound };
    private readonly FakeManager _manager = new();
    private readonly StringWriter _text = new();
    private readonly HostPaths _paths;
    private readonly List<string> _steps = [];

    private readonly XElement _cib = XElement.Parse("""
        <cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
        <configuration><crm_config/><nodes><node id="1" uname="here"/><node id="2" uname="other"/></nodes>
        <resources><primitive id="vm" class="ocf" provider="heartbeat" type="Dummy"/></resources><constraints/></configuration>
        <status><node_state id="1" uname="here" in_ccm="true" crmd="online" join="member" expected="member">
        <lrm id="1"><lrm_resources/></lrm></node_state></status></cib>
        """);

    private bool _refusesWrite;
    private int _writesUntilOvertaken;

    public RemoteHostTests()
    {
        _paths = new HostPaths(PathOf("corosync.conf"), PathOf("state"), PathOf("run"), "here");
        File.WriteAllText(_paths.CorosyncConf, """
            totem {
              cluster_name: c
            }
            nodelist {
              node {
                ring0_addr: 127.0.0.3
                name: here
                nodeid: 1
              }
              node {
                ring0_addr: 127.0.0.2
                name: other
                nodeid: 2
              }
            }
            """);
        new KnownHosts(_paths.AgentDir).Change([_far.As("far"), _other.As("other")]);
        _manager.Answer("GET /v1/idle?timeout=3600", """{"idle":true,"transitionId":1}""");
        _manager.OnRequest = Serve;
    }

    public void Dispose()
    {
        _manager.Dispose();
        _far.Dispose();
        _other.Dispose();
        _text.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("add-remote far", "server")]
    [InlineData("add-guest far vm", "remote-addr")]
    public void The_host_is_prepared_before_the_cluster_learns_of_it(string command, string addressName)
    {
        Run(command, exitCode: 0);

        Assert.Equal(["check_host", "put_file", "enable", "start", "write"], _steps);
        var key = Convert.ToBase64String(File.ReadAllBytes(_paths.RemoteKey));
        Assert.Equal(key, KeySentTo(_other));
        Assert.Contains($"name=\"{addressName}\" value=\"127.0.0.1\"", _cib.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("add-remote far", 1)]
    [InlineData("add-remote far", 2)]
    [InlineData("add-guest far vm", 2)]
    public void A_host_is_prepared_once_although_the_trial_or_the_write_is_overtaken(string command, int overtaken)
    {
        _writesUntilOvertaken = overtaken;
        Run(command, exitCode: 0);
        Assert.Equal(["check_host", "put_file", "enable", "start", "write"], _steps);
        Assert.Contains("far", Definitions(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_deletion_ends_although_one_of_its_writes_is_overtaken(int overtaken)
    {
        Run("add-remote far", exitCode: 0);
        _writesUntilOvertaken = overtaken;
        Run("delete-remote far", exitCode: 0);
        Assert.DoesNotContain("far", Definitions(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_deletion_that_ends_during_the_stop_names_what_it_has_disabled()
    {
        _manager.Answer("GET /v1/idle?timeout=3600", """{"idle":false,"transitionId":1}""");
        Type("pcs resource delete vm", exitCode: 1, "has disabled vm");
    }

    [Fact]
    public void An_existing_key_goes_only_to_the_new_host()
    {
        HostFile.Write(_paths.RemoteKey, "key");
        Run("add-remote far", exitCode: 0);
        Assert.Empty(_other.Calls);
        Assert.Equal("key", File.ReadAllText(_paths.RemoteKey));
    }

    [Fact]
    public void The_key_of_another_member_is_not_replaced()
    {
        _other.Answer = """{"files":{"file":{"code":"conflict"}}}""";
        Run("add-remote far", exitCode: 1, "other has a key");
        Assert.Equal(["check_host"], _steps);
        Assert.False(File.Exists(_paths.RemoteKey));
    }

    [Theory]
    [InlineData("""{"services":{}}""", "is not installed")]
    [InlineData("""{"services":{"pacemaker_remote":{"installed":true},"corosync":{"running":true}}}""", "corosync runs there")]
    [InlineData("""{"services":{"pacemaker_remote":{"installed":true}},"cluster_configuration_exists":true}""", "files of a cluster")]
    public void A_host_that_is_not_free_is_left_alone(string answer, string complaint)
    {
        _far.Answer = answer;
        Run("add-remote far", exitCode: 1, complaint);
        Assert.Equal(["check_host"], _steps);
        Assert.False(File.Exists(_paths.RemoteKey));
    }

    [Theory]
    [InlineData("add-remote far 127.0.0.2", 1, "belongs to the member other")]
    [InlineData("add-remote far --wait=soon", 1, "soon")]
    [InlineData("add-guest far nothing", 1, "nothing")]
    [InlineData("add-remote stranger", 1, "--skip-offline")]
    [InlineData("add-remote far --dry-run", 0, "far")]
    public void Nothing_changes_before_all_is_checked(string command, int exitCode, string expected)
    {
        Run(command, exitCode, expected);
        Assert.Empty(_steps);
        Assert.False(File.Exists(_paths.RemoteKey));
    }

    [Fact]
    public void A_refused_write_puts_all_hosts_back()
    {
        _refusesWrite = true;
        Run("add-remote far", exitCode: 4, "rolled back");
        Assert.Equal(["check_host", "put_file", "enable", "start", "stop", "disable", "remove_file"], _steps);
        Assert.Contains(_other.Calls, call => call.StartsWith("/remote/remove_file", StringComparison.Ordinal));
        Assert.False(File.Exists(_paths.RemoteKey));
    }

    [Fact]
    public void A_daemon_that_does_not_start_keeps_the_node_out_of_the_cib()
    {
        _far.Answer = Sound.Replace("start\":{\"code\":\"success", "start\":{\"code\":\"fail", StringComparison.Ordinal);
        Run("add-remote far", exitCode: 1, "rolled back");
        Assert.Equal(["check_host", "put_file", "enable", "start", "stop", "disable", "remove_file"], _steps);
    }

    [Fact]
    public void A_skipped_host_is_named_with_the_work_that_is_left()
    {
        Run("add-remote stranger --skip-offline", exitCode: 0, "enable and start mainstay-remote (or pacemaker_remote) there");
        Run("delete-remote stranger", exitCode: 1, "--skip-offline");
        Assert.Empty(_steps);
        Run("delete-remote stranger --skip-offline", exitCode: 0, "stop and disable mainstay-remote (or pacemaker_remote) on stranger");
        Assert.DoesNotContain("stranger", Definitions(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("add-remote far --wait")]
    [InlineData("add-guest far vm --wait")]
    public void A_wait_fails_if_the_node_does_not_come_online_and_the_node_stays(string command)
    {
        Run(command, exitCode: 1, "mainstay explain far");
        Assert.Equal(["check_host", "put_file", "enable", "start", "write", "wait"], _steps);
    }

    [Theory]
    [InlineData("add-remote far", "delete-remote far", "write wait stop disable remove_file write")]
    [InlineData("add-remote far", "delete-remote far --no-stop", "write wait stop disable remove_file")]
    [InlineData("add-guest far vm", "delete-guest vm", "write wait write wait stop disable remove_file")]
    public void The_daemon_is_stopped_only_after_the_connection(string addition, string deletion, string steps)
    {
        Run(addition, exitCode: 0);
        _cib.Descendants("nodes").Single().Add(XElement.Parse("<node id='far' uname='far' type='remote'/>"));
        _cib.Descendants("constraints").Single().Add(XElement.Parse("<rsc_location id='ban' rsc='vm' node='far' score='-INFINITY'/>"));
        Run(deletion, exitCode: 0);
        Assert.Equal(steps.Split(' '), _steps);
        Assert.DoesNotContain("far", Definitions(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("delete-remote far", "is still in use")]
    [InlineData("delete-remote far --force", "is still in use")]
    [InlineData("delete-remote far --no-stop", "its daemon still runs")]
    public void The_daemon_of_a_node_that_stays_connected_is_not_stopped(string deletion, string complaint)
    {
        Run("add-remote far", exitCode: 0);
        _cib.Descendants("lrm_resources").Single().Add(XElement.Parse("""
            <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="far_last_0" operation_key="far_start_0" operation="start" call-id="5" interval="0" rc-code="0" op-status="0"
              transition-key="1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/></lrm_resource>
            """));
        Run(deletion, exitCode: 1, complaint);
        Assert.Equal(["write", "wait"], _steps);
    }

    [Fact]
    public void A_manager_is_not_taken_for_the_remote_daemon_that_would_have_the_same_socket()
    {
        Directory.CreateDirectory(_paths.RunDir);
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(_paths.ManagerSocket));
        listener.Listen();
        var host = new LocalHost(_paths);
        Assert.Equal(("mainstay-remote", host.Manager.SocketPath), (host.Remote.Name, host.Remote.SocketPath));
        Assert.True(host.Manager.IsRunning);
        Assert.False(host.Remote.IsRunning);
    }

    private static string? KeySentTo(RecordingAgent agent)
    {
        var call = agent.Calls.Single(call => call.StartsWith("/remote/put_file", StringComparison.Ordinal));
        return (string?)JsonNode.Parse(call[call.IndexOf('{', StringComparison.Ordinal)..(call.LastIndexOf('}') + 1)])!["file"]!["data"];
    }

    [GeneratedRegex("(?<=^/remote/)(check_host|put_file|remove_file)|(?<=pacemaker_remote )(start|stop|enable|disable)")]
    private static partial Regex StepPattern();

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private string Definitions() => string.Concat(_cib.Descendants("nodes").Concat(_cib.Descendants("resources")));

    private void Serve(string request)
    {
        NoteCalls();
        if (request.StartsWith("GET /v1/idle", StringComparison.Ordinal)) _steps.Add("wait");
        _manager.IsOvertaken = request == Write && --_writesUntilOvertaken == 0;
        if (request == Write && !_manager.IsOvertaken)
        {
            var body = JsonNode.Parse(_manager.Requests[^1][Write.Length..])!;
            var isTrial = (bool?)body["dryRun"] == true;
            _manager.DeniedText = _refusesWrite && !isTrial ? Write : null;
            if (isTrial || _refusesWrite) return;
            _steps.Add("write");
            _cib.Element("configuration")!.ReplaceWith(XElement.Parse((string)body["xml"]!));
        }

        _manager.Answer("GET /v1/cib", _cib.ToString()).Answer(Write, """{"version":"0.2.0","changed":true}""");
    }

    private void NoteCalls()
    {
        while (_far.Calls.TryDequeue(out var call))
        {
            if (StepPattern().Match(call) is { Success: true } step) _steps.Add(step.Value);
        }
    }

    private void Run(string command, int exitCode, string expected = "") => Type("pcs cluster node " + command, exitCode, expected);

    private void Type(string line, int exitCode, string expected = "")
    {
        _steps.Clear();
        _text.GetStringBuilder().Clear();
        var environment = _paths.Variables.ToDictionary(pair => pair.Name, pair => pair.Value, StringComparer.Ordinal);
        environment[ManagerClient.SocketVariable] = _manager.SocketPath;
        environment["HOME"] = _folder.Path;
        var words = line.Split(' ');
        var context = new ToolContext(words[0], _text, _text, TextReader.Null, environment.GetValueOrDefault, TerminalFacts.Plain)
        {
            StandIns = [new EveryAgent()],
        };
        var code = ToolRegistry.Run(context, words[1..]);
        NoteCalls();
        Assert.True(code == exitCode && _text.ToString().Contains(expected, StringComparison.Ordinal), $"exit code {code}: {_text}");
    }

    /// <summary>Describes every agent with the parameter of a connection.</summary>
    private sealed class EveryAgent : IAgentCatalog
    {
        public IReadOnlyList<string> Standards() => ["ocf"];

        public IReadOnlyList<string> Providers() => [];

        public IReadOnlyList<string> Types(AgentStandard standard, string provider) => [];

        public AgentMetadata? Describe(AgentId agent) => new() { Name = agent.Type, Parameters = [new() { Name = "server" }] };

        public IReadOnlyDictionary<AgentId, string> ShortDescriptions(IReadOnlyList<AgentId> agents) => new Dictionary<AgentId, string>();
    }
}
