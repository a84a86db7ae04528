using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// Whether the fence devices and watchdogs that are left could fence a node (spec/fencing.md section 2).
/// </summary>
internal sealed class FenceCoverage(CibDocument cib, FencingMeans means, LiveFacts? live)
{
    /// <summary>Why a node is in a gap.</summary>
    public static Message Uncovered { get; } =
        Message.Of("loss-node-uncovered", "no fence device that is left covers it");

    /// <summary>The devices that cannot be used, and the nodes that are online and could not be fenced.</summary>
    public List<FencingGap> Gaps(ClusterState state, IReadOnlyList<string> lost)
    {
        var gaps = new List<FencingGap>();
        if (!state.Options.FencingEnabled) return gaps;
        var devices = Devices(state);
        foreach (var instances in devices.GroupBy(d => d.BaseName, StringComparer.Ordinal))
        {
            if (Unusable(state, [.. instances], lost) is { } reason) gaps.Add(new FencingGap(instances.Key, null, reason));
        }

        if (devices.Count == 0 && !state.Options.HasWatchdog) return gaps;
        var usable = means.Devices.Where(device => !gaps.Exists(gap => gap.Device == device.Id)).ToList();
        foreach (var node in state.NodeList)
        {
            // A guest node is fenced by stopping what it runs in.
            if (node.IsGuest || !node.Online) continue;
            if (!IsCovered(node.Name, usable, orMaybe: true)) gaps.Add(new FencingGap(null, node.Name, Uncovered));
        }

        return gaps;
    }

    /// <summary>Whether the nodes that are left can fence a lost node.</summary>
    /// <param name="state">The cluster before the loss.</param>
    /// <param name="node">One of the lost nodes.</param>
    /// <param name="lost">All of them.</param>
    /// <param name="doubts">Receives the reasons where a yes is not certain.</param>
    public bool CanFence(ClusterState state, ClusterNode node, List<ClusterNode> lost, List<Message> doubts)
    {
        var left = state.NodeList
            .FindAll(n => n is { Kind: NodeKind.Cluster, IsOnlineAndClean: true } && !lost.Contains(n));
        var resources = Devices(state).ToLookup(resource => resource.BaseName, StringComparer.Ordinal);
        var usable = means.Devices.Where(device => Users(device).Any()).ToList();
        var failed = usable.FindAll(device => Users(device).All(user => HasFailed(device, user)));
        if (IsCovered(node.Name, [.. usable.Except(failed)], orMaybe: false)) return true;
        if (!IsCovered(node.Name, usable, orMaybe: true)) return false;
        foreach (var device in usable.Where(device => Covers(device, node.Name) != false))
        {
            var problem = failed.Contains(device)
                ? Message.Of("loss-device-failed", "it has failed on every node that is left")
                : live?.Targets.GetValueOrDefault(device.Id)?.Problem;
            if (problem is null) continue;
            doubts.Add(Message.Of(
                "loss-device-uncertain",
                $"fence device {device.Id:device} may not be able to fence {node:node}: {problem:reason}"));
        }

        return true;

        // Every node may use a device, started there or not, unless a location constraint forbids it.
        IEnumerable<ClusterNode> Users(EnabledFenceDevice device) =>
            left.Where(user => !resources[device.Id].Take(1).Any(resource => IsBanned(resource, user)));

        bool HasFailed(EnabledFenceDevice device, ClusterNode user) =>
            resources[device.Id].Any(resource => FailureThreshold.IsReached(state, resource, user, out _));
    }

    private static List<ClusterResource> Devices(ClusterState state) =>
        state.AllResources.FindAll(r => r is { IsPrimitive: true, Settings.IsFenceDevice: true, IsRemoved: false });

    private static bool IsBanned(ClusterResource device, ClusterNode node)
    {
        long total = 0;
        for (var resource = device; resource is not null; resource = resource.Parent)
        {
            var scores = resource.Constraints.Locations.SelectMany(constraint => constraint.Nodes)
                .Where(entry => entry.Node == node)
                .Select(entry => (long)entry.Score)
                .ToList();
            if (scores.Exists(score => score <= -Scores.Infinity)) return true;
            total += scores.Sum();
        }

        return total < 0;
    }

    private static Message? Unusable(ClusterState state, List<ClusterResource> device, IReadOnlyList<string> lost)
    {
        // Disabled devices are no consequence of the loss.
        if (device.Exists(d => d.AssignedNode is not null || !d.IsManaged || IsDisabled(d))) return null;
        if (!state.NodeList.Exists(n => n.IsAvailable))
        {
            return Message.Of("loss-device-without-node", "no node is left to run it");
        }

        if (lost.Count == 0) return Message.Of("loss-device-banned", "no node may run it");
        var nodes = string.Join(' ', lost);
        return Message.Of("loss-device-banned-on-rest", $"no node that is left may run it (lost: {nodes:nodes})");
    }

    private static bool IsDisabled(ClusterResource device) => ConfigReader.ParseRole(device.Meta["target-role"]) == Role.Stopped;

    /// <summary>
    /// A node with a topology is fenced only by one of its levels, and that needs all of its devices.
    /// </summary>
    private bool IsCovered(string node, List<EnabledFenceDevice> devices, bool orMaybe)
    {
        var able = devices.Where(device => Covers(device, node) ?? orMaybe).Select(device => device.Id).ToList();

        // Where sbd feeds the watchdogs, a running cluster has have-watchdog although it waits for no reset.
        if (means.ResetsItself(node) && (live is null || means.AllowsWatchdogs)) able.Add(FencingMeans.Watchdog);
        var levels = FencingTopology.LevelsFor(cib, node);
        return levels.Count == 0 ? able.Count > 0 : levels.Any(level => level.Devices.All(able.Contains));
    }

    /// <summary>Null where the device was asked and could not say.</summary>
    private bool? Covers(EnabledFenceDevice device, string node)
    {
        if (device.Covers(node) is { } configured) return configured;
        if (live is null || !live.Targets.TryGetValue(device.Id, out var targets)) return true;
        if (targets.Nodes.Contains(node, StringComparer.OrdinalIgnoreCase)) return true;
        return targets.Problem is null ? false : null;
    }
}
