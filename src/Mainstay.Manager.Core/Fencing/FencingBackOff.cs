using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>What the cluster could not do about a node lately. Replicated, and made from the commands' own time only.</summary>
internal sealed record FencingFailure
{
    /// <summary>Node name.</summary>
    public string Target { get; init; } = "";

    /// <summary><c>reboot</c>, <c>off</c> or <c>on</c>.</summary>
    public string Action { get; init; } = "";

    /// <summary>Failures in a row.</summary>
    public int Count { get; init; }

    /// <summary>Pauses so far: each is longer than the last.</summary>
    public int Pauses { get; init; }

    /// <summary>When the last attempt failed (milliseconds since 1970, clock of the coordinator).</summary>
    public long Since { get; init; }

    /// <summary>How long the next attempt waits from then; 0: not at all.</summary>
    public int PauseMs { get; init; }

    /// <summary>Why the last one failed.</summary>
    public string Reason { get; init; } = "";

    /// <summary>
    /// <see cref="Reason"/> with its code and arguments. It is no part of the replicated state, whose format all
    /// releases share, so it is null on a member that has joined since.
    /// </summary>
    [JsonIgnore]
    public Message? ReasonDetail { get; init; }

    /// <summary>Devices that were tried.</summary>
    public List<string> Devices { get; init; } = [];
}

/// <summary>
/// When fencing is tried again: it never ends, because a node whose state is not known keeps its services from everybody. The first
/// attempts follow each other at once, the next after pauses that double up to a minute.
/// </summary>
internal static class FencingBackOff
{
    public const int PauseMinMs = 1000;
    public const int PauseMaxMs = 60_000;

    /// <summary>
    /// A failure that nobody has tried to fix for so long after its pause is no part of a row any more.
    /// </summary>
    private const int MemoryMs = 300_000;

    /// <summary>
    /// Names what a failure is about: taking a node down, or letting it in. A device that cannot do the one says nothing about the other.
    /// </summary>
    public static string Key(string target, string action) => (action == "on" ? "on " : "down ") + target.ToLowerInvariant();

    /// <summary>The failure after one more attempt.</summary>
    /// <param name="last">The one before; null where it is the first.</param>
    /// <param name="operation">What failed.</param>
    /// <param name="reason">Why.</param>
    /// <param name="isNoDevice">No device could be tried: nothing would be different at once.</param>
    /// <param name="attemptsAtOnce">Attempts without a pause (<c>fencing-max-attempts</c>).</param>
    /// <param name="nowMs">The command's time.</param>
    public static FencingFailure Next(
        FencingFailure? last, FencingOperation operation, string reason, bool isNoDevice, int attemptsAtOnce, long nowMs)
    {
        if (last is not null && nowMs - last.Since > last.PauseMs + MemoryMs) last = null;
        var count = (last?.Count ?? 0) + 1;
        var pauses = last?.Pauses ?? 0;
        var mustPause = isNoDevice || count >= attemptsAtOnce;
        var pauseMs = Math.Min(PauseMinMs << Math.Min(pauses, 16), PauseMaxMs);
        return new FencingFailure
        {
            Target = operation.Target,
            Action = operation.Action,
            Count = count,
            Pauses = mustPause ? pauses + 1 : pauses,
            Since = nowMs,
            PauseMs = mustPause ? pauseMs : 0,
            Reason = reason,
            Devices = [.. operation.Attempts.Select(attempt => attempt.Device).Distinct(StringComparer.Ordinal)],
        };
    }
}
