using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Finds the nodes that have failed three times within an hour. A quarantine follows from the fencing history, so it
/// needs no state of its own, and a new coordinator comes to the same result.
/// </summary>
public static class NodeQuarantine
{
    /// <summary>The length of a quarantine in a new cluster.</summary>
    public const int UsualSeconds = 2 * 3600;

    private const int Failures = 3;
    private const int PeriodSeconds = 3600;

    /// <summary>An entry that lies further ahead comes from a wrong clock, and must not keep a node out for long.</summary>
    private const int ClockToleranceSeconds = 300;

    /// <summary>Whether an entry of the history stands for a failure. Drills and fencings by hand have other clients.</summary>
    public static bool IsFailure(string state, string action, string client) =>
        state == "success" && action != "on" && client is "mainstay-manager" or "dlm_stonith";

    /// <summary>The time of the latest failure that was the third within an hour, or null. Times are in seconds.</summary>
    public static long? LastSeriesEnd(IEnumerable<long> failures, long now)
    {
        var times = failures.Where(time => time <= now + ClockToleranceSeconds).Order().ToList();
        for (var index = times.Count - 1; index >= Failures - 1; index--)
        {
            if (times[index] - times[index - Failures + 1] <= PeriodSeconds) return times[index];
        }

        return null;
    }

    internal static long LengthSeconds(ReplicatedState state) =>
        state.TimelessOptions.Milliseconds(ClusterOptions.QuarantineTime) / 1000;

    /// <summary>Writes the end of each quarantine into the status of a composed CIB.</summary>
    internal static void Decorate(CibDocument document, ReplicatedState state, long now)
    {
        var length = LengthSeconds(state);
        if (length <= 0) return;
        var failures = FencingHistories.Combine(state.Data).FindAll(entry => IsFailure(entry.State, entry.Action, entry.Client));
        if (failures.Count < Failures) return;
        foreach (var node in document.PackedRoot.Elements("status").Elements("node_state"))
        {
            var times = failures.Where(entry => entry.Target == node.Value("uname")).Select(entry => entry.Completed);
            if (LastSeriesEnd(times, now) + length is not { } until || until <= now) continue;
            node.SetAttributeValue("quarantined-until", until.ToString(CultureInfo.InvariantCulture));
        }
    }
}
