using System.Xml.Linq;
using Mainstay.Cli.Tools;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Health;
using Mainstay.Operations.Local;
using Mainstay.Operations.Protection;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>What the scheduler makes of the edits of <c>protect --data</c> and <c>unprotect</c>.</summary>
public sealed class ProtectionDataGroupTests
{
    private const string Folder = "shop-folder-srv-shop";

    private static readonly ProtectionWish s_wish = new(["web"]) { Name = "shop", Address = "192.0.2.10", Data = new(["/srv/shop"]) };

    private readonly ToolContext _context = new(
        "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain)
    {
        StandIns = [NoAgents.Options],
    };

    // The volume starts on the first node. The second one then gets the same promotion score.
    private XDocument _cib = XDocument.Parse("""
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>
          <crm_config><cluster_property_set id="options">
            <nvpair id="fencing" name="stonith-enabled" value="false"/>
          </cluster_property_set></crm_config>
          <nodes>
            <node id="1" uname="n1">
              <instance_attributes id="n1"><nvpair id="s1" name="master-data" value="100"/></instance_attributes>
            </node>
            <node id="2" uname="n2">
              <instance_attributes id="n2"><nvpair id="s2" name="master-data" value="10"/></instance_attributes>
            </node>
          </nodes>
          <resources><clone id="data-clone">
            <meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
            <primitive id="data" class="ocf" provider="mainstay" type="Volume"/>
          </clone></resources>
          <constraints/>
        </configuration><status>
          <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
          <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
        </status></cib>
        """);

    public ProtectionDataGroupTests()
    {
        Play(group => group.Extend(Members, s_wish).AwaitData("n1", s_wish));
        _cib.Descendants("nvpair").Single(pair => pair.Id() == "s2").SetAttributeValue("value", "100");
    }

    private static List<NewPrimitive> Members => ServiceGroup.MembersFor(
        "shop", s_wish, [new UnitFacts("web.service", "loaded", true, false, true, false, false, 90, 90, [])], ServiceUnits.None);

    private ConfiguredVolume Volume => ConfiguredVolume.AllIn(CibTree.FindSection(_cib, "resources")).Single();

    [Fact]
    public void A_folder_stops_the_units_once_and_leaves_the_address_alone()
    {
        Assert.Equal(["stop web-service n1", $"start {Folder} n1", "start web-service n1"], Play(AddFolder));
        Assert.Empty(Play(group => group.EndAwaitingData()));
        Assert.Empty(Play(AddFolder));
    }

    [Fact]
    public void A_further_folder_leaves_the_first_one_mounted()
    {
        Play(AddFolder);

        var actions = Play(group => group.AddFolders("data", ["/srv/shop", "/srv-shop"], "n1", 700).Tie(Volume));

        Assert.Equal(["stop web-service n1", $"start {Folder}-2 n1", "start web-service n1"], actions);
    }

    [Fact]
    public void The_service_cannot_leave_before_its_data_has_moved()
    {
        // These edits end the hold of an ordinary protection.
        Play(group => group.Pin("n1", s_wish).Extend(Members, s_wish));

        Assert.Equal("mainstay protect web --name shop --address 192.0.2.10 --data /srv/shop", FinishingCommand());
        Assert.DoesNotContain(Play(Standby), action => action.StartsWith("start", StringComparison.Ordinal));
    }

    [Fact]
    public void In_a_failover_only_the_folder_waits_for_the_promotion()
    {
        Play(group => AddFolder(group).EndAwaitingData());

        var actions = Play(Standby);

        Assert.Null(FinishingCommand());
        string[] ordered = ["stop web-service n1", $"stop {Folder} n1", "demote data n1", "promote data n2", $"start {Folder} n2"];
        Assert.Equal(ordered, actions.Where(ordered.Contains));
        Assert.Equal("start web-service n2", actions[^1]);
        Assert.Equal(Folder, Assert.Single(_cib.Descendants("rsc_order")).Text("then"));
    }

    [Fact]
    public void A_folder_that_has_not_moved_leaves_without_a_restart()
    {
        Play(AddFolder);

        Assert.Equal([$"stop {Folder} n1"], Play(group => group.RemoveFolders(new ServiceVolume(_cib, "shop").Folders)));
        Assert.Equal(("n1", false), (new ServiceVolume(_cib, "shop").AwaitedOn, new ServiceVolume(_cib, "shop").IsTied));
        Assert.Empty(_cib.Descendants("rsc_order"));
    }

    [Fact]
    public void A_volume_without_folders_restarts_nothing()
    {
        Assert.Empty(Play(group => group.Tie(Volume).EndAwaitingData()));

        var actions = Play(Standby);

        Assert.True(actions.IndexOf("promote data n2") is >= 0 and var promotion && promotion < actions.IndexOf("start web-service n2"));
    }

    [Fact]
    public void A_released_service_keeps_its_folder_and_its_volume_and_can_return()
    {
        Play(group => AddFolder(group).EndAwaitingData());

        Assert.Empty(Play(group => group.LeaveVolume("n1").LetGo()));
        var histories = _cib.Descendants("lrm_resources").First().Elements().Where(IsOfService).ToList();
        _cib.Descendants("lrm_resource").Where(IsOfService).Remove();
        _cib.Descendants("nvpair").Single(pair => pair.Id() == "s2").SetAttributeValue("value", "10000");
        Assert.Empty(Play(group => group.Remove()));
        var left = new ServiceVolume(_cib, "shop");
        Assert.Equal((true, "data", "shop-folders"), (left.WasReleased, left.Volume?.Name, Assert.Single(left.Folders).Service));

        // The probes find both running.
        _cib.Descendants("lrm_resources").First().Add(histories);
        Assert.Empty(Play(group => AddFolder(group.Extend(Members, s_wish).AwaitData("n1", s_wish))));
        Assert.Equal(["shop-address", Folder, "web-service"], _cib.Descendants("group").Single().Elements("primitive").Select(CibTree.Id));
        Assert.False(new ServiceVolume(_cib, "shop").WasReleased);

        static bool IsOfService(XElement history) => history.Id() is "shop-address" or "web-service";
    }

    private static ServiceGroup Standby(ServiceGroup group)
    {
        var standby = XElement.Parse("""<nvpair id="away" name="standby" value="on"/>""");
        group.Cib.Descendants("node").First().Element("instance_attributes")!.Add(standby);
        return group;
    }

    private ServiceGroup AddFolder(ServiceGroup group) => group.AddFolders("data", ["/srv/shop"], "n1", 700).Tie(Volume);

    private string? FinishingCommand() => UnfinishedProtection.FinishingCommand(
        CibTree.FindResource(_cib, "shop")!, ConstraintEdits.All(_cib).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal));

    /// <summary>Makes an edit, lets the cluster come to rest, and returns what it has done apart from monitors.</summary>
    private List<string> Play(Func<ServiceGroup, ServiceGroup> edit)
    {
        var draft = edit(new ServiceGroup(_context, _cib, "shop")).Cib;
        var options = new SimulationOptions { Planning = PlanningInput.ManagerOptions(1000) };
        var result = Simulation.Run(PlannedFuture.Upgraded(draft), options);
        Assert.True(result.IsComplete);
        _cib = PlannedFuture.WithStatusOf(draft, result.Output.Xml);
        return
        [
            .. result.Execution.OfType<SimulationEvent.ResourceAction>()
                .Where(action => action.Task is "start" or "stop" or "promote" or "demote")
                .Select(action => $"{action.Task} {action.Resource} {action.Node}"),
        ];
    }
}
