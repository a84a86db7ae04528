using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Failover;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;
using CibBoolean = Mainstay.Cib.CibBoolean;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using Interval = Mainstay.Cib.Interval;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds services without a monitor, stickiness or a failure threshold, and timeouts that are too tight.</summary>
internal static class OperationRules
{
    /// <summary>An action may use this share of its timeout. A failover loads the host, and its caches are cold.</summary>
    public const double UsableShare = 0.8;

    public static List<HealthFinding> Find(ClusterFacts cluster)
    {
        var enabled = cluster.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(primitive => primitive is { IsRemoved: false, AgentClass: not "stonith" })
            .Where(primitive => !ResourceStatus.IsDisabled(primitive))
            .DistinctBy(ResourceFamily.ConfiguredId, StringComparer.Ordinal)
            .ToDictionary(ResourceFamily.ConfiguredId, StringComparer.Ordinal);
        return
        [
            .. Unmonitored(cluster, enabled),
            .. TightTimeouts(cluster, enabled),
            .. WithoutStickiness(cluster, enabled),
            .. WithoutThreshold(cluster, enabled),
        ];
    }

    /// <summary>The recurring monitors that are enabled, and that watch a running resource.</summary>
    public static IEnumerable<XElement> MonitorsOf(EffectiveResource resource) => resource.Operations.Where(operation =>
        operation.Text("name") == "monitor"
        && operation.Text("role") != "Stopped"
        && Interval.TryParse(operation.Text("interval") ?? "0", out var interval) && interval > 0
        && CibBoolean.IsTrue(operation.Text("enabled") ?? "true"));

    public static bool IsForPromotedRole(XElement monitor) => monitor.Text("role") is "Promoted" or "Master";

    private static IEnumerable<HealthFinding> Unmonitored(ClusterFacts cluster, Dictionary<string, ClusterResource> enabled)
    {
        foreach (var definition in EffectiveResource.Primitives(cluster.Cib.Section("resources")))
        {
            if (definition.IsRemoteConnection || !enabled.TryGetValue(definition.Id, out var primitive)) continue;
            var monitors = MonitorsOf(definition).ToList();
            var lacksPromoted = ResourceFamily.TopOf(primitive).IsPromotable
                && !monitors.Exists(IsForPromotedRole);
            if (monitors.Count > 0 && !lacksPromoted) continue;
            var summary = monitors.Count == 0
                ? Message.Of("health-unmonitored", $"{definition.Id:resource} has no monitor, so it is unknown whether it still runs.")
                : Message.Of("health-primary-unmonitored", $"{definition.Id:resource} has no monitor for its promoted role.");
            var addition = HealthRules.Command("mainstay resource op add", definition.Id)
                + (monitors.Count == 0 ? " monitor interval=30s" : " monitor interval=9s role=Promoted");
            var isSwitchedOff = monitors.Count == 0 && definition.Operations.Any(operation =>
                operation.Text("name") == "monitor" && CibBoolean.Parse(operation.Text("enabled")) == false);
            yield return new HealthFinding("service-unmonitored", Warning, HealthArea.Service, summary)
            {
                Resource = definition.Id,
                Command = isSwitchedOff ? $"{HealthRules.Command("mainstay resource manage", definition.Id)} --monitor" : addition,
            };
        }
    }

    private static IEnumerable<HealthFinding> TightTimeouts(ClusterFacts cluster, Dictionary<string, ClusterResource> enabled)
    {
        var runs = (cluster.Cib.Status?.Descendants("lrm_rsc_op") ?? []).Where(run => run.Text("op-status") == "0")
            .GroupBy(run => (Id: ResourceStatus.BaseId(run.Parent!.Id()), Task: run.Text("operation"), Interval: Number(run, "interval")));
        foreach (var action in runs)
        {
            var (id, task, intervalMs) = action.Key;
            if (task is null || !enabled.TryGetValue(id, out var primitive)) continue;
            var tookMs = action.Max(run => Number(run, "exec-time"));
            var timeoutMs = cluster.Definitions.TimeoutOf(primitive.Id, task, intervalMs);
            if (timeoutMs is not > 0 || tookMs <= timeoutMs * UsableShare) continue;
            var summary = Message.Of(
                "health-timeout-tight",
                $"{OperationName.Of(task):operation} of {id:resource} has taken {FailoverBudget.Seconds(tookMs):took} s, "
                + $"but its timeout is only {FailoverBudget.Seconds(timeoutMs.Value):timeout} s.");
            yield return new HealthFinding("timeout-too-short", Warning, HealthArea.Service, summary)
            {
                Resource = id,
                Subject = task,
                Command = CommandToSetTimeout(cluster, id, task, intervalMs, $"{Ample(tookMs)}s"),
            };
        }
    }

    // 'resource update' replaces a whole operation. A stop would lose its on-fail=block, and its failure would then fence the node.
    private static string CommandToSetTimeout(ClusterFacts cluster, string id, string task, uint intervalMs, string timeout)
    {
        var definition = EffectiveResource.Primitives(cluster.Cib.Section("resources")).FirstOrDefault(primitive => primitive.Id == id);
        var named = definition?.Operations.Where(operation => operation.Text("name") == task).ToList() ?? [];
        var governing = named.Find(operation => IntervalOf(operation) == intervalMs);

        // A probe has the timeout of the most frequent monitor.
        if (task == "monitor" && intervalMs == 0) governing ??= named.MinBy(IntervalOf);
        if (governing is null)
        {
            var interval = intervalMs > 0 ? $" interval={intervalMs}ms" : "";
            return $"{HealthRules.Command("mainstay resource update", id, "op", task)}{interval} timeout={timeout}";
        }

        var path = named.Count == 1 ? $"{id}.{task}" : $"{id}.{task}.{IntervalOf(governing)}ms";
        return HealthRules.Command("mainstay crm configure set", $"{path}.timeout", timeout);

        static long IntervalOf(XElement operation) => Interval.Parse(operation.Text("interval") ?? "0", fallbackMs: -1);
    }

    /// <summary>A timeout in seconds that leaves room for a measured duration.</summary>
    public static long Ample(long tookMs) => Math.Max(20, 3 * tookMs / 1000);

    private static uint Number(XElement run, string name) => uint.TryParse(run.Text(name), out var number) ? number : 0;

    private static IEnumerable<HealthFinding> WithoutStickiness(ClusterFacts cluster, Dictionary<string, ClusterResource> enabled)
    {
        // An administrator who has written a stickiness of 0 wants the services to be spread.
        var loose = enabled.Values.Where(primitive => !primitive.IsImplicit && primitive.Meta["resource-stickiness"] is null)
            .Select(ResourceFamily.TopOf)
            .Where(service => service.Variant is ResourceVariant.Primitive or ResourceVariant.Group)
            .Select(service => service.Id)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        if (loose.Count < 2 || cluster.State.Nodes.Count < 2) yield break;
        var summary = Message.Of(
            "health-no-stickiness",
            $"{HealthRules.Few(loose):resources} have no stickiness, so an unrelated change can move and interrupt them.");
        yield return new HealthFinding("no-stickiness", Notice, HealthArea.Service, summary)
        {
            Command = "mainstay resource defaults update resource-stickiness=1",
        };
    }

    private static IEnumerable<HealthFinding> WithoutThreshold(ClusterFacts cluster, Dictionary<string, ClusterResource> enabled)
    {
        // An administrator who has written a threshold, even INFINITY or one under a rule, has decided.
        var missing = ServiceDefaults.MissingAmong(cluster.Cib.Section("rsc_defaults"));
        if (cluster.IsLimitedByAcls || !missing.ContainsKey("migration-threshold")) yield break;
        var endless = EffectiveResource.Primitives(cluster.Cib.Section("resources"))
            .Where(definition => !definition.IsRemoteConnection && MonitorsOf(definition).Any(Restarts))
            .Select(definition => enabled.GetValueOrDefault(definition.Id))
            .OfType<ClusterResource>()
            .Where(primitive => primitive.Meta["migration-threshold"] is null && HasOtherNode(primitive))
            .Select(ResourceFamily.TopOf)
            .Where(service => service.Variant is ResourceVariant.Primitive or ResourceVariant.Group)
            .Select(service => service.Id)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        if (endless.Count == 0) yield break;
        var summary = Message.Of(
            "health-no-failure-threshold",
            $"After repeated failures, the cluster would restart {HealthRules.Few(endless):resources} on the same node without end.");

        // Without the timeout, a service that has failed on each node would stay down.
        var settings = missing.Where(setting => setting.Key != "resource-stickiness").Select(setting => $"{setting.Key}={setting.Value}");
        var step = ChangeStep.Of("resource defaults update", settings);
        yield return HealthRules.Repairable("no-failure-threshold", Notice, HealthArea.Service, summary, step);

        static bool Restarts(XElement monitor) => monitor.Text("on-fail") is null or "restart";

        bool HasOtherNode(ClusterResource primitive) =>
            cluster.State.Nodes.Where(node => cluster.AllowedNodes.Includes(primitive, node)).Skip(1).Any();
    }
}
