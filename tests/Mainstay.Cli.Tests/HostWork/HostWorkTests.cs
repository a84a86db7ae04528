using System.Collections.ObjectModel;
using System.Text;
using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Cli.Tools;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Logins;
using Mainstay.Operations.Ring;
using Mainstay.Operations.Sites;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>Work on hosts, on a host whose files are in a folder and whose only peer is a recording agent.</summary>
public sealed class HostWorkTests : IDisposable
{
    private const string Here = "node {\n ring0_addr: 127.0.0.1\n name: here\n nodeid: 1\n}\n";
    private const string Other = "node {\n ring0_addr: 127.0.0.2\n name: other\n nodeid: 2\n}\n";
    private const string Done = """{"status":"ok","data":{"stdout":"done\n","stderr":"","code":0}}""";

    private readonly ScratchFolder _folder = new();
    private readonly RecordingAgent _agent = new();
    private readonly StringWriter _text = new();
    private readonly HostPaths _paths;
    private readonly Dictionary<string, string?> _environment;
    private readonly List<object> _standIns = [];

    public HostWorkTests()
    {
        _paths = new HostPaths(PathOf("corosync.conf"), PathOf("state"), PathOf("run"), "here");
        _environment = _paths.Variables.ToDictionary(pair => pair.Name, pair => pair.Value, StringComparer.Ordinal);
        _environment["HOME"] = _folder.Path;
        WriteConf("c", Here + Other);
    }

    public void Dispose()
    {
        _text.Dispose();
        _agent.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("other othre")]
    [InlineData("--all")]
    public void A_restart_stops_nothing_unless_all_hosts_answer(string nodes)
    {
        WriteConf("c", Other + "node {\n ring0_addr: 127.0.0.3\n name: othre\n nodeid: 3\n}\n");
        new KnownHosts(_paths.AgentDir).Change([_agent.As("other")]);

        Assert.Equal(1, Run("crm cluster restart " + nodes));

        Assert.Contains("othre", _text.ToString(), StringComparison.Ordinal);
        Assert.StartsWith("/remote/check_auth", Assert.Single(_agent.Calls), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("other", "{}", 0)]
    [InlineData("other othre --skip-offline", "{}", 0)]
    [InlineData("other", """{"error":"true"}""", 1)]
    public void A_restart_starts_the_nodes_however_the_stop_ends(string nodes, string answer, int exitCode)
    {
        new KnownHosts(_paths.AgentDir).Change([_agent.As("other")]);
        _agent.Answer = answer;

        Assert.Equal(exitCode, Run("crm cluster restart " + nodes));

        Assert.Equal(
            ["/remote/check_auth", "/remote/cluster_stop", "/remote/cluster_start"],
            _agent.Calls.Select(call => call.Split(' ')[0]).Distinct(StringComparer.Ordinal));
    }

    [Fact]
    public void A_restart_through_the_node_agent_starts_the_nodes_after_a_failed_stop()
    {
        LogInAsUser("""{"status":"ok","data":{"stdout":"","stderr":"Error: no answer\n","code":1}}""");

        Assert.Equal(1, Run("crm cluster restart --all"));

        Assert.Contains("""["cluster","start"]""", _agent.Calls.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_change_that_another_administrator_makes_after_the_reading_is_not_undone()
    {
        // The parser warns of the comment after the value, which gives the other administrator a moment to write.
        WriteConf("first # doubtful", Here);
        var reports = new ObservableCollection<Report>();
        reports.CollectionChanged += (_, _) => WriteConf("second", Here);
        var options = new HostOptions { Purpose = "cluster config uuid" };
        using var hosts = new HostSession(Context("mainstay", reports), options);

        var failure = Assert.Throws<CommandFailure>(() => new RingMaintenance(hosts).GenerateUuid());

        Assert.Equal("ring-configuration-differs", Assert.Single(failure.Reports).Code);
        Assert.Equal("second", _paths.ReadConf()!.ClusterName);
    }

    [Fact]
    public void Sync_refuses_a_file_that_is_not_utf8_before_it_sends_anything()
    {
        // In Latin-1, these letters are the bytes of two Chinese characters in GBK.
        WriteConf("\u00ca\u00fd\u00be\u00dd", Here + Other);
        File.WriteAllBytes(_paths.RingKey, PeerFiles.NewKey());
        new KnownHosts(_paths.AgentDir).Change([_agent.As("other")]);

        Assert.Equal(1, Run("mainstay cluster sync"));

        Assert.Contains("line 2 is not UTF-8", _text.ToString(), StringComparison.Ordinal);
        Assert.Equal(
            ["/remote/check_auth", "/remote/mainstay_claim", "/remote/mainstay_release"],
            _agent.Calls.Select(call => call.Split(' ')[0]));
    }

    [Theory]
    [InlineData("cluster remove -y other", """["cluster","node","remove","other"]&options=[]""")]
    [InlineData("cluster remove -F 127.0.0.2", """["cluster","node","remove","other"]&options=["--force"]""")]
    [InlineData("cluster remove -F here other", """["cluster","destroy"]&options=["--all","--yes"]""")]
    [InlineData("cluster stop other", """["cluster","stop","other"]&options=["--force"]""")]
    [InlineData("cluster start --all --wait=5", """["cluster","start"]&options=["--all","--wait=5"]""")]
    [InlineData("cluster disable", """["cluster","disable"]&options=[]""")]
    public void The_node_agent_does_the_work_of_crm_for_a_user_who_is_not_root(string line, string relayed)
    {
        LogInAsUser(Done);
        var before = File.ReadAllBytes(_paths.CorosyncConf);

        Assert.Equal(0, Run("crm " + line));

        Assert.Equal("/run_pcs command=" + relayed, Assert.Single(_agent.Calls));
        Assert.StartsWith("done\n", _text.ToString(), StringComparison.Ordinal);
        Assert.Equal(before, File.ReadAllBytes(_paths.CorosyncConf));
    }

    [Fact]
    public void A_restart_with_a_wrong_wait_stops_nothing()
    {
        LogInAsUser(Done);

        Assert.Equal(1, Run("crm cluster restart --all --wait=junk"));

        Assert.Empty(_agent.Calls);
    }

    [Fact]
    public void Options_without_effect_are_still_accepted()
    {
        LogInAsUser(Done);

        Assert.Equal(0, Run("crm cluster disable -V --future"));

        Assert.Single(_agent.Calls);
    }

    [Fact]
    public void A_removal_that_fails_in_the_node_agent_fails_in_crm()
    {
        LogInAsUser("""{"status":"ok","data":{"stdout":"","stderr":"Error: no quorum\n","code":1}}""");

        Assert.Equal(1, Run("crm cluster remove -y other"));

        Assert.Equal("Error: no quorum\n", _text.ToString());
    }

    [Theory]
    [InlineData("corosync link show", "mainstay cluster config show")]
    [InlineData("corosync link add here=127.0.0.3", "mainstay cluster link add here=127.0.0.3")]
    [InlineData("corosync link remove 0", "mainstay cluster link remove 0")]
    [InlineData("corosync pull other", "mainstay cluster corosync other")]
    [InlineData("cluster run true", "mainstay cluster run true")]
    [InlineData("cluster start --all other", "mainstay cluster start --all other")]
    [InlineData("cluster rename x", "mainstay cluster rename x")]
    [InlineData("sbd configure show", "mainstay stonith sbd config")]
    [InlineData("corosync reload", "corosync-cfgtool -R")]
    [InlineData("corosync status ring", "corosync-cfgtool -s")]
    [InlineData("corosync status cpg", "corosync-cpgtool -e")]
    [InlineData("corosync status qdevice", "corosync-qdevice-tool -sv")]
    public void A_command_of_crm_prints_what_its_twin_prints(string line, string twin)
    {
        var twinCode = Run(twin);
        var twinText = _text.ToString();

        Assert.Equal(Math.Min(1, twinCode), Run("crm " + line));

        Assert.NotEmpty(twinText);
        Assert.Equal(twinText, _text.ToString());
    }

    [Fact]
    public void A_site_gets_the_same_resources_from_crm_as_from_pcs()
    {
        using var pcs = new PcsConsole();
        var empty = File.ReadAllText(pcs.CibPath);
        _environment["CIB_file"] = pcs.CibPath;
        _standIns.Add(new BoothAgents());
        WriteConf("c", Here);

        Assert.Equal(0, Run("mainstay booth create ip 192.0.2.1"));
        var expected = pcs.Configuration;
        File.WriteAllText(pcs.CibPath, empty);
        var context = Context("crm");
        using var hosts = new HostSession(context, new HostOptions());
        new BoothResources(new BoothInstance(hosts)).Create(context, "192.0.2.1", hosts);

        Assert.Equal(6, expected.Descendants("op").Count());
        Assert.True(XNode.DeepEquals(expected, pcs.Configuration));
    }

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private void WriteConf(string cluster, string nodes) => File.WriteAllText(
        _paths.CorosyncConf, $"totem {{\n cluster_name: {cluster}\n}}\nnodelist {{\n{nodes}}}\n", Encoding.Latin1);

    private void LogInAsUser(string answer)
    {
        _standIns.Add(new CallingUser(CanChangeHost: false));
        new KnownHosts(PathOf(".pcs")).Change([_agent.As(AgentRelay.LocalAgent)]);
        _agent.Answer = answer;
    }

    private ToolContext Context(string tool, ICollection<Report>? reports = null) =>
        new(tool, _text, _text, TextReader.Null, _environment.GetValueOrDefault, TerminalFacts.Plain)
        {
            StandIns = _standIns,
            ReportSink = reports,
        };

    private int Run(string line)
    {
        _text.GetStringBuilder().Clear();
        var words = line.Split(' ');
        return ToolRegistry.Run(Context(words[0]), words[1..]);
    }

    /// <summary>Describes every agent with the parameters that the resources of booth have.</summary>
    private sealed class BoothAgents : IAgentCatalog
    {
        private readonly PcsConsole.TestAgents _usual = new();

        public IReadOnlyList<string> Standards() => _usual.Standards();

        public IReadOnlyList<string> Providers() => _usual.Providers();

        public IReadOnlyList<string> Types(AgentStandard standard, string provider) =>
            _usual.Types(standard, provider);

        public AgentMetadata? Describe(AgentId agent) => new()
        {
            Name = agent.Type,
            Parameters = [new() { Name = "ip" }, new() { Name = "config" }],
            Actions = _usual.Describe(new(AgentStandard.Ocf, "heartbeat", "IPaddr2"))!.Actions,
        };

        public IReadOnlyDictionary<AgentId, string> ShortDescriptions(IReadOnlyList<AgentId> agents) =>
            _usual.ShortDescriptions(agents);
    }
}
