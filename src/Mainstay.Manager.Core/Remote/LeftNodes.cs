using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Handles remote nodes that have shut down cleanly. A connection attempt would fail on every member while the host is
/// down, and the node would then stay offline until a cleanup. No attempt is therefore made until its daemon listens
/// again or another event causes a plan (spec/remote.md section 8).
/// </summary>
internal static class LeftNodes
{
    /// <summary>Shows these nodes as still shutting down in the scheduler's input.</summary>
    public static void KeepDown(XElement? status, ReplicatedState state, EventAges ages, CoreTime now, long recheckMs)
    {
        foreach (var node in state.RemoteNodes)
        {
            if (node.Remote!.Leave is not { } leave || leave.Position < state.Data.LastTrigger) continue;
            var age = ages.SecondsSince(AgedEvent.Left, node.Name, leave.Seconds, now);
            if (recheckMs > 0 && (age + 1) * 1000 >= recheckMs) continue;
            var since = leave.Seconds.ToString(CultureInfo.InvariantCulture);
            var attributes = StatusView.Attributes(node.Name, [StatusView.Attribute($"status-{node.Name}", "shutdown", since)]);
            status?.Elements("node_state").FirstOrDefault(entry => entry.Id() == node.Name)?.AddFirst(attributes);
        }
    }
}
