using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// The configuration of a cluster of the profile <c>combined</c>. Its services are sticky, so that it takes no scheduler to say
/// whether one of them had to move.
/// </summary>
internal sealed class CombinedConfiguration
{
    public const string SbdDevice = "pills";

    /// <summary>The service whose parameters the administrators change.</summary>
    private const string EditedService = "db";

    private readonly CombinedSetup _setup;
    private readonly XElement _configuration;

    /// <summary>The levels of each host, each as a list of devices with commas.</summary>
    private readonly SortedDictionary<string, List<string>> _levels = new(StringComparer.Ordinal);

    /// <param name="scenario">What is simulated.</param>
    /// <param name="setup">The scenario's features.</param>
    /// <param name="plans">The ordinary services. Those of the features are added.</param>
    public CombinedConfiguration(ManagerScenario scenario, CombinedSetup setup, ServicePlans plans)
    {
        _setup = setup;
        AddServices(scenario, plans);
        AddFencing(scenario, plans);
        var cib = XElement.Parse(plans.ToXml(scenario.Nodes));
        _configuration = cib.Element("configuration")!;
        AddStickiness();
        if (setup.Has(CombinedFeature.Unprobed)) HideFromProbes(plans);
        if (setup.Has(CombinedFeature.FencingLevels)) AddLevels();
        if (setup.Has(CombinedFeature.Templates)) UseTemplates();
        Edits = [.. Settings.WithoutInterruption(), .. AddParameters()];
        if (setup.Has(CombinedFeature.TwoNode)) Edits.AddRange(Enumerable.Range(2, 3).Select(Settings.Token));
        if (setup.Has(CombinedFeature.Deletions)) Edits.Add(Settings.Extra(plans.MonitorSeconds));
        Xml = cib.ToString(SaveOptions.DisableFormatting);
    }

    public string Xml { get; }

    /// <summary>What the administrators change.</summary>
    public List<Setting> Edits { get; }

    private IEnumerable<XElement> Primitives => _configuration.Descendants("primitive");

    private static XElement Pair(string id, string name, string value) =>
        new("nvpair", new XAttribute("id", id), new XAttribute("name", name), new XAttribute("value", value));

    private void AddServices(ManagerScenario scenario, ServicePlans plans)
    {
        var hosts = scenario.Remote?.HostNames ?? [];
        for (var index = 0; index < plans.Services.Count; index++)
        {
            var service = plans.Services[index];
            if (service.Kind != ServiceKind.Single) plans.Services[index] = service with { Copies = scenario.Nodes + hosts.Count };
        }

        scenario.Remote?.AddHosts(plans);
        _setup.Bundle?.AddTo(plans);
        foreach (var host in hosts)
        {
            var id = $"{host}-svc";
            plans.AddSingle(id);
            plans.Locate(id, host, "INFINITY");
            plans.Homes[id] = host;
            if (_setup.Bundle is not null) plans.Locate(BundleSetup.Id, host, "-INFINITY", "never");
        }
    }

    private void HideFromProbes(ServicePlans plans)
    {
        var tops = plans.Services.Where(service => service.Kind != ServiceKind.Hopeless).Select(service => service.Top);
        var own = _configuration.Element("resources")!.Elements().Where(top => !top.Is("bundle") && !IsMachine(top));
        foreach (var id in tops.Intersect(own.Select(top => top.Id()!), StringComparer.Ordinal))
        {
            _configuration.Element("constraints")!.Add(XElement.Parse($"""
                <rsc_location id="{id}-unprobed" rsc="{id}" resource-discovery="never">
                  <rule id="{id}-unprobed-rule" score="0">{OutsideBundles(id)}</rule>
                </rsc_location>
                """));
        }

        // A rule that matched the nodes of a bundle would let the service run in its containers.
        static string OutsideBundles(string id) => string.Concat(Enumerable.Range(0, BundleSetup.ReplicasMax).Select(replica =>
            $"""<expression id="{id}-outside-{replica}" attribute="#uname" operation="ne" value="{BundleSetup.Id}-{replica}"/>"""));

        static bool IsMachine(XElement top) => top.Descendants("nvpair").Any(pair => pair.Value("name") == "remote-node");
    }

    private void AddFencing(ManagerScenario scenario, ServicePlans plans)
    {
        List<string> members = [.. Enumerable.Range(1, scenario.Nodes).Select(id => $"node{id}")];
        var remotes = scenario.Remote?.RemoteNames ?? [];
        List<string> all = [.. members, .. remotes];
        var hasWatchdogs = _setup.Has(CombinedFeature.Watchdogs);
        var canRemotesReset = hasWatchdogs && !_setup.Has(CombinedFeature.TwoNode);
        foreach (var host in all) _levels[host] = [];

        if (scenario.SelfFencing is { HasFenceDevice: true }) AddLevel(all, "fence_sim", "fence");
        else if (!canRemotesReset && remotes.Count > 0) AddLevel(remotes, "fence_sim", "fence");
        if (_setup.Has(CombinedFeature.FencingLevels)) AddLevel(all, "fence_strip", "strip-a", "strip-b");
        if (_setup.Has(CombinedFeature.SbdDisks)) AddLevel(members, "fence_sbd", SbdDevice);
        if (hasWatchdogs) all.ForEach(host => _levels[host].Add("watchdog"));

        void AddLevel(List<string> targets, string agent, params string[] devices)
        {
            foreach (var device in devices) plans.AddDevice(device, agent, targets);
            foreach (var target in targets) _levels[target].Add(string.Join(',', devices));
        }
    }

    private void AddStickiness()
    {
        if (_configuration.Element("rsc_defaults") is null) _configuration.Add(new XElement("rsc_defaults"));
        var set = new XElement("meta_attributes", new XAttribute("id", "sticky"), Pair("stickiness", "resource-stickiness", "1000"));
        _configuration.Element("rsc_defaults")!.Add(set);
    }

    private void AddLevels()
    {
        var levels = _levels.SelectMany(host => host.Value.Select((devices, index) => XElement.Parse(
            $"<fencing-level id='level-{host.Key}-{index + 1}' target='{host.Key}' index='{index + 1}' devices='{devices}'/>")));
        _configuration.Add(new XElement("fencing-topology", levels));
    }

    /// <summary>Gives each agent a template. That of a fence agent also has the parameters, which its devices have in common.</summary>
    private void UseTemplates()
    {
        // A connection that has its agent from a template defines no node (spec/cib-model.md section 7.8).
        var primitives = Primitives.Where(primitive => primitive.Value("type") != "remote");
        foreach (var users in primitives.GroupBy(primitive => primitive.Value("type"), StringComparer.Ordinal).ToList())
        {
            var id = $"{users.Key}-template";
            var first = users.First();
            var isDevice = first.Value("class") == "stonith";
            var template = new XElement("template", first.Attributes(), isDevice ? first.Elements() : null);
            template.SetAttributeValue("id", id);
            _configuration.Element("resources")!.AddFirst(template);
            foreach (var user in users)
            {
                user.ReplaceAttributes(new XAttribute("id", user.Id()!), new XAttribute("template", id));
                if (isDevice) user.RemoveNodes();
            }
        }
    }

    /// <summary>Adds the parameters to one service or to its template, and returns the settings that change them.</summary>
    private List<Setting> AddParameters()
    {
        var service = Primitives.First(primitive => primitive.Id() == EditedService);
        var owner = _configuration.Descendants("template").FirstOrDefault(found => found.Id() == service.Value("template")) ?? service;
        var users = Primitives.Where(primitive => primitive == owner || primitive.Value("template") == owner.Id());
        string[] names = [SimAgentType.FixedParameter, SimAgentType.ReloadableParameter];
        owner.Add(new XElement("instance_attributes", new XAttribute("id", "parameters"), names.Select(name => Pair(name, name, "0"))));
        List<Setting> settings = [Settings.Parameter(SimAgentType.FixedParameter, [.. users.Select(user => user.Id()!)])];
        if (_setup.Has(CombinedFeature.Reloads)) settings.Add(Settings.Parameter(SimAgentType.ReloadableParameter, interrupts: []));
        return settings;
    }
}
