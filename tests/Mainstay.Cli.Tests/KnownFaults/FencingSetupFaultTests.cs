using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Guided;
using Mainstay.Scheduler;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.KnownFaults;

/// <summary>The known faults of the devices that <c>fencing setup</c> makes. The agents cannot list plugs, so no program runs.</summary>
public sealed class FencingSetupFaultTests : ISetupDialogue
{
    private static readonly AgentMetadata s_azure = Agent("fence_azure_arm", "resourceGroup", "subscriptionId", "msi", "plug");

    bool ISetupDialogue.CanAsk => false;

    string? ISetupDialogue.Ask(Message question, bool isSecret) => null;

    bool ISetupDialogue.Approve(IReadOnlyList<Message> plan, Message verdict) => throw new NotSupportedException();

    [Theory]
    [InlineData("fence_vmware_rest")]
    [InlineData("fence_rhevm")]
    public void The_login_of_a_hypervisor_is_encrypted(string name)
    {
        var agent = Agent(name, "ip", "username", "password", "plug", "ssl", "ssl_insecure", "ssl_secure");

        var device = SetUp(agent, "n1", new() { ["ip"] = "192.0.2.1", ["username"] = "ann", ["password"] = "example" });

        Assert.Equal("example", device.Parameters["password"]);
        KnownFault.Expect("fence-login-in-clear", () => Assert.Contains(device.Parameters.Keys, key => key is "ssl" or "ssl_secure"));
    }

    [Fact]
    public void A_device_of_a_cloud_gets_more_than_the_default_time()
    {
        var device = SetUp(s_azure, "n1", new() { ["resourceGroup"] = "east", ["msi"] = "1" });

        Assert.Equal("east", device.Parameters["resourceGroup"]);
        KnownFault.Expect("cloud-fencing-timeout", () => Assert.Contains("pcmk_reboot_timeout", device.Parameters.Keys));
    }

    [Fact]
    public void The_device_for_a_second_resource_group_does_not_replace_the_first()
    {
        var first = SetUp(s_azure, "n1", new() { ["resourceGroup"] = "east", ["msi"] = "1" });

        var second = SetUp(s_azure, "n2", new() { ["resourceGroup"] = "west", ["msi"] = "1" }, first);

        Assert.Equal("west", second.Parameters["resourceGroup"]);
        KnownFault.Expect("cloud-device-overwritten", () => Assert.NotEqual(first.Id, second.Id));
    }

    private static AgentMetadata Agent(string name, params string[] parameters) =>
        new() { Name = name, Parameters = [.. parameters.Select(parameter => new AgentParameter { Name = parameter })] };

    private EnabledFenceDevice SetUp(
        AgentMetadata agent, string node, Dictionary<string, string> given, params EnabledFenceDevice[] present)
    {
        var wish = new FencingWish(agent.Name, given, new Dictionary<string, string> { [node] = $"vm-{node}" }, [node]);
        var resources = new XElement("resources", present.Select(device => new XElement("primitive", new XAttribute("id", device.Id))));
        var ids = new IdPool(new XDocument(new XElement("cib", new XElement("configuration", resources))));
        var interview = new DeviceInterview(context: null!, wish, agent, this, ids) { Present = present };
        var machine = new MachineSurvey(MachineKind.Unknown, [], HasBmc: false, BmcAddress: null, []);
        return Assert.Single(interview.Run([new SurveyedHost(node, machine, Watchdog: null!)]));
    }
}
