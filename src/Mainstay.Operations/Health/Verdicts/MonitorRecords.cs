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

    /// <summary>Whether a node has reported a result about an instance. A manager that has just started has not.</summary>
    public bool HasHistory(ClusterResource instance, ClusterNode node) =>
        _histories[(node.Name, ResourceFamily.ConfiguredId(instance))].Elements("lrm_rsc_op")
            .Any(entry => entry.Text("op-status") != "-1");

    /// <summary>The monitors that have reported on an instance in its present role since its start.</summary>
    public List<MonitorRecord> Of(ClusterResource instance, ClusterNode node)
    {
        var byKind = _histories[(node.Name, ResourceFamily.ConfiguredId(instance))]
            .Where(history => !instance.IsUnique || history.Id() == instance.Id)
            .Elements("lrm_rsc_op")
            .ToLookup(entry => entry.Id().EndsWith("_last_failure_0", StringComparison.Ordinal));
        var entries = byKind[false].ToList();

        // A stop ends the monitors, but leaves their entries.
        var begun = entries.Where(entry => entry.Text("operation") is "start" or "migrate_from" or "stop")
            .Select(entry => Number(entry, "call-id"))
            .DefaultIfEmpty()
            .Max();
        var isPromoted = instance.CurrentRole == Role.Promoted;
        var goodCodes = isPromoted ? s_promotedCodes : s_runningCodes;
        var otherRoleCodes = isPromoted ? s_runningCodes : s_promotedCodes;

        // The failure of a monitor leaves its last success in the history.
        var failures = byKind[true].Where(failure => !goodCodes.Contains(CodeOf(failure)) && StillHolds(failure, entries));
        return
        [
            .. failures.Select(failure => new MonitorRecord(Number(failure, "interval"), IsGood: false, ChangedAt: null)),
            .. from entry in entries
               where entry.Text("operation") == "monitor" && Number(entry, "interval") > 0 && Number(entry, "call-id") > begun
               where entry.Text("op-status") is not ("-1" or "1")
               let code = CodeOf(entry)
               where !otherRoleCodes.Contains(code)
               let seconds = Number(entry, "last-rc-change")
               select new MonitorRecord(Number(entry, "interval"), goodCodes.Contains(code), seconds > 0 ? seconds * 1000L : null),
        ];
    }

    private static string? CodeOf(XElement entry) => entry.Text("op-status") == "0" ? entry.Text("rc-code") : null;

    /// <summary>Whether a recurring monitor has failed, and neither its own success nor a recovery has followed.</summary>
    private static bool StillHolds(XElement failure, List<XElement> entries)
    {
        var intervalMs = Number(failure, "interval");
        bool IsLater(XElement entry) => Number(entry, "call-id") == Number(failure, "call-id")
            ? Number(entry, "last-rc-change") > Number(failure, "last-rc-change")
            : Number(entry, "call-id") > Number(failure, "call-id");
        bool CanEndIt(XElement entry) => Number(entry, "interval") == 0 || Number(entry, "interval") == intervalMs;
        return intervalMs > 0 && !entries.Exists(entry => CanEndIt(entry) && IsLater(entry));
    }

    private static uint Number(XElement entry, string name) => uint.TryParse(entry.Text(name), out var number) ? number : 0;
}
