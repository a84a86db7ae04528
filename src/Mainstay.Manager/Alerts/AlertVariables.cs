using System.Globalization;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Alerts;

/// <summary>
/// Builds the environment that describes an event to an alert agent. Each variable is set as <c>CRM_alert_NAME</c>, and
/// as <c>CRM_notify_NAME</c> for older agents.
/// </summary>
internal static class AlertVariables
{
    /// <summary>Agents compare it with 1.1.15, the first version with alerts.</summary>
    private const string Version = "3.0.2";

    /// <summary>The variables for one recipient.</summary>
    /// <param name="alert">The event.</param>
    /// <param name="target">The alert and the recipient to notify.</param>
    /// <param name="time">When it happened.</param>
    /// <param name="sequence">Number of the call on this node.</param>
    public static Dictionary<string, string> For(Alert alert, AlertTarget target, DateTimeOffset time, long sequence)
    {
        var variables = new Dictionary<string, string>(target.Parameters, StringComparer.Ordinal);
        void Set(string name, string? value)
        {
            if (value is null) return;
            variables["CRM_alert_" + name] = value;
            variables["CRM_notify_" + name] = value;
        }

        Set("version", Version);
        Set("recipient", target.Recipient);
        Set("node_sequence", Text(sequence));
        Set("timestamp", TimestampFormat.Format(target.TimestampFormat, time));
        Set("timestamp_epoch", Text(time.ToUnixTimeSeconds()));
        Set("timestamp_usec", TimestampFormat.Microseconds(time));
        foreach (var (name, value) in Of(alert)) Set(name, value);
        return variables;
    }

    private static IEnumerable<(string Name, string? Value)> Of(Alert alert) => alert switch
    {
        NodeAlert node =>
        [
            ("kind", "node"),
            ("node", node.Node),
            ("nodeid", Text(node.NodeId)),
            ("desc", node.IsMember ? "member" : "lost"),
        ],
        FencingAlert { Entry: var entry } =>
        [
            ("kind", "fencing"),
            ("node", entry.Target),
            ("task", "st_notify_fence"),
            ("desc", Describe(entry)),
            ("rc", Text(ReturnCode(entry))),
        ],
        ResourceAlert resource =>
        [
            ("kind", "resource"),
            ("node", resource.Node),
            ("rsc", resource.Resource),
            ("task", resource.Task),
            ("interval", Text(resource.IntervalMs)),
            ("desc", resource.Status == 0 ? ResultText.ExitStatus(resource.ExitCode) : ResultText.Execution(resource.Status)),
            ("rc", Text(resource.ExitCode)),
            ("target_rc", Text(resource.ExpectedCode)),
            ("status", Text(resource.Status)),
            ("exec_time", Text(resource.ExecTimeMs)),
        ],
        AttributeAlert attribute =>
        [
            ("kind", "attribute"),
            ("node", attribute.Node),
            ("nodeid", Text(attribute.NodeId)),
            ("attribute_name", attribute.Name),
            ("attribute_value", attribute.Value ?? ""),
        ],
        _ => throw new InvalidOperationException($"no words for {alert.GetType().Name}"),
    };

    private static string Describe(FencingEntry entry)
    {
        var outcome = entry.State == "success" ? "OK" : entry.Reason ?? "Error";
        return $"Operation {entry.Action} of {entry.Target} by {entry.Delegate ?? "the cluster"} for {entry.Client}@{entry.Origin}: "
            + $"{outcome} (ref={entry.Id})";
    }

    /// <summary>
    /// Uses Pacemaker's codes for a failure: "no such device" if no device was tried, and otherwise "no data".
    /// </summary>
    private static int ReturnCode(FencingEntry entry) => entry.State == "success" ? 0 : entry.Delegate is null ? -19 : -61;

    private static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);
}
