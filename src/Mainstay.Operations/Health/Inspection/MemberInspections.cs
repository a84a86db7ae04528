using Mainstay.Agents;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Health.Inspection;

/// <summary>Has each member that is online inspect its host.</summary>
internal sealed class MemberInspections(OperationContext context, ClusterFacts cluster)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_deviceTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Agents to look for besides those of the configuration.</summary>
    public IReadOnlyList<AgentId> FurtherAgents { get; init; } = [];

    /// <summary>Returns an entry for each member.</summary>
    public List<InspectedHost> Collect(DeviceCheckScope devices)
    {
        var names = cluster.Members.Select(node => node.Name);
        var hosts = Peers.All(names, node => Ask(node, DeviceCheckScope.None));

        // Many devices accept one login at a time, so the hosts take turns.
        for (var index = 0; index < hosts.Count; index++)
        {
            if (hosts[index].Inspection is not { } inspection) continue;
            var isDue = devices == DeviceCheckScope.Due && inspection.IsDeviceCheckDue;
            if (!isDue && devices != DeviceCheckScope.All) continue;
            hosts[index] = Ask(hosts[index].Node, devices);

            // A host that has not answered may still be logged in to a device.
            if (hosts[index].Inspection is null) break;
        }

        return hosts;
    }

    private InspectedHost Ask(string node, DeviceCheckScope devices)
    {
        try
        {
            var asked = context.Now.ToUnixTimeMilliseconds();
            var inspection = node == cluster.Status?.Node
                ? HostInspector.Inspect(context, devices, FurtherAgents)
                : Call(node, devices);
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

    private HostInspection Call(string node, DeviceCheckScope devices)
    {
        var timeout = devices == DeviceCheckScope.None ? s_timeout : s_deviceTimeout;
        using var session = new HostSession(context, new HostOptions { RequestTimeout = timeout });
        var agents = FurtherAgents.Select(agent => agent.ToString()).ToList();
        var call = OwnCalls.Health.With(new InspectionRequest(devices.ToString().ToLowerInvariant(), agents));
        return HealthJson.TryRead<HostInspection>(session.Peers.AskIfKnown(node, call))
            ?? throw new HostException(Message.Of(
                "health-agent-too-old", "its node agent runs a different release, and cannot inspect the host"));
    }
}
