using Mainstay.Agents;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Health.Inspection;

/// <summary>Has each member that is online inspect its host.</summary>
internal sealed class MemberInspections(OperationContext context, ClusterFacts cluster)
{
    private static readonly TimeSpan s_deviceTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Agents to look for besides those of the configuration.</summary>
    public IReadOnlyList<AgentId> FurtherAgents { get; init; } = [];

    /// <summary>The time for an inspection that checks no fence device.</summary>
    public TimeSpan AnswerLimit { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Returns an entry for each member.</summary>
    public List<InspectedHost> Collect(DeviceCheckScope devices)
    {
        var names = cluster.Members.Select(node => node.Name);
        var hosts = Peers.All(names, node => Ask(node, DeviceCheckScope.None, spared: []));
        if (devices == DeviceCheckScope.None) return hosts;

        // An administrator who asks for all checks has repaired something, so only this round's results count.
        var earlier = devices == DeviceCheckScope.All ? ChecksOf(hosts).Select(Identity).ToHashSet() : [];

        // Many devices accept one login at a time, so the hosts take turns.
        for (var index = 0; index < hosts.Count; index++)
        {
            if (hosts[index].Inspection is not { } inspection) continue;
            var checks = ChecksOf(hosts).Where(check => !earlier.Contains(Identity(check))).ToList();
            var spared = DeviceLoginPolicy.Spared(checks, context.Now.ToUnixTimeMilliseconds(), devices == DeviceCheckScope.All);
            var doubted = DeviceLoginPolicy.Refusals(checks).Select(check => check.Device).Except(spared, StringComparer.Ordinal);
            var isOutdated = inspection.Devices.ToLookup(
                check => check.Problem is null && doubted.Contains(check.Device, StringComparer.Ordinal), check => check.Device);
            if (devices == DeviceCheckScope.All || inspection.IsDeviceCheckDue)
            {
                hosts[index] = Ask(hosts[index].Node, devices, spared);
            }
            else if (isOutdated.Contains(true))
            {
                hosts[index] = Ask(hosts[index].Node, DeviceCheckScope.All, [.. isOutdated[false]]);
            }

            // A host that has not answered may still be logged in to a device.
            if (hosts[index].Inspection is null) break;
        }

        return hosts;
    }

    private static IEnumerable<DeviceCheck> ChecksOf(List<InspectedHost> hosts) =>
        hosts.SelectMany(host => host.Inspection?.Devices ?? []);

    private static (string Device, long Time) Identity(DeviceCheck check) => (check.Device, check.Time);

    private InspectedHost Ask(string node, DeviceCheckScope devices, List<string> spared)
    {
        try
        {
            var asked = context.Now.ToUnixTimeMilliseconds();
            var inspection = node == cluster.Status?.Node
                ? HostInspector.Inspect(context, devices, FurtherAgents, spared)
                : Call(node, devices, spared);
            var answered = context.Now.ToUnixTimeMilliseconds();

            // The host has read its clock at some moment between the question and the answer.
            var skew = Math.Max(asked - inspection.Time, inspection.Time - answered);
            return new InspectedHost(node, inspection, Problem: null, Math.Max(skew, 0));
        }
        catch (HostException failure)
        {
            return new InspectedHost(node, Inspection: null, failure.Detail, SkewMs: 0);
        }
        catch (CommandFailure failure)
        {
            return new InspectedHost(node, Inspection: null, failure.Reason, SkewMs: 0);
        }
    }

    private HostInspection Call(string node, DeviceCheckScope devices, List<string> spared)
    {
        var timeout = devices == DeviceCheckScope.None ? AnswerLimit : s_deviceTimeout;
        using var session = new HostSession(context, new HostOptions { RequestTimeout = timeout });
        var agents = FurtherAgents.Select(agent => agent.ToString()).ToList();
        var call = OwnCalls.Health.With(new InspectionRequest(devices.ToString().ToLowerInvariant(), agents)
        {
            Spared = spared.Count == 0 ? null : string.Join(',', spared),
        });
        return HealthJson.TryRead<HostInspection>(session.Peers.AskIfKnown(node, call))
            ?? throw new HostException(Message.Of(
                "health-agent-too-old", "its node agent runs a different release, and cannot inspect the host"));
    }
}
