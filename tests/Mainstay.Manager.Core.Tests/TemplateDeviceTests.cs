using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The manager reads fence devices with their templates and references.</summary>
public sealed class TemplateDeviceTests
{
    [Theory]
    [InlineData(HelloCommand.Release4Protocol, false)]
    [InlineData(HelloCommand.RemoteProtocol, true)]
    public void A_corrected_template_ends_the_pause_of_fencing_unless_an_older_member_would_disagree(int protocol, bool stillWaits)
    {
        var cib = XElement.Parse(Configurations.Standard(3).Replace("node1,node2,node3", "node1,node2", StringComparison.Ordinal));
        var device = cib.Descendants("primitive").First(primitive => primitive.Value("class") == "stonith");
        device.AddAfterSelf(XElement.Parse($"<primitive id='{device.Id()}' template='t'/>"));
        device.Name = "template";
        device.SetAttributeValue("id", "t");
        var cluster = new SimCluster(3, cib.ToString());
        cluster[2].OwnProtocol = protocol;
        cluster[3].RestartsAfterFencing = false;
        cluster.StartAll();
        cluster.RunUntilIdle();
        cluster[3].PowerOff();
        cluster.RunFor(80_000);
        Assert.NotEmpty(cluster[1].Core.GetStatus().FencingTroubles);

        var hosts = """<nvpair id="fence-l" name="pcmk_host_list" value="node1,node2,node3"/>""";
        var change = new CibChange { Operation = "modify", Scope = "resources", Xml = hosts };
        cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(5000);

        Assert.All(cluster.Nodes.Take(2), node => Assert.Equal(stillWaits, node.Core.GetStatus().FencingTroubles.Count > 0));
        cluster.RunFor(60_000);
        Assert.Empty(cluster[1].Core.GetStatus().FencingTroubles);
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void The_host_list_of_a_template_limits_self_fencing()
    {
        var cib = Cib($"""
            <template id="t" class="stonith" type="fence_watchdog">{Parameter("pcmk_host_list", "node1")}</template>
            <primitive id="watchdog" template="t"/>
            """);
        Assert.True(SelfFencing.IsListed(cib, "node1"));
        Assert.False(SelfFencing.IsListed(cib, "node2"));
        Assert.True(SelfFencing.IsListedLiterally(cib, "node2"));
    }

    [Theory]
    [InlineData(HelloCommand.Release4Protocol, false)]
    [InlineData(HelloCommand.RemoteProtocol, true)]
    public void An_unlisted_remote_node_ends_its_promise_unless_an_older_member_would_count_on_it(int protocol, bool stillPromises)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1, HasWatchdogs = true };
        var cluster = new SimCluster(3, setup.Compose(3).ToXml(3));
        cluster[2].OwnProtocol = protocol;
        setup.Equip(cluster);
        cluster.StartAll();
        cluster.RunUntilIdle();
        var host = cluster.Remotes[0];
        Assert.NotEqual(0, host.PromisedMs);
        var owner = Assert.Single(host.Owners).Name;

        var members = Parameter("pcmk_host_list", "node1,node2,node3");
        Create("resources", $"<template id='t' class='stonith' type='fence_watchdog'>{members}</template>");
        Create("resources", "<primitive id='watchdog' template='t'/>");
        Create("constraints", $"<rsc_location id='away' rsc='{host.Name}' node='{owner}' score='-INFINITY'/>");

        Assert.NotEqual(owner, Assert.Single(host.Owners).Name);
        Assert.Equal(stillPromises, host.PromisedMs > 0);
        Assert.Empty(cluster.Violations);

        void Create(string scope, string xml)
        {
            var change = new CibChange { Operation = "create", Scope = scope, Xml = xml };
            cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
            cluster.RunFor(20_000);
        }
    }

    [Fact]
    public void Only_a_delay_that_a_device_gets_replaces_the_default()
    {
        const string Template = "<template id='t' class='stonith' type='fence_x'>";
        var delay = Parameter("pcmk_delay_max", "5");
        Assert.True(TwoNodeDelay.IsReplaced(Cib($"{Template}</template><primitive id='f' template='t'>{delay}</primitive>")));
        Assert.False(TwoNodeDelay.IsReplaced(Cib($"{Template}{delay}</template><primitive id='f' class='stonith' type='fence_x'/>")));
    }

    [Fact]
    public void The_excerpt_for_a_resource_has_the_users_of_its_settings()
    {
        var cib = Cib($"""
            <primitive id="owner" class="stonith" type="fence_x">{Parameter("ip", "a")}</primitive>
            <primitive id="user" class="stonith" type="fence_x"><instance_attributes id-ref="set"/></primitive>
            """);
        Assert.Equal(2, ConfigurationExcerpt.Of(cib, "owner").Document.Root.Descendants("primitive").Count());
    }

    private static string Parameter(string name, string value) =>
        $"<instance_attributes id='set'><nvpair id='pair' name='{name}' value='{value}'/></instance_attributes>";

    private static CibDocument Cib(string resources) =>
        CibDocument.FromRoot(XElement.Parse($"<cib><configuration><resources>{resources}</resources></configuration></cib>"));
}
