using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core;

namespace Mainstay.Cli.Tests.Volumes;

/// <summary>The resources and the constraint of a volume.</summary>
public sealed class VolumeResourcesTests
{
    private static readonly VolumeSettings s_settings = new(
        "6f9619ff-8b86-d011-b42d-00c04fc964ff",
        new("node1", new(BackingKind.VolumeGroup, "vg0"), "192.0.2.1"),
        new("node2", new(BackingKind.File, "/srv/a \"b\""), "192.0.2.2"),
        1000,
        7800,
        "ext4",
        "/srv/data");

    private readonly ToolContext _context = new(
        "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain)
    {
        StandIns = [new VolumeCatalog()],
    };

    [Fact]
    public void A_volume_is_a_promotable_clone_that_other_nodes_do_not_probe()
    {
        var cib = Added();

        Assert.Equal(s_settings, VolumeIn(cib).Settings);
        Assert.Equal("data-clone", VolumeIn(cib).Service);
        var most = cib.Descendants("nvpair").Single(pair => pair.Attribute("name")?.Value == "clone-max");
        Assert.Equal("2", most.Attribute("value")?.Value);
        Assert.Equal("never", Assert.Single(cib.Descendants("rsc_location")).Attribute("resource-discovery")?.Value);
        Assert.Equal(["node1", "node2"], AllowedIn(cib));
    }

    [Fact]
    public void The_rule_follows_a_copy_to_another_node()
    {
        var cib = Added();
        var copy = new VolumeCopy("node3", new(BackingKind.Device, "/dev/sdb"), "192.0.2.3");

        var changed = new VolumeResources(_context, cib, "data").ReplaceCopy(VolumeIn(cib), "node1", copy);

        Assert.Equal(s_settings with { First = copy }, VolumeIn(changed).Settings);
        Assert.Equal(["node3", "node2"], AllowedIn(changed));
    }

    [Fact]
    public void A_removal_leaves_nothing()
    {
        var cib = new VolumeResources(_context, Added(), "data").Remove();

        Assert.Empty(cib.Descendants("resources").Elements());
        Assert.Empty(cib.Descendants("constraints").Elements());
    }

    private static ConfiguredVolume VolumeIn(XDocument cib) => Assert.Single(ConfiguredVolume.AllIn(cib.Descendants("resources").Single()));

    private static IEnumerable<string> AllowedIn(XDocument cib) =>
        cib.Descendants("expression").Select(test => test.Attribute("value")!.Value);

    private XDocument Added()
    {
        using var console = new PcsConsole();
        return new VolumeResources(_context, XDocument.Load(console.CibPath), "data").Add(s_settings).Cib;
    }

    private sealed class VolumeCatalog : IAgentCatalog
    {
        public IReadOnlyList<string> Standards() => ["ocf"];

        public IReadOnlyList<string> Providers() => ["mainstay"];

        public IReadOnlyList<string> Types(AgentStandard standard, string provider) => [VolumeNames.Agent];

        public IReadOnlyDictionary<AgentId, string> ShortDescriptions(IReadOnlyList<AgentId> agents) =>
            agents.ToDictionary(agent => agent, agent => agent.Type);

        public AgentMetadata? Describe(AgentId agent) => new()
        {
            Name = VolumeNames.Agent,
            Parameters = [new() { Name = VolumeParameters.Secret }, .. VolumeParameters.Write(s_settings).Select(Declare)],
            Actions = [new() { Name = "promote" }, new() { Name = "demote" }],
        };

        private static AgentParameter Declare((string Name, string Value) parameter) => new() { Name = parameter.Name };
    }
}
