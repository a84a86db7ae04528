using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Guided;
using Mainstay.Scheduler;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>The device for a node must not inherit anything that points at another host.</summary>
public sealed class DeviceInterviewTests : ISetupDialogue
{
    private static readonly AgentMetadata s_switch = new()
    {
        Name = "fence_test",
        Parameters = [new() { Name = "ip", Obsoletes = "ipaddr" }, new() { Name = "plug" }, new() { Name = "username" }],
    };

    private static readonly AgentMetadata s_board = s_switch with { Parameters = [.. s_switch.Parameters, new() { Name = "port_as_ip" }] };

    bool ISetupDialogue.CanAsk => false;

    string? ISetupDialogue.Ask(Message question, bool isSecret) => null;

    string? ISetupDialogue.Choose(TaskQuestion question) => null;

    bool ISetupDialogue.Agrees(Message question) => false;

    bool ISetupDialogue.Approve(IReadOnlyList<Message> plan, Message verdict) => throw new NotSupportedException();

    [Theory]
    [InlineData("ip=a username=ann pcmk_host_list=n1", "ip=b username=ann pcmk_host_list=n2")]
    [InlineData("ipaddr=a username=ann pcmk_host_list=n1", "ip=b pcmk_host_list=n2")]
    public void A_new_board_gets_only_the_login_of_another(string present, string expected) =>
        Assert.Equal(Pairs(expected), DeviceOfSecondNode(s_board, present).Parameters);

    [Theory]
    [InlineData("ip=pdu pcmk_host_map=n1:a", "old", "ip=pdu pcmk_host_map=n1:a;n2:b")]
    [InlineData("ip=pdu plug=a pcmk_host_map=n1:a", "fence-test", "ip=pdu pcmk_host_map=n2:b")]
    public void A_switch_is_extended_unless_its_plug_is_fixed(string present, string id, string expected)
    {
        var device = DeviceOfSecondNode(s_switch, present, "ip=pdu");

        Assert.Equal(id, device.Id);
        Assert.Equal(Pairs(expected), device.Parameters);
    }

    [Theory]
    [InlineData(true, "ipaddr=b pcmk_host_list=n1", "", "fencing-place-shared")]
    [InlineData(false, "ip=pdu pcmk_host_map=n1:b", "", "fencing-place-shared")]
    [InlineData(false, "ip=left pcmk_host_map=n2:b", "ip=right", "fencing-second-device")]
    [InlineData(false, "ip=pdu pcmk_host_map=n1:a", "plug=a", "fencing-parameter-per-node")]
    public void A_device_that_could_leave_its_host_running_is_refused(bool isBoard, string present, string given, string code)
    {
        var failure = Assert.Throws<CommandFailure>(() => DeviceOfSecondNode(isBoard ? s_board : s_switch, present, given));

        Assert.Equal(code, Assert.Single(failure.Reports).Code);
    }

    [Fact]
    public void A_name_that_the_map_would_cut_short_is_refused()
    {
        var failure = Assert.Throws<CommandFailure>(() => DeviceOfSecondNode(s_switch, "ip=pdu pcmk_host_map=n1:a", place: "shop 2"));

        Assert.Equal("fencing-plug-has-blank", Assert.Single(failure.Reports).Code);
    }

    [Fact]
    public void A_device_in_another_zone_leaves_the_first_node_its_zone()
    {
        var google = new AgentMetadata { Name = "fence_gce", Parameters = [new() { Name = "plug" }, new() { Name = "zone" }] };

        var device = DeviceOfSecondNode(google, "zone=west pcmk_host_map=n1:a", "zone=east");

        Assert.Contains("n2:b", device.Parameters["pcmk_host_map"]);
        var zoneOfFirstNode = device.Id == "old" ? device.Parameters["zone"] : "west";
        KnownFault.Expect("second-zone-overwrites-fence-device", () => Assert.Equal("west", zoneOfFirstNode));
    }

    [Fact]
    public void A_device_in_a_cloud_gets_more_time_than_the_default()
    {
        var azure = new AgentMetadata
        {
            Name = "fence_azure_arm",
            Parameters = [new() { Name = "plug" }, new() { Name = "power_timeout", Default = "150" }],
        };

        var device = DeviceOfSecondNode(azure, present: null);

        Assert.Equal("n2:b", device.Parameters["pcmk_host_map"]);
        KnownFault.Expect("cloud-fencing-times-out", () => Assert.Contains("pcmk_reboot_timeout", device.Parameters.Keys));
    }

    [Fact]
    public void The_password_of_a_vCenter_is_sent_through_TLS()
    {
        var vCenter = new AgentMetadata
        {
            Name = "fence_vmware_rest",
            Parameters = [.. s_switch.Parameters, new() { Name = "password" }, new() { Name = "ssl" }, new() { Name = "ssl_secure" }],
        };

        var device = DeviceOfSecondNode(vCenter, present: null, "ip=vcenter username=ann password=secret");

        Assert.Equal("secret", device.Parameters["password"]);
        var names = device.Parameters.Keys;
        KnownFault.Expect("fence-password-in-clear-text", () => Assert.Contains(names, name => name is "ssl" or "ssl_secure"));
    }

    private static Dictionary<string, string> Pairs(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(word => word.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

    // The agent cannot list its plugs, so no program runs.
    private EnabledFenceDevice DeviceOfSecondNode(AgentMetadata agent, string? present, string given = "", string place = "b")
    {
        var wish = new FencingWish(agent.Name, Pairs(given), new Dictionary<string, string> { ["n2"] = place }, ["n2"]);
        var ids = new IdPool(XDocument.Parse("<cib><configuration/></cib>"));
        var interview = new DeviceInterview(context: null!, wish, agent, this, ids)
        {
            Present = present is null ? [] : [new("old", agent.Name, Pairs(present))],
        };
        var machine = new MachineSurvey(MachineKind.Unknown, [], HasBmc: false, BmcAddress: null, []);
        return Assert.Single(interview.Run([new SurveyedHost("n2", machine, Watchdog: null!)]));
    }
}
