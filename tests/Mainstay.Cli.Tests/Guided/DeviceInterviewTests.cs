using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Api;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Guided;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>The device for a node must not inherit anything that points at another host.</summary>
public sealed class DeviceInterviewTests : ISetupDialogue, IDeviceContact
{
    private static readonly AgentMetadata s_switch = new()
    {
        Name = "fence_test",
        Parameters = [new() { Name = "ip", Obsoletes = "ipaddr" }, new() { Name = "plug" }, new() { Name = "username" }],
    };

    private static readonly AgentMetadata s_board = s_switch with { Parameters = [.. s_switch.Parameters, new() { Name = "port_as_ip" }] };

    private static readonly AgentMetadata s_vCenter = Agent("fence_vmware_rest", "ip ipport=80 plug ssl ssl_secure ssl_insecure");

    private readonly List<Report> _reports = [];
    private bool _agrees;
    private bool _isReplacedRunning;
    private (string Host, int Port) _untrusted;

    FenceResult IDeviceContact.Run(EnabledFenceDevice device, string action) =>
        new() { Status = ExecutionStatus.Done, ExitStatus = action == "list" ? 1 : 0 };

    Message? IDeviceContact.DoubtCertificate(string host, int port) => (host, port) == _untrusted ? Message.Verbatim("self-signed") : null;

    bool ISetupDialogue.CanAsk => false;

    string? ISetupDialogue.Ask(Message question, bool isSecret) => null;

    string? ISetupDialogue.Choose(TaskQuestion question) => null;

    bool ISetupDialogue.Agrees(Message question) => _agrees;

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

    [Theory]
    [InlineData("fence_gce", "zone")]
    [InlineData("fence_azure_arm", "resourceGroup")]
    [InlineData("fence_aws", "region")]
    [InlineData("fence_xenapi", "session_url")]
    public void A_node_in_another_place_gets_a_device_of_its_own_with_the_same_login(string name, string place)
    {
        var agent = Agent(name, $"plug username {place}");

        var device = DeviceOfSecondNode(agent, $"{place}=https://west username=ann pcmk_host_map=n1:a", $"{place}=https://east");

        Assert.NotEqual("old", device.Id);
        Assert.Equal(("n2:b", "ann"), (device.Parameters["pcmk_host_map"], device.Parameters["username"]));
    }

    [Fact]
    public void The_place_of_a_device_can_be_corrected_for_all_its_nodes()
    {
        var device = DeviceOfSecondNode(Agent("fence_gce", "plug zone"), "zone=west pcmk_host_map=n2:b;gone:c", "zone=east");

        Assert.Equal(("old", "east"), (device.Id, device.Parameters["zone"]));
    }

    [Theory]
    [InlineData("fence_azure_arm", "power_timeout=150", "", "900s")]
    [InlineData("fence_aws", "power_timeout=60", "", "480s")]
    [InlineData("fence_aws", "power_timeout=60", "power_timeout=600", "1200s")]
    [InlineData("fence_gce", "power_timeout=60", "", "300s")]
    [InlineData("fence_test", "power_timeout=45", "", "90s")]
    [InlineData("fence_test", "power_timeout=20", "", null)]
    public void A_device_gets_the_time_that_it_needs(string name, string known, string given, string? expected)
    {
        var device = DeviceOfSecondNode(Agent(name, $"plug {known}"), present: null, given);

        Assert.Equal(expected, device.Parameters.GetValueOrDefault("pcmk_reboot_timeout"));
        Assert.Equal(expected, device.Parameters.GetValueOrDefault("pcmk_off_timeout"));
    }

    [Fact]
    public void A_given_timeout_that_is_too_short_stays_with_a_warning()
    {
        var device = DeviceOfSecondNode(Agent("fence_aws", "plug power_timeout=60"), present: null, "pcmk_reboot_timeout=90");

        Assert.Equal("90", device.Parameters["pcmk_reboot_timeout"]);
        Assert.Equal("fencing-timeout-short", Assert.Single(_reports).Code);
    }

    [Theory]
    [InlineData(null, "", "ssl=1")]
    [InlineData(null, "ssl_insecure=1", "ssl_insecure=1")]
    [InlineData(null, "ssl_insecure=0", "ssl=1")]
    [InlineData("ipport=80", "", "ssl=1 ipport=443")]
    [InlineData("ssl_insecure=1", "ssl_insecure=0", "ssl=1")]
    [InlineData("ssl=1 ssl_insecure=1", "ssl=0", "")]
    public void The_password_of_a_vCenter_is_sent_through_TLS_unless_that_is_declined(string? present, string given, string expected)
    {
        var device = DeviceOfSecondNode(s_vCenter, present is null ? null : $"ip=v pcmk_host_map=n2:b {present}", $"ip=v {given}");

        Assert.Equal(Pairs($"ip=v pcmk_host_map=n2:b {expected}"), device.Parameters);
        Assert.Equal(expected.Length == 0, _reports.Exists(report => report.Code == "fencing-clear-text"));
    }

    [Theory]
    [InlineData("xen", "https://xen", false)]
    [InlineData("http://xen", "http://xen", true)]
    public void A_URL_has_TLS_unless_it_names_plain_HTTP(string given, string expected, bool warns)
    {
        var device = DeviceOfSecondNode(Agent("fence_xenapi", "plug session_url"), present: null, $"session_url={given}");

        Assert.Equal(expected, device.Parameters["session_url"]);
        Assert.Equal(warns, _reports.Exists(report => report.Code == "fencing-clear-text"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_certificate_goes_unchecked_only_if_the_administrator_agrees(bool agrees)
    {
        _agrees = agrees;
        _untrusted = ("v", 443);

        var device = DeviceOfSecondNode(s_vCenter, present: null, "ip=v");

        Assert.Equal(agrees, device.Parameters.ContainsKey("ssl_insecure"));
        Assert.Equal("fencing-certificate-untrusted", Assert.Single(_reports).Code);
    }

    [Theory]
    [InlineData("", "pve_node_auto=1")]
    [InlineData("pve_node=a", "pve_node=a")]
    public void Proxmox_is_set_up_although_its_agent_cannot_list(string given, string expected)
    {
        var proxmox = Agent("fence_pve", "plug pve_node pve_node_auto") with { Actions = [new() { Name = "list" }] };

        Assert.Equal(Pairs($"{expected} pcmk_host_map=n2:b"), DeviceOfSecondNode(proxmox, present: null, given).Parameters);
    }

    [Theory]
    [InlineData(true, "ip=a pcmk_host_list=n1", "ip=b pcmk_host_list=n2")]
    [InlineData(false, "ip=pdu pcmk_host_map=n1:a;n3:c", "ip=pdu pcmk_host_map=n3:c;n2:b")]
    public void A_successor_gets_the_device_of_its_node_but_not_its_plug(bool isBoard, string present, string expected)
    {
        var device = DeviceOfSecondNode(isBoard ? s_board : s_switch, present, replaced: "n1");

        Assert.Equal("old", device.Id);
        Assert.Equal(Pairs(expected), device.Parameters);
    }

    [Theory]
    [InlineData(true, "ip=b pcmk_host_list=n1")]
    [InlineData(false, "ip=pdu pcmk_host_map=n1:b")]
    public void A_successor_gets_the_place_of_its_node_only_if_that_node_is_off(bool isBoard, string present)
    {
        EnabledFenceDevice Replace() => DeviceOfSecondNode(isBoard ? s_board : s_switch, present, replaced: "n1");
        Assert.True(Replace().Covers("n2"));
        _isReplacedRunning = true;

        Assert.Equal("fencing-place-shared", Assert.Single(Assert.Throws<CommandFailure>(Replace).Reports).Code);
    }

    [Fact]
    public void Each_offered_agent_has_a_profile() => Assert.All(
        Enum.GetValues<MachineKind>().SelectMany(FencingChoices.AgentsFor), offer => Assert.True(FenceProfile.Knows(offer.Agent)));

    /// <summary>An agent with parameters of the form NAME or NAME=DEFAULT.</summary>
    private static AgentMetadata Agent(string name, string parameters) => new()
    {
        Name = name,
        Parameters = [.. parameters.Split(' ').Select(word => $"{word}=".Split('=')).Select(Parameter)],
    };

    private static AgentParameter Parameter(string[] parts) => new() { Name = parts[0], Default = parts[1] };

    private static Dictionary<string, string> Pairs(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(word => word.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

    private EnabledFenceDevice DeviceOfSecondNode(
        AgentMetadata agent, string? present, string given = "", string place = "b", string? replaced = null)
    {
        var wish = new FencingWish(agent.Name, Pairs(given), new Dictionary<string, string> { ["n2"] = place }, ["n2"]);
        var ids = new IdPool(XDocument.Parse("<cib><configuration/></cib>"));
        var setting = new InterviewSetting(this, this, _reports.Add, ids)
        {
            Present = present is null ? [] : [new("old", agent.Name, Pairs(present))],
            Members = ["n1", "n2"],
            FencingTimeout = TimeSpan.FromSeconds(60),
            Replaced = replaced,
            IsReplacedRunning = _isReplacedRunning,
        };
        var machine = new MachineSurvey(MachineKind.Unknown, [], HasBmc: false, BmcAddress: null, []);
        return Assert.Single(new DeviceInterview(wish, agent, setting).Run([new SurveyedHost("n2", machine, Watchdog: null!)]));
    }
}
