using System.Runtime.Versioning;
using Mainstay.Agents;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Readiness.Probes;

namespace Mainstay.Cli.Tests.Health;

/// <summary>A node in standby lacks the devices that its resources create. Rolling work stops if that counts as a defect.</summary>
[SupportedOSPlatform("linux")]
public sealed class DeviceProbeTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("mainstay-devices-");

    public void Dispose() => _root.Delete(recursive: true);

    [Theory]
    [InlineData("linbit", "drbd", "/dev/drbd987", false)]
    [InlineData("linbit", "drbd", "/dev/disk-of-the-peer", false)]
    [InlineData("site", "array", "/dev/md987", false)]
    [InlineData("site", "modem", "/dev/ttyUSB987", true)]
    public async Task A_missing_device_is_no_problem_if_the_resource_may_create_it(
        string provider, string type, string device, bool isProblem)
    {
        var agent = Path.Join(_root.CreateSubdirectory($"resource.d/{provider}").FullName, type);
        File.WriteAllText(agent, $"#!/bin/sh\necho '<resource-agent name=\"{type}\"/>'\n");
        File.SetUnixFileMode(agent, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var settings = Path.Join(_root.FullName, "disk.conf");
        File.WriteAllText(settings, $"device {device};\n");
        var parameters = new Dictionary<string, string>(StringComparer.Ordinal) { ["conf"] = settings };
        var request = new ReadinessRequest([new ServiceQuestion("disk", $"ocf:{provider}:{type}", parameters)], [], [], ChecksBoot: false);
        var context = new ToolContext("mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain)
        {
            StandIns = [new AgentOptions { NodeName = "n1", OcfRoot = _root.FullName }],
        };

        var answer = await new HostProbe(context, request).RunAsync();

        var observations = answer.Services["disk"].Observations;
        Assert.Contains(observations, found => found.Subject == settings);
        Assert.Equal(isProblem, observations.Any(found => found.Subject == device && found.Problem is not null));
    }
}
