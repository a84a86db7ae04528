using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Guided;
using Mainstay.Scheduler;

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

    private static Dictionary<string, string> Pairs(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(word => word.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

    // The agent cannot list its plugs, so no program runs.
    private EnabledFenceDevice DeviceOfSecondNode(AgentMetadata agent, string present, string given = "", string place = "b")
    {
        var wish = new FencingWish(agent.Name, Pairs(given), new Dictionary<string, string> { ["n2"] = place }, ["n2"]);
        var ids = new IdPool(XDocument.Parse("<cib><configuration/></cib>"));
        var interview = new DeviceInterview(context: null!, wish, agent, this, ids) { Present = [new("old", agent.Name, Pairs(present))] };
        var machine = new MachineSurvey(MachineKind.Unknown, [], HasBmc: false, BmcAddress: null, []);
        return Assert.Single(interview.Run([new SurveyedHost("n2", machine, Watchdog: null!)]));
    }
}
