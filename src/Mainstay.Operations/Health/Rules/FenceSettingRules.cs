using Mainstay.Agents.Fencing;
using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Failover;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds settings with which a fencing would be skipped, faked or cut short, or would expose its password.</summary>
internal static class FenceSettingRules
{
    /// <summary><c>fencing setup</c> does not change a device that has one of these.</summary>
    private static readonly string[] s_handMade =
        ["pcmk_host_list", "pcmk_host_check", "pcmk_host_argument", "plug", "port", "uuid", "ipaddr", "login", "passwd", "passwd_script"];

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        // A device logs in for its monitor, also while fencing is off.
        foreach (var exposed in cluster.Means.Devices.Select(device => ClearText(cluster, device)).OfType<HealthFinding>())
        {
            yield return exposed;
        }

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
            if (device.IsMeans && (ShortForCloud(cluster, device) ?? ShortTimeout(cluster, hosts, device)) is { } tight) yield return tight;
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

    private static HealthFinding? ClearText(ClusterFacts cluster, EnabledFenceDevice device)
    {
        if (FenceTransport.MissingSetting(device) is not { } missing) return null;
        var setting = EmbeddedSecrets.Hide(missing);

        // The guided command tests the login first, so an untrusted certificate cannot take the fencing away.
        var nodes = cluster.Members.Select(node => node.Name).Where(node => device.Covers(node) == true).ToList();
        var isGuided = nodes.Count > 0 && !s_handMade.Any(device.Parameters.ContainsKey);
        var command = isGuided
            ? HealthRules.Command("mainstay fencing setup", device.Agent, setting, "--nodes", string.Join(',', nodes))
            : HealthRules.Command("mainstay stonith update", device.Id, setting);
        var summary = Message.Of("health-fence-clear-text", $"The fence device {device.Id:device} sends its password in clear text.");
        var advice = Message.Of(
            "health-fence-clear-text-advice",
            $"A self-signed certificate also needs ssl_insecure=1. Then run 'mainstay stonith test {device.Id:device}', "
            + $"and change the password.");
        return Finding("fence-password-exposed", summary, command) with { Resource = device.Id, Evidence = [advice] };
    }

    private static HealthFinding? ShortForCloud(ClusterFacts cluster, EnabledFenceDevice device)
    {
        var (_, timeout) = TimeoutOf(cluster, device);
        if (FenceProfile.Of(device.Agent).Timeout is not { } cloud || timeout >= cloud.Least) return null;
        var summary = Message.Of(
            "health-cloud-timeout",
            $"A fencing by {device.Id:device} can take minutes in its cloud, but its timeout is only {timeout.TotalSeconds:timeout} s.");
        var advised = $"{cloud.Advised.TotalSeconds}s";
        var repair = ChangeStep.Of("stonith update", device.Id, $"pcmk_reboot_timeout={advised}", $"pcmk_off_timeout={advised}");
        var finding = HealthRules.Repairable("cloud-fencing-timeout", HealthSeverity.Warning, HealthArea.Fencing, summary, repair);
        return finding with { Resource = device.Id };
    }

    private static (string Action, TimeSpan Timeout) TimeoutOf(ClusterFacts cluster, EnabledFenceDevice device)
    {
        var options = cluster.State.Options.Values!;
        var action = options.Choice("fencing-action") ?? "reboot";
        var usual = TimeSpan.FromMilliseconds(options.Milliseconds("fencing-timeout"));
        return (action, FenceDevice.Parse(device.Id, device.Agent, device.Parameters, []).TimeoutFor(action, usual));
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

        var (action, timeout) = TimeoutOf(cluster, device);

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
