using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Quorum;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Tests.Health;

/// <summary>A healthy cluster with the fence device "power" and the service "web" on n1. Tests give it defects.</summary>
internal sealed class SampleCluster
{
    public const long Start = 1_800_000_000_000;
    public const string Agent = "ocf:heartbeat:Dummy";

    public SampleCluster(int size = 3)
    {
        var names = Enumerable.Range(1, size).Select(number => $"n{number}").ToList();
        Cib = XElement.Parse($"""
            <cib validate-with="pacemaker-4.0" crm_feature_set="3.20.0" epoch="1" admin_epoch="0" num_updates="0"
                 have-quorum="1" dc-uuid="n1">
              <configuration>
                <crm_config><cluster_property_set id="options"/></crm_config>
                <nodes>{string.Concat(names.Select(NodeXml))}</nodes>
                <resources>
                  <primitive id="power" class="stonith" type="fence_test"><instance_attributes id="power-set"/></primitive>
                  <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
                    <instance_attributes id="web-set"/><meta_attributes id="web-meta"/>
                    <operations><op id="web-monitor" name="monitor" interval="10s"/></operations>
                  </primitive>
                </resources>
                <constraints/>
                <rsc_defaults>
                  <meta_attributes id="usual"><nvpair id="threshold" name="migration-threshold" value="INFINITY"/></meta_attributes>
                </rsc_defaults>
              </configuration>
              <status>{string.Concat(names.Select(StateXml))}</status>
            </cib>
            """);
        Set("web-set", "password", "lrm://");
        Record("start", result: 0);
        Monitor(result: 0);
        Votes = new PresentVotes(names.ToDictionary(name => name, _ => 1), size, size == 2 ? 1 : (size / 2) + 1);
        Hosts = names.ToDictionary(name => name, name => new InspectedHost(name, SoundHost(names), null, 0));
    }

    public XElement Cib { get; }

    public long Now { get; set; } = Start;

    public PresentVotes Votes { get; set; }

    public bool IsBusy { get; set; }

    public bool HasQuorumDevice { get; set; }

    public MissingArbiter? Arbiter { get; set; }

    public List<OutsideMember> Outside { get; } = [];

    public List<BrokenLink> BrokenLinks { get; } = [];

    public List<FencingEvent> Fencing { get; } = [];

    public List<FencingProblem> FencingProblems { get; } = [];

    public Dictionary<string, InspectedHost> Hosts { get; }

    public List<ReadinessIssue> Issues { get; } = [];

    public List<UnitWatch> Units { get; } = [];

    public List<Operations.ServiceFiles.SurveyedFiles> Files { get; } = [];

    public List<DatabaseFacts> Databases { get; } = [];

    public List<VolumeFacts> Volumes { get; } = [];

    public ClusterReadiness Readiness => ClusterReadiness.None with { Checked = [.. Hosts.Keys], Issues = Issues, Units = Units };

    public ClusterFacts Facts => SeenFrom("n1");

    public ClusterFacts SeenFrom(string node) => new(CibDocument.FromRoot(new XElement(Cib)), Now)
    {
        Status = new ManagerStatus
        {
            Node = node,
            Replica = "member",
            CibVersion = "0.1.0",
            FencingProblems = FencingProblems,
            Transition = new() { IsRunning = IsBusy },
        },
        Ring = new RingFacts(Votes, BrokenLinks, null) { Arbiter = Arbiter },
        HasQuorumDevice = HasQuorumDevice,
        Fencing = Fencing,
        Databases = Databases,
        Volumes = Volumes,
    };

    public HealthMemory Survey() => HealthMemory.Empty with
    {
        Survey = HealthSurvey.Of(Facts, [.. Hosts.Values], Readiness) with
        {
            Outside = Outside.Count > 0 ? Outside : null,
            Files = Files,
        },
    };

    public HealthReport Check() => HealthRules.Evaluate(Facts, Survey());

    public XElement Find(string id) => Cib.Descendants().First(element => (string?)element.Attribute("id") == id);

    public void Set(string set, string name, string value)
    {
        Find(set).Add(XElement.Parse($"<nvpair id='{set}-{name}' name='{name}' value='{value}'/>"));
        Cib.SetAttributeValue("epoch", (int)Cib.Attribute("epoch")! + 1);
    }

    public void Constrain(string xml) => Cib.Descendants("constraints").Single().Add(XElement.Parse(xml));

    public void Change(string node, Func<HostInspection, HostInspection> change) =>
        Hosts[node] = Hosts[node] with { Inspection = change(Hosts[node].Inspection!) };

    public void SetDigest(string node, string key, string? digest) =>
        Change(node, host => host with { Digests = new Dictionary<string, string?>(host.Digests) { [key] = digest } });

    /// <summary>Makes an operation the last one of "web" on n1. It ended a minute before <see cref="Start"/>.</summary>
    public void Record(string operation, int result) => Cib.Descendants("lrm_resources").First().ReplaceNodes(XElement.Parse($"""
        <lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">
          <lrm_rsc_op id="web_last_0" operation_key="web_{operation}_0" operation="{operation}" call-id="5" interval="0"
                      rc-code="{result}" op-status="0" last-rc-change="{(Start / 1000) - 60}"
                      transition-key="1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                      transition-magic="0:{result};1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
        </lrm_resource>
        """));

    /// <summary>Gives "web" on n1 the result of a recurring monitor, which first came a minute before <see cref="Start"/>.</summary>
    public void Monitor(int result, int intervalMs = 10_000)
    {
        var history = Cib.Descendants("lrm_resource").First();
        history.Elements().Where(entry => (string?)entry.Attribute("operation") == "monitor").Remove();
        history.Add(XElement.Parse($"""
            <lrm_rsc_op id="web_monitor_{intervalMs}" operation_key="web_monitor_{intervalMs}" operation="monitor" call-id="6"
                        interval="{intervalMs}" rc-code="{result}" op-status="0" last-rc-change="{(Start / 1000) - 60}"
                        transition-key="2:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                        transition-magic="0:{result};2:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
            """));
    }

    /// <summary>Lets the monitor of "web" fail as the manager records that: its last success stays beside the failure.</summary>
    public void FailMonitor()
    {
        var failure = new XElement(Find("web_monitor_10000"));
        failure.SetAttributeValue("id", "web_last_failure_0");
        failure.SetAttributeValue("rc-code", 7);
        failure.SetAttributeValue("transition-magic", "0:7;2:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa");
        failure.SetAttributeValue("last-rc-change", (Start / 1000) - 30);
        Find("web_monitor_10000").AddAfterSelf(failure);
    }

    /// <summary>Takes a node out of the cluster without notice. A node that has been fenced keeps no history.</summary>
    public void Lose(string node, bool isFenced = false)
    {
        var state = Cib.Descendants("node_state").Single(element => (string?)element.Attribute("id") == node);
        state.SetAttributeValue("in_ccm", "false");
        state.SetAttributeValue("crmd", "offline");
        state.SetAttributeValue("join", "down");
        if (!isFenced) return;
        state.SetAttributeValue("expected", "down");
        state.Descendants("lrm_resource").Remove();
    }

    private static string NodeXml(string name) =>
        $"<node id='{name}' uname='{name}'><instance_attributes id='{name}-set'/></node>";

    private static string StateXml(string name) =>
        $"<node_state id='{name}' uname='{name}' in_ccm='true' crmd='online' join='member' expected='member'>"
        + $"<lrm id='{name}'><lrm_resources/></lrm></node_state>";

    private static HostInspection SoundHost(List<string> nodes) => new()
    {
        Time = Start,
        Version = "1.0.0",
        RingDigest = "ring",
        Daemons = [new DaemonState("mainstay-ring", IsEnabled: true, IsOutdated: false)],
        FreeBytes = new Dictionary<string, long> { ["/var/lib/mainstay"] = 1L << 34 },
        Digests = new Dictionary<string, string?> { [Agent] = "a", ["stonith:fence_test"] = "b", ["web/password"] = "c" },
        BrokenLinks = [],
        Devices = [new DeviceCheck("power", "settings", Start, nodes, Problem: null)],
    };
}
