using Mainstay.Agents;
using Mainstay.Operations.Health;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>How a host that is about to join will be fenced.</summary>
/// <param name="Devices">The devices that are new or change. Their logins have been tested.</param>
/// <param name="Plan">The lines of the plan.</param>
internal sealed record NewNodeFencing(List<EnabledFenceDevice> Devices, List<Message> Plan)
{
    /// <summary>Extends the cluster's kind of device to the host, and asks for what is missing. It changes nothing.</summary>
    public static NewNodeFencing Prepare(DeviceSetup setup, ClusterFacts cluster, NodeWish wish)
    {
        var host = setup.Survey(wish.Node.Name);
        var present = cluster.Means.Devices.Where(device => device.IsMeans).ToList();
        if (wish.Fencing is { } fencing && FindAgent(setup, cluster, present) is { } agent)
        {
            var devices = setup.Prepare(agent, fencing, [host]);
            if (devices.Count > 0) return new(devices, setup.Describe(devices));
        }
        else if (wish.Fencing is { Map.Count: > 0 } or { Parameters.Count: > 0 })
        {
            throw CommandFailure.Of(
                "add-fencing-options-unused",
                "the cluster has no fence device that this command can extend: leave out --map and --password-file");
        }

        return new([], [DescribeUnchanged(cluster, present, host)]);
    }

    /// <summary>The agent of the devices, if each node has one device of the form that <c>fencing setup</c> makes.</summary>
    private static AgentMetadata? FindAgent(DeviceSetup setup, ClusterFacts cluster, List<EnabledFenceDevice> devices)
    {
        if (devices.Select(device => device.Agent).Distinct(StringComparer.Ordinal).ToList() is not [var name]) return null;

        // Two devices of one node may be two power feeds, and one of them alone would count as a fencing.
        var nodes = new FencingCoverage(cluster).Nodes;
        if (nodes.Exists(node => devices.Count(device => device.Covers(node) != false) > 1)) return null;
        if (devices.Exists(device => device.Covers(nodes[0]) is null)) return null;
        var agent = setup.DescribeAgent(name);
        var isPowerSwitch = name != "fence_sbd" && !agent.Actions.Any(action => action.IsAutomatic);
        return isPowerSwitch && devices.TrueForAll(device => DeviceInterview.CanChange(agent, device)) ? agent : null;
    }

    private static Message DescribeUnchanged(ClusterFacts cluster, List<EnabledFenceDevice> devices, SurveyedHost host)
    {
        if (devices.Where(device => device.Covers(host.Name) != false).Select(device => device.Id).ToList() is [_, ..] ids)
        {
            return Message.Of(
                "add-plan-covered", $"Fence {host.Name:node} by {Message.Join(ListStyle.And, ids):devices}, without a change.");
        }

        return cluster.Means.AllowsWatchdogs && host.Watchdog.Counts
            ? Message.Of("add-plan-watchdog", $"Fence {host.Name:node} by its watchdog.")
            : Message.Of(
                "add-plan-uncovered",
                $"Leave {host.Name:node} without fencing, so its loss would block a failover until you run 'mainstay fencing setup'.");
    }
}
