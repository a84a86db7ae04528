using System.Globalization;

namespace Mainstay.Operations.Records;

/// <summary>What a drill has measured on one node. All times are in milliseconds.</summary>
/// <param name="Node">The node that was fenced, or that the service had to leave.</param>
public sealed record DrillResult(string Node)
{
    /// <summary>The device that has fenced the node.</summary>
    public string? Device { get; init; }

    /// <summary>From the request for fencing to its confirmation.</summary>
    public long? FenceMs { get; init; }

    /// <summary>The node that has taken the service over.</summary>
    public string? Successor { get; init; }

    /// <summary>From the beginning of the fault until the cluster showed the service on the successor.</summary>
    public long? RecoveryMs { get; init; }

    /// <summary>The time in which the probe could not connect.</summary>
    public long? GapMs { get; init; }

    /// <summary>The result in words.</summary>
    public Message Describe(string? service)
    {
        var parts = new List<Message>();
        if (FenceMs is { } fence)
        {
            parts.Add(Message.Of(
                "drill-fenced", $"{Node:node} was fenced by '{Device:device}' in {Seconds(fence):seconds} s"));
        }

        if (RecoveryMs is { } recovery)
        {
            parts.Add(Message.Of(
                "drill-recovered", $"{service:resource} ran on {Successor:node} after {Seconds(recovery):seconds} s"));
            parts.Add(GapMs is { } gap
                ? Message.Of("drill-gap", $"a client could not connect for {Seconds(gap):seconds} s")
                : Message.Of("drill-gap-unknown", "the gap for clients is unknown without probe=ADDRESS:PORT"));
        }

        return parts.Count > 0
            ? Message.Join(ListStyle.Clauses, parts)
            : Message.Of("drill-unmeasured", "the times are unknown, because the drill stopped while it measured");
    }

    private static string Seconds(long milliseconds) =>
        (milliseconds / 1000.0).ToString("0.00", CultureInfo.InvariantCulture);
}
