using System.Xml.Linq;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>The last result of a recurring monitor. The history changes only when the result does.</summary>
/// <param name="IntervalMs">The interval of the monitor.</param>
/// <param name="IsGood">Whether it has found the resource running.</param>
/// <param name="ChangedAt">When the result first appeared, in milliseconds since 1970.</param>
internal sealed record MonitorRecord(uint IntervalMs, bool IsGood, long? ChangedAt);

/// <summary>Reads from the operation history which monitors really run. The configuration only says which ones should.</summary>
internal sealed class MonitorRecords(ClusterFacts cluster)
{
    private static readonly string[] s_runningCodes = ["0", "190"];
    private static readonly string[] s_promotedCodes = ["8", "191"];

    private readonly ILookup<(string? Node, string Resource), XElement> _histories =
        (cluster.Cib.Status?.Elements("node_state") ?? [])
        .SelectMany(node => node.Descendants("lrm_resource"), (node, history) => (Node: node.Text("uname"), History: history))
        .ToLookup(entry => (entry.Node, ResourceStatus.BaseId(entry.History.Id())), entry => entry.History);

    /// <summary>The monitors that have reported on an instance in its present role since its start.</summary>
    public List<MonitorRecord> Of(ClusterResource instance, ClusterNode node)
    {
        var entries = _histories[(node.Name, ResourceFamily.ConfiguredId(instance))]
            .Where(history => !instance.IsUnique || history.Id() == instance.Id)
            .Elements("lrm_rsc_op")
            .Where(entry => !entry.Id().EndsWith("_last_failure_0", StringComparison.Ordinal))
            .ToList();

        // A stop ends the monitors, but leaves their entries.
        var begun = entries.Where(entry => entry.Text("operation") is "start" or "migrate_from" or "stop")
            .Select(entry => Number(entry, "call-id"))
            .DefaultIfEmpty()
            .Max();
        var isPromoted = instance.CurrentRole == Role.Promoted;
        var goodCodes = isPromoted ? s_promotedCodes : s_runningCodes;
        var otherRoleCodes = isPromoted ? s_runningCodes : s_promotedCodes;
        return
        [
            .. from entry in entries
               where entry.Text("operation") == "monitor" && Number(entry, "interval") > 0 && Number(entry, "call-id") > begun
               where entry.Text("op-status") is not ("-1" or "1")
               let code = entry.Text("op-status") == "0" ? entry.Text("rc-code") : null
               where !otherRoleCodes.Contains(code)
               let seconds = Number(entry, "last-rc-change")
               select new MonitorRecord(Number(entry, "interval"), goodCodes.Contains(code), seconds > 0 ? seconds * 1000L : null),
        ];
    }

    private static uint Number(XElement entry, string name) => uint.TryParse(entry.Text(name), out var number) ? number : 0;
}
