using System.Xml.Linq;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Predictions;

/// <summary>Draws a cluster: its size, quorum, fencing, services and constraints. Many of them have a flaw.</summary>
internal sealed class JudgedCluster
{
    // The longest wait for a watchdog, with a quorum device and slow clocks, fits into this time.
    private const int PatienceMs = 180_000;
    private const int QuietMs = 3000;

    private static readonly string[] s_policies = ["stop", "stop", "stop", "freeze", "demote", "ignore"];
    private readonly Prng _random;
    private readonly int _nodes;
    private readonly XElement _configuration;

    public JudgedCluster(ulong seed, TextWriter? trace, bool needsUtilization)
    {
        _random = new Prng(seed, stream: 1);
        _nodes = 2 + _random.Below(4);
        var hasArbiter = _nodes % 2 == 0 && OneIn(2);
        var hasWatchdogs = OneIn(5);
        Plans.Options["no-quorum-policy"] = s_policies[_random.Below(s_policies.Length)];
        if (hasWatchdogs) Plans.Options[SelfFencingFaults.Option] = SelfFencingFaults.Automatic;
        AddServices();
        var cib = XElement.Parse(Plans.ToXml(_nodes));

        // The seeds of past wrong predictions depend on their timing, which the probes after a maintenance would change.
        foreach (var provider in cib.Descendants("primitive").Attributes("provider")) provider.Value = "sim";
        _configuration = cib.Element("configuration")!;
        if (!hasWatchdogs || OneIn(3)) AddFencing();
        AddConstraints();
        new RareSettings(_configuration, new Prng(seed, stream: 5)).Add(needsUtilization);
        trace?.WriteLine(cib);
        Cluster = new SimCluster(_nodes, cib.ToString(SaveOptions.DisableFormatting), (int)seed)
        {
            IsLogging = trace is not null,
            Trace = trace,
            IsTwoNode = _nodes == 2 && !hasArbiter,
        };
        if (hasArbiter) Cluster.Ring.Device = new SimQuorumDevice(_nodes);
        if (hasWatchdogs) AddWatchdogs(hasArbiter);
        Equip(seed);
    }

    public SimCluster Cluster { get; }

    public ServicePlans Plans { get; } = new();

    /// <summary>The ids of the fence devices.</summary>
    public List<string> Devices { get; } = [];

    /// <summary>The nodes whose managers run.</summary>
    public List<SimNode> Members => Cluster.Nodes.FindAll(node => node.IsRunning);

    /// <summary>Whether a node is left that has quorum or needs none.</summary>
    public bool CanAct =>
        Members.Exists(node => Cluster.Ring.IsQuorate(node) || Plans.Options["no-quorum-policy"] == "ignore");

    private IEnumerable<string> NodeNames => Enumerable.Range(1, _nodes).Select(number => $"node{number}");

    /// <summary>Runs until nothing happens any more. Returns false if the patience ends first.</summary>
    public bool RunToRest()
    {
        // Without quorum, the whole time passes, because a watchdog may still reset an idle node.
        for (var waited = 0; waited < PatienceMs; waited += QuietMs)
        {
            Cluster.RunFor(QuietMs);
            if (CanAct && !Cluster.Ring.IsSilent && Cluster.IsIdle()) return true;
        }

        return false;
    }

    private bool OneIn(int count) => _random.Below(count) == 0;

    private void Add(string section, string xml)
    {
        if (_configuration.Element(section) is null) _configuration.Add(new XElement(section));
        _configuration.Element(section)!.Add(XElement.Parse(xml));
    }

    private void AddServices()
    {
        Plans.AddSingle("db");
        if (OneIn(3)) Plans.AddGroup("grp", "ip", "web");
        if (OneIn(4)) Plans.AddPromotable("pg", notifies: OneIn(3), address: "vip");
        if (OneIn(5)) Plans.AddMigratable("vm", _nodes);
        if (OneIn(3))
        {
            Plans.AddSingle("tail");
            Plans.Follow("tail", "db");
        }

        if (OneIn(5))
        {
            Plans.AddClone("net", isInterleaved: true);
            Plans.AddClone("app", isInterleaved: OneIn(2), after: "net");
        }
    }

    private void AddFencing()
    {
        AddDevice("power");
        if (!OneIn(3)) return;
        AddDevice("spare");
        foreach (var node in NodeNames.Where(_ => OneIn(2)))
        {
            string[] levels = OneIn(2) ? ["power", "spare"] : ["power,spare"];
            foreach (var (index, devices) in levels.Index())
            {
                Add("fencing-topology", $"""
                    <fencing-level id="{node}-level{index}" target="{node}" index="{index + 1}" devices="{devices}"/>
                    """);
            }
        }
    }

    private void AddDevice(string id)
    {
        var hosts = NodeNames.ToList();
        if (OneIn(4)) hosts.RemoveAt(_random.Below(hosts.Count));
        var meta = OneIn(12) ? $"<nvpair id='{id}-provides' name='provides' value='unfencing'/>" : "";
        Add("resources", $"""
            <primitive id="{id}" class="stonith" type="fence_sim">
              <meta_attributes id="{id}-meta">{meta}</meta_attributes>
              <instance_attributes id="{id}-parameters">
                <nvpair id="{id}-hosts" name="pcmk_host_list" value="{string.Join(',', hosts)}"/>
              </instance_attributes>
            </primitive>
            """);
        Devices.Add(id);
    }

    private void AddConstraints()
    {
        var services = Plans.Services.Select(service => service.Top).Distinct(StringComparer.Ordinal).ToList();
        foreach (var id in services.Concat(Devices))
        {
            foreach (var node in NodeNames.Where(_ => OneIn(5)))
            {
                var score = OneIn(2) ? "-INFINITY" : "100";
                Add("constraints", $"<rsc_location id='{id}-on-{node}' rsc='{id}' node='{node}' score='{score}'/>");
            }
        }

        if (services.Contains("grp") && OneIn(3))
        {
            Add("constraints", "<rsc_colocation id='apart' rsc='grp' with-rsc='db' score='-INFINITY'/>");
        }

        Add("rsc_defaults", $"""
            <meta_attributes id="rsc-defaults">
              <nvpair id="rsc-defaults-resource-stickiness" name="resource-stickiness" value="{_random.Below(2)}"/>
            </meta_attributes>
            """);
    }

    // Short timeouts keep the time small that a judge has to wait for a reset.
    private void AddWatchdogs(bool hasArbiter)
    {
        var setup = SelfFencingSetup.Draw(_random, _nodes) with
        {
            HasQuorumDevice = hasArbiter,
            TimeoutMs = 5000,
            TokenMs = 1000,
        };
        setup.Equip(Cluster);
    }

    private void Equip(ulong seed)
    {
        // A prediction must not count on the return of a fenced host.
        foreach (var node in Cluster.Nodes) node.RestartsAfterFencing = false;
        Cluster.Devices.RevivesHosts = false;
        Cluster.Scores = new PromotionScores(Cluster, new Prng(seed, stream: 4));
        Cluster.Shared.UnionWith(Devices);
        foreach (var service in Plans.Services)
        {
            if (service.Kind != ServiceKind.Single) Cluster.Shared.Add(service.Id);
            if (service.Kind == ServiceKind.Promotable) Cluster.Scores.Resources.Add(service.Id);
        }
    }
}
