using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>A fencing operation that has not ended (spec/fencing.md section 5).</summary>
internal sealed class FencingOperation
{
    /// <summary>
    /// The id prefix of an operation that a plan requested. Its success continues that plan and triggers no new plan.
    /// </summary>
    public const string PlannedPrefix = "graph ";

    public string Id { get; set; } = "";

    public string Target { get; set; } = "";

    /// <summary>
    /// The incarnation of the target's manager at the time of the request; empty if it was not known.
    /// </summary>
    public string Incarnation { get; set; } = "";

    /// <summary><c>reboot</c>, <c>off</c> or <c>on</c>.</summary>
    public string Action { get; set; } = "";

    public string Origin { get; set; } = "";

    public string Client { get; set; } = "";

    /// <summary>Whether the cluster itself needs the operation, and not only a user or program.</summary>
    public bool IsWanted { get; set; }

    public int TimeoutMs { get; set; }

    public int DelayMs { get; set; }

    /// <summary>Seconds since 1970.</summary>
    public long Requested { get; set; }

    /// <summary>Digests of the unfencing devices that an <c>on</c> makes valid for the target (spec/fencing.md section 9).</summary>
    public string? DigestsAll { get; set; }

    /// <summary>The device digests without private parameters.</summary>
    public string? DigestsSecure { get; set; }

    /// <summary>Requests of API users that wait for the end.</summary>
    public List<string> Waiting { get; set; } = [];

    /// <summary>The members that were asked for their devices and have not replied.</summary>
    public List<uint> Asked { get; set; } = [];

    /// <summary>Offers by node.</summary>
    public SortedDictionary<uint, List<DeviceOffer>> Offers { get; set; } = [];

    /// <summary>Whether the query has timed out, so that only the offers received so far are used.</summary>
    public bool IsQueryOver { get; set; }

    /// <summary>True if a live migration has reached the target after an attempt had begun; otherwise null.</summary>
    public bool? HasLateArrival { get; set; }

    /// <summary>True if the target has joined after a device was ordered to run; otherwise null.</summary>
    public bool? HasTargetJoined { get; set; }

    /// <summary>Attempts in order; the last one may be running.</summary>
    public List<FenceAttempt> Attempts { get; set; } = [];

    public FenceAttempt? Running => Attempts is [.., { IsDone: false } last] ? last : null;

    /// <summary>
    /// Whether the device isolates a node and leaves it running. This is assumed if it unfences or cannot reboot.
    /// </summary>
    public bool IsFabricDevice(string? device) => Offers.Values.SelectMany(offers => offers).Any(offer =>
        offer.Device == device && (offer.IsRequiredForOn || !offer.Actions.Contains("reboot", StringComparer.Ordinal)));
}

/// <summary>One run of a device on a node.</summary>
internal sealed record FenceAttempt
{
    public int Number { get; init; }

    /// <summary>Topology level, 0 without topology.</summary>
    public int Level { get; init; }

    public uint NodeId { get; init; }

    public string Device { get; init; } = "";

    public string Action { get; init; } = "";

    public int TimeoutMs { get; init; }

    public int DelayMs { get; init; }

    public bool IsDone { get; init; }

    public bool IsSuccess { get; init; }

    /// <summary>The executing node went away or did not answer in time.</summary>
    public bool IsUnanswered { get; init; }

    public string Reason { get; init; } = "";
}

/// <summary>An entry of the fencing history.</summary>
public sealed record FencingEntry
{
    /// <summary>Unique id.</summary>
    public string Id { get; init; } = "";

    /// <summary>Node name.</summary>
    public string Target { get; init; } = "";

    /// <summary><c>reboot</c>, <c>off</c> or <c>on</c>.</summary>
    public string Action { get; init; } = "";

    /// <summary>Node the request came from.</summary>
    public string Origin { get; init; } = "";

    /// <summary>Program that asked.</summary>
    public string Client { get; init; } = "";

    /// <summary><c>pending</c>, <c>success</c> or <c>failed</c>.</summary>
    public string State { get; init; } = "";

    /// <summary>Node that ran the device, or <c>a human</c>.</summary>
    public string? Delegate { get; init; }

    /// <summary>Device used last.</summary>
    public string? Device { get; init; }

    /// <summary>Why it failed.</summary>
    public string? Reason { get; init; }

    /// <summary>
    /// <see cref="Reason"/> with its code and arguments. It is not part of the replicated state, whose format all
    /// releases share, so it is null on a member that has joined since.
    /// </summary>
    [JsonIgnore]
    public Message? ReasonDetail { get; init; }

    /// <summary>Seconds since 1970.</summary>
    public long Requested { get; init; }

    /// <summary>Seconds since 1970; 0 while pending.</summary>
    public long Completed { get; init; }
}
