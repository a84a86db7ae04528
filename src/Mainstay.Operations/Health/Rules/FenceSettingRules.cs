using Mainstay.Agents.Fencing;
using Mainstay.Api;
using Mainstay.Operations.Failover;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds settings with which a fencing would be skipped, faked or cut short.</summary>
internal static class FenceSettingRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        if (!cluster.Means.IsEnabled) yield break;
        if (!cluster.State.Options.Values!.Boolean("startup-fencing"))
        {
            var summary = Message.Of(
                "health-no-startup-fencing", "The cluster does not fence a node that it has never seen, so a service can run twice.");
            var repair = ChangeStep.Of("property set", "startup-fencing=true");
            yield return HealthRules.Repairable("startup-fencing-off", HealthSeverity.Warning, HealthArea.Fencing, summary, repair);
        }

        foreach (var device in cluster.Means.Devices)
        {
            if (device.IsMeans && ShortTimeout(cluster, hosts, device) is { } tight) yield return tight;
            if (!device.IsHeuristic) continue;
            var node = cluster.State.Nodes.FirstOrDefault(node => !node.IsGuest && DecidesAlone(cluster, device, node.Name));
            if (node is null) continue;
            var summary = Message.Of(
                "health-heuristic-alone",
                $"{device.Id:device} switches nothing, but its success alone would count as the fencing of {node:node}.");
            var command = HealthRules.Command("mainstay stonith level add 1", node.Name, device.Id) + " DEVICE";
            yield return Finding("heuristic-fences-alone", summary, command) with { Resource = device.Id };
        }
    }

    private static HealthFinding Finding(string code, Message summary, string command) =>
        new(code, HealthSeverity.Warning, HealthArea.Fencing, summary) { Command = command };

    private static bool DecidesAlone(ClusterFacts cluster, EnabledFenceDevice heuristic, string node)
    {
        if (heuristic.Covers(node) == false) return false;
        var heuristics = cluster.Means.Devices.Where(device => device.IsHeuristic).Select(device => device.Id).ToList();
        var levels = FencingTopology.LevelsFor(cluster.Cib, node);
        return levels.Count == 0
            || levels.Any(level => level.Devices.Contains(heuristic.Id, StringComparer.Ordinal) && level.Devices.All(heuristics.Contains));
    }

    private static HealthFinding? ShortTimeout(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts, EnabledFenceDevice device)
    {
        var inspections = hosts.Select(host => host.Inspection).OfType<HostInspection>().ToList();
        var realMs = inspections.Select(host => host.Timing?.FenceRuns.GetValueOrDefault(device.Id))
            .Where(run => run?.Agent == device.Agent)
            .Max(run => run?.SlowestMs);

        // A fencing takes at least one answer of the device, after the agent's own delay.
        var answerMs = inspections.SelectMany(host => host.Devices).Where(check => check.Device == device.Id).Max(check => check.AnswerMs);
        _ = ushort.TryParse(device.Parameters.GetValueOrDefault("delay"), out var delaySeconds);
        long tookMs = Math.Max(realMs ?? 0, (answerMs ?? 0) + (delaySeconds * 1000));

        var options = cluster.State.Options.Values!;
        var action = options.Choice("fencing-action") ?? "reboot";
        var timeout = FenceDevice.Parse(device.Id, device.Agent, device.Parameters, [])
            .TimeoutFor(action, TimeSpan.FromMilliseconds(options.Milliseconds("fencing-timeout")));

        // sbd always takes its msgwait, and the usual timeout is only a fifth longer.
        var share = device.Agent.EndsWith("sbd", StringComparison.Ordinal) ? 0.95 : OperationRules.UsableShare;
        if (tookMs <= timeout.TotalMilliseconds * share) return null;
        var summary = Message.Of(
            "health-fencing-timeout-tight",
            $"A fencing by {device.Id:device} takes {FailoverBudget.Seconds(tookMs):took} s, "
            + $"but its timeout is only {FailoverBudget.Seconds((long)timeout.TotalMilliseconds):timeout} s.");
        var command = device.Parameters.ContainsKey($"pcmk_{action}_timeout")
            ? HealthRules.Command("mainstay stonith update", device.Id) + $" pcmk_{action}_timeout"
            : "mainstay property set stonith-timeout";
        return Finding("fencing-timeout-too-short", summary, $"{command}={OperationRules.Ample(tookMs)}s") with { Resource = device.Id };
    }
}
