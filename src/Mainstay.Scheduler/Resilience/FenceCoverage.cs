using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// Whether the fence devices and watchdogs that are left could fence a node (spec/fencing.md section 2).
/// </summary>
internal sealed class FenceCoverage(CibDocument cib, FencingMeans means, long now, LiveFacts? live)
{
    // A manager evaluates a device's rules without transient attributes, so it may ban more than the scheduler.
    private readonly HashSet<(string Device, string Node)> _bans = DeviceCatalog.BansByRules(cib, means.Devices, now);

    /// <summary>The reason given for a node that cannot be fenced.</summary>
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
            // A guest node is fenced by stopping the resource that hosts it.
            if (node.IsGuest || !node.Online) continue;
            var covering = usable.Where(device => Covers(device, node.Name) != false).Select(device => device.Id);
            if (Choose(node.Name, covering).Count == 0) gaps.Add(new FencingGap(null, node.Name, Uncovered));
        }

        return gaps;
    }

    /// <summary>Whether the watchdog of a node resets it when the node has no quorum.</summary>
    public bool ResetsItself(string node) => means.IsEnabled && means.AllowsWatchdogs && means.ResetsItself(node);

    /// <summary>How the nodes that are left would fence a lost node.</summary>
    /// <param name="state">The cluster before the loss.</param>
    /// <param name="node">One of the lost nodes.</param>
    /// <param name="lost">All of them.</param>
    public FencingPath PathTo(ClusterState state, ClusterNode node, List<ClusterNode> lost)
    {
        var left = state.NodeList
            .FindAll(n => n is { Kind: NodeKind.Cluster, IsOnlineAndClean: true } && !lost.Contains(n));
        var resources = Devices(state).ToLookup(resource => resource.BaseName, StringComparer.Ordinal);
        var usable = new List<string>();
        var doubts = new Dictionary<string, Message>(StringComparer.Ordinal);
        foreach (var device in means.Devices.Where(device => Covers(device, node.Name) != false))
        {
            var instances = resources[device.Id].ToList();

            // Every node may use a device, started there or not, unless a location constraint forbids it.
            var allowed = left.FindAll(user => instances.Count == 0 || !IsBanned(instances[0], user));
            allowed.RemoveAll(user => _bans.Contains((device.Id, user.Name)));
            if (allowed.TrueForAll(user => live?.DefectOf(device.Id, user.Name) is not null)) continue;
            usable.Add(device.Id);
            if (Doubt(state, device, instances, allowed, node) is not { } reason) continue;
            doubts[device.Id] = Message.Of(
                "loss-device-uncertain",
                $"fence device {device.Id:device} may not be able to fence {node:node}: {reason:reason}");
        }

        var certain = Choose(node.Name, usable.Where(id => !doubts.ContainsKey(id)));
        var chosen = certain.Count > 0 ? certain : Choose(node.Name, usable);
        var reasons = chosen.Where(doubts.ContainsKey).Select(id => doubts[id]);
        return new FencingPath(chosen.Count > 0, chosen, [.. reasons]);
    }

    /// <summary>
    /// Whether a node can certainly be unfenced. A node can unfence itself, but not with its watchdog. Unfencing may
    /// need every device.
    /// </summary>
    public bool SurelyUnfences(ClusterState state, ClusterNode node)
    {
        var path = PathTo(state, node, lost: []);
        var users = state.NodeList.FindAll(user => user.Online);
        return path.Doubts.Count == 0
            && path.Means.Any(id => id != FencingMeans.Watchdog)
            && means.Devices.All(device => users.TrueForAll(user => Problem(device.Id, user.Name) is null));
    }

    /// <summary>Why the nodes that use a device may fail to fence the target, or null if no problem is known.</summary>
    private Message? Doubt(
        ClusterState state,
        EnabledFenceDevice device,
        List<ClusterResource> instances,
        List<ClusterNode> users,
        ClusterNode target)
    {
        var sound = users.FindAll(user =>
            !instances.Exists(instance => FailureThreshold.IsReached(state, instance, user, out _)));
        if (sound.Count == 0) return Message.Of("loss-device-failed", "it has failed on every node that is left");
        if (Covers(device, target.Name) is null) return live?.Targets[device.Id].Problem;
        var failed = Message.Of("loss-device-fail-count", "its start or monitor has failed");
        var problems = users
            .Select(user => Problem(device.Id, user.Name) ?? (sound.Contains(user) ? null : FailsOn(user.Name, failed)))
            .OfType<Message>()
            .ToList();

        // The nodes try one after the other. A node that was not inspected may run an earlier release, in which a
        // level fails with the first node that fails.
        var hasOneTry = live is not { UncheckedNodes.Count: 0 } && FencingTopology.LevelsFor(cib, target.Name).Count > 0;
        return hasOneTry || problems.Count == users.Count ? problems.FirstOrDefault() : null;
    }

    private static Message FailsOn(string node, Message reason) =>
        Message.Of("loss-device-fails-on", $"it is not known to work on {node:node}: {reason:reason}");

    private Message? Problem(string device, string user)
    {
        if (live is null) return null;
        if ((live.DefectOf(device, user)?.Reason ?? live.FailureOf(device, user)?.Reason) is { } failure)
        {
            return FailsOn(user, failure);
        }

        return live.UncheckedNodes.TryGetValue(user, out var reason) ? HostDefects.Unchecked(user, reason) : null;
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
    /// The means that would fence a node, out of some devices and its watchdog. A node with a topology is fenced only
    /// by one of its levels, and that needs all of its devices.
    /// </summary>
    private IReadOnlyList<string> Choose(string node, IEnumerable<string> devices)
    {
        var able = devices.Where(id => !means.Devices.Any(device => device.Id == id && device.AwaitsCrashDump)).ToList();

        // If sbd feeds the watchdogs, a running cluster has have-watchdog set even when it does not wait for a reset.
        if (means.ResetsItself(node) && (live is null || means.AllowsWatchdogs)) able.Add(FencingMeans.Watchdog);
        var levels = FencingTopology.LevelsFor(cib, node);
        if (levels.Count == 0) return able.FindAll(Acts);
        return levels.FirstOrDefault(level => level.Devices.All(able.Contains) && level.Devices.Any(Acts))?.Devices ?? [];

        bool Acts(string id) => !means.Devices.Any(device => device.Id == id && device.IsHeuristic);
    }

    /// <summary>Whether a device can fence a node. Null if the query of the device was inconclusive.</summary>
    private bool? Covers(EnabledFenceDevice device, string node)
    {
        if (device.Covers(node) is { } configured) return configured;
        if (live is null || !live.Targets.TryGetValue(device.Id, out var targets)) return true;
        if (targets.Nodes.Contains(node, StringComparer.OrdinalIgnoreCase)) return true;
        return targets.Problem is null ? false : null;
    }
}
