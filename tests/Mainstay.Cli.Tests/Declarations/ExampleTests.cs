using Mainstay.Agents;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Tests.Declarations;

/// <summary>Runs the examples of the commands that work on a file, each on a copy of one small cluster.</summary>
public sealed class ExampleTests : IDisposable
{
    private const string Empty = """
        <cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
          <configuration>
            <crm_config/>
            <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
            <resources/>
            <constraints/>
          </configuration>
          <status/>
        </cib>
        """;

    private const string Shop = """
        resource create address ocf:heartbeat:IPaddr2 ip=192.0.2.10 op monitor interval=10s --group web
        resource create server ocf:pacemaker:Dummy --group web
        resource create mail ocf:pacemaker:Dummy
        resource create backup ocf:pacemaker:Dummy
        resource create cache ocf:pacemaker:Stateful
        resource create db ocf:pacemaker:Stateful promotable
        resource create vm ocf:pacemaker:Dummy
        resource bundle create app container podman image=shop/app
        cluster node add-remote edge1 192.0.2.51
        cluster node add-guest guest1 vm
        stonith create ipmi1 fence_ipmilan ip=192.0.2.101 pcmk_host_list=node1
        stonith create pdu fence_ipmilan ip=192.0.2.102 "pcmk_host_list=node1 node2 node3"
        stonith level add 2 node1 pdu
        constraint location web prefers node1=50
        constraint order mail then backup
        constraint colocation add backup with mail
        constraint ticket add shop mail
        resource defaults update resource-stickiness=1
        resource op defaults update timeout=30s
        property set maintenance-mode=false
        tag create office mail backup
        alert create path=/bin/true id=ops
        alert recipient add ops value=ops@example.com
        acl role create viewer read xpath /cib
        acl role create operator write xpath /cib
        acl user create ann viewer
        acl group create support viewer
        """;

    // They need a running manager, the files of booth, or what is not supported.
    private static readonly string[] s_notOnFile = ["health", "booth ", "config checkpoint", "stonith update-scsi-devices"];

    private readonly ScratchFolder _folder = new();

    /// <summary>The commands whose examples these tests run on a CIB file.</summary>
    internal static IEnumerable<PcsCommand> OnCibFile => Declared.Pcs
        .Where(command => command.IsEdit || command.Permission == CommandPermission.Configure)
        .Where(command => !s_notOnFile.Any(start => command.Name.StartsWith(start, StringComparison.Ordinal)));

    /// <summary>The commands whose examples these tests run on a corosync.conf.</summary>
    internal static IEnumerable<PcsCommand> OnRingFile => Declared.Pcs
        .Where(command => command.Name != "cluster setup")
        .Where(command => command.Options.Any(option => option.Name == "corosync_conf"));

    private string Cib => Path.Combine(_folder.Path, "cib.xml");

    [Fact]
    public void The_examples_work_and_have_the_declared_effect()
    {
        File.WriteAllText(Cib, Empty);
        foreach (var line in Shop.Split('\n'))
        {
            var (code, text) = Run(Declared.Split(line));
            Assert.True(code == 0, $"{line}: {text}");
        }

        var shop = File.ReadAllText(Cib);
        var commands = OnCibFile.ToList();
        Assert.True(commands.Count > 140);
        Declared.AssertNone(
            from command in commands
            from example in command.Examples
            let problem = ProblemOf(command, example, shop)
            where problem is not null
            select $"{example.Line}: {problem}");
    }

    [Fact]
    public void The_examples_for_the_ring_work_on_a_file()
    {
        var conf = Path.Combine(_folder.Path, "corosync.conf");
        void Do(string line)
        {
            var (code, text) = Declared.Run("pcs", ["--corosync_conf", conf, .. Declared.Split(line)]);
            Assert.True(code == 0, $"{line}: {text}");
        }

        var commands = OnRingFile.ToList();
        Assert.True(commands.Count > 10);
        foreach (var command in commands)
        {
            var nodes = Enumerable.Range(1, 3).Select(node => $"node{node} addr=10.0.0.{node} addr=10.0.1.{node}");
            Do($"cluster setup shop {string.Join(' ', nodes)} --no-cluster-uuid --overwrite");
            if (command.Name != "quorum device add") Do("quorum device add model net host=arbiter algorithm=ffsplit");
            foreach (var example in command.Examples) Do(example.Line);
        }
    }

    [Theory]
    [InlineData("property set maintenance-mode=true", true)]
    [InlineData("resource defaults update priority=1", true)]
    [InlineData("resource defaults", false)]
    [InlineData("constraint location", false)]
    [InlineData("property defaults", false)]
    public void Only_an_edit_begins_a_missing_file(string line, bool begins)
    {
        var (_, text) = Run(line.Split(' '));

        Assert.Equal(begins, text.Contains("beginning with an empty configuration", StringComparison.Ordinal));
        Assert.Equal(begins, File.Exists(Cib));
    }

    public void Dispose() => _folder.Dispose();

    private string? ProblemOf(PcsCommand command, CommandExample example, string shop)
    {
        File.WriteAllText(Cib, shop);
        string[] words = [.. Declared.Split(example.Line).Where(word => word is not ("-f" or "plan.xml" or "--wait"))];
        var (code, text) = Run(command.IsEdit ? [.. words, "--dry-run"] : words);
        if (code != 0) return text;
        if (File.ReadAllText(Cib) != shop) return "it has changed the file";
        var isOldListing = command.Pattern[^1] is ["show"];
        return !isOldListing && text.Contains("Deprecation Warning", StringComparison.Ordinal) ? text : null;
    }

    private (int Code, string Text) Run(string[] words) => Declared.Run("pcs", ["-f", Cib, .. words], new ShopAgents());

    /// <summary>The agents that the examples name, with the parameters that they use.</summary>
    private sealed class ShopAgents : IAgentCatalog
    {
        private static readonly Dictionary<string, string[]> s_parameters = new(StringComparer.Ordinal)
        {
            ["ocf:heartbeat:IPaddr2"] = ["ip", "cidr_netmask"],
            ["ocf:pacemaker:Dummy"] = [],
            ["ocf:pacemaker:Stateful"] = [],
            ["ocf:pacemaker:remote"] = ["server"],
            ["stonith:fence_ipmilan"] = ["ip", "username", "password"],
        };

        private static readonly string[] s_actions = ["start", "stop", "monitor", "promote", "demote"];

        public IReadOnlyList<string> Standards() => ["ocf", "stonith"];

        public IReadOnlyList<string> Providers() => ["heartbeat", "pacemaker"];

        public IReadOnlyList<string> Types(AgentStandard standard, string provider) =>
        [
            .. s_parameters.Keys.Select(name => name.Split(':'))
                .Where(parts => parts.Length == 2 ? standard == AgentStandard.Stonith : parts[1] == provider)
                .Select(parts => parts[^1]),
        ];

        public AgentMetadata? Describe(AgentId agent)
        {
            if (!s_parameters.TryGetValue(agent.ToString(), out var names)) return null;
            return new AgentMetadata
            {
                Name = agent.Type,
                Parameters = [.. names.Select(name => new AgentParameter { Name = name })],
                Actions = [.. s_actions.Select(name => new AgentAction { Name = name })],
            };
        }

        public IReadOnlyDictionary<AgentId, string> ShortDescriptions(IReadOnlyList<AgentId> agents) =>
            agents.ToDictionary(agent => agent, agent => agent.Type);
    }
}
