namespace Mainstay.Manager.Core;

/// <summary>The result of replaying one recorded input.</summary>
/// <param name="Step">The recorded step.</param>
/// <param name="Outputs">The outputs of the replay.</param>
/// <param name="Difference">The difference from the recording; null if there is none.</param>
public sealed record ReplayedStep(FlightStep Step, IReadOnlyList<CoreOutput> Outputs, FlightDifference? Difference)
{
    /// <summary>The recorded events. If the recording has only their texts, these are the events of the replay.</summary>
    public IEnumerable<Trace> Events => Step.IsTextOnly ? Outputs.OfType<Trace>() : Step.Events;

    /// <summary>Whether the recording itself has one of the <see cref="Events"/>.</summary>
    public bool IsRecorded(Trace trace) =>
        Difference is null || !Step.IsTextOnly || Step.Outputs.Any(output => OutputDigest.MatchesExactly(output, trace));
}

/// <summary>The first difference between the recorded and the replayed outputs.</summary>
/// <param name="Recorded">The recorded output; null if there was none, and empty for a multicast.</param>
/// <param name="Now">The replayed output; null if there is none.</param>
/// <param name="SentDigest">Digest of a recorded multicast: see <see cref="FlightReplay.IsSent"/>.</param>
/// <param name="Sends">The payload, if the replayed output is a multicast.</param>
public sealed record FlightDifference(string? Recorded, string? Now, ulong SentDigest = 0, ReadOnlyMemory<byte> Sends = default);

/// <summary>Runs a recording through a restored core, and compares the outputs of every step.</summary>
public sealed class FlightReplay
{
    private readonly CoreOutbox _outbox = new();
    private readonly ManagerCore _core;

    /// <summary>Restores the core to its state at the start of the segment.</summary>
    /// <param name="start">The beginning of the segment.</param>
    /// <param name="planner">The scheduler that the recorded core had.</param>
    public FlightReplay(FlightStart start, ITransitionPlanner planner) => _core = ManagerCore.Resume(start, planner);

    /// <summary>The core's state after the last step.</summary>
    public IManagerViews Views => _core;

    /// <summary>Inputs replayed.</summary>
    public long InputCount { get; private set; }

    /// <summary>Outputs of the core.</summary>
    public long OutputCount { get; private set; }

    /// <summary>
    /// Whether a message matches the digest of a recorded multicast. A node also receives its own multicasts.
    /// </summary>
    public static bool IsSent(ulong digest, MessageInput message) =>
        OutputDigest.OfMessage(message.Payload.Span) == digest || OutputDigest.Hash(message.Payload.Span) == digest;

    /// <summary>Handles the next step.</summary>
    public ReplayedStep Replay(FlightStep step)
    {
        _outbox.Clear();
        string? failure = null;
        try
        {
            _core.Handle(step.Now, step.Input, _outbox);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // An exception is compared like an output. It may be the recorded failure or a new bug.
            failure = OutputDigest.FirstLine(exception.ToString());
        }

        List<CoreOutput> outputs = [.. _outbox.Items];
        InputCount++;
        OutputCount += outputs.Count;
        return new ReplayedStep(step, outputs, Compare(step, outputs) ?? Compare(step.Failure, failure));
    }

    private static FlightDifference? Compare(FlightStep step, List<CoreOutput> outputs)
    {
        var recorded = step.Outputs;
        for (var index = 0; index < Math.Max(recorded.Count, outputs.Count); index++)
        {
            var before = index < recorded.Count ? recorded[index] : (FlightOutput?)null;
            var now = index < outputs.Count ? outputs[index] : null;
            if (now is not null && before is not null && Matches(step, before.Value, now)) continue;
            return new FlightDifference(
                before?.Text, now is null ? null : OutputText.Describe(now), before?.Digest ?? 0, (now as Multicast)?.Payload ?? default);
        }

        return null;
    }

    private static FlightDifference? Compare(string? recorded, string? now) =>
        string.Equals(recorded, now, StringComparison.Ordinal) ? null : new FlightDifference(Failure(recorded), Failure(now));

    private static bool Matches(FlightStep step, FlightOutput recorded, CoreOutput output) =>
        step.IsTextOnly ? OutputDigest.MatchesExactly(recorded, output) : OutputDigest.Matches(recorded, output);

    private static string? Failure(string? text) => text is null ? null : $"fails: {text}";
}
