using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>
/// The recent fencing failures of a node. The record is replicated, so it uses only the times in commands.
/// </summary>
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

    /// <summary>The delay from that failure to the next attempt; 0 for none.</summary>
    public int PauseMs { get; init; }

    /// <summary>The reason for the last failure.</summary>
    public string Reason { get; init; } = "";

    /// <summary>
    /// <see cref="Reason"/> with its code and arguments. It is not part of the replicated state, whose format all
    /// releases share, so it is null on a member that has joined since.
    /// </summary>
    [JsonIgnore]
    public Message? ReasonDetail { get; init; }

    /// <summary>Devices that were tried.</summary>
    public List<string> Devices { get; init; } = [];
}

/// <summary>
/// Decides when fencing is retried. Retries never end, because the services of a node in an unknown state cannot be
/// recovered. The first attempts follow each other at once. Later pauses double up to a minute. Now and then a pause
/// is long enough for a server to boot, because a device may reset its host and still report a failure.
/// </summary>
internal static class FencingBackOff
{
    public const int PauseMinMs = 1000;
    public const int PauseMaxMs = 60_000;
    public const int BootPauseMs = 600_000;

    /// <summary>The pauses before the first one for a boot. They take five minutes.</summary>
    private const int PausesBeforeBoot = 10;

    /// <summary>A long pause also delays the recovery after the device's repair, so it comes only twice in an hour.</summary>
    private const int PausesBetweenBoots = 20;

    /// <summary>The failure count starts again if the next failure comes more than this long after the pause.</summary>
    private const int MemoryMs = 300_000;

    /// <summary>
    /// Returns the key of a failure. Fencing and unfencing have separate keys, because they can fail independently.
    /// </summary>
    public static string Key(string target, string action) => (action == "on" ? "on " : "down ") + target.ToLowerInvariant();

    /// <summary>Returns the failure record after another failed attempt.</summary>
    /// <param name="last">The previous record; null for the first failure.</param>
    /// <param name="operation">The operation that failed.</param>
    /// <param name="reason">The reason for the failure.</param>
    /// <param name="isNoDevice">Whether no device could be tried, which makes an immediate retry pointless.</param>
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

    /// <summary>Lengthens the pause after a failure if it is time to let a lost member boot. Its return ends the pause.</summary>
    public static FencingFailure AllowForBoot(FencingFailure failure, NodeRecord? target)
    {
        var mayBeBooting = failure.Action == "reboot"
            && target is null or { Remote: null, RingSince: 0 }
            && failure.Devices.Exists(device => device != SelfFencing.Device);
        var isDue = failure.PauseMs > 0 && (failure.Pauses - 1) % PausesBetweenBoots == PausesBeforeBoot;
        return mayBeBooting && isDue ? failure with { PauseMs = BootPauseMs } : failure;
    }
}
