namespace Mainstay.Manager.Core;

/// <summary>What a core answers now to a recorded input.</summary>
/// <param name="Step">The recorded step.</param>
/// <param name="Outputs">Outputs of this time.</param>
/// <param name="Difference">What differs from the recording; null where nothing does.</param>
public sealed record ReplayedStep(FlightStep Step, IReadOnlyList<CoreOutput> Outputs, FlightDifference? Difference)
{
    /// <summary>The recorded events. If the recording has only their texts, these are the events of the replay.</summary>
    public IEnumerable<Trace> Events => Step.IsTextOnly ? Outputs.OfType<Trace>() : Step.Events;

    /// <summary>Whether the recording itself has one of the <see cref="Events"/>.</summary>
    public bool IsRecorded(Trace trace) =>
        Difference is null || !Step.IsTextOnly || Step.Outputs.Any(output => OutputDigest.MatchesExactly(output, trace));
}

/// <summary>The first difference between what a recorded core answered and what this one does.</summary>
/// <param name="Recorded">What it was; null where there was no such output, empty for a multicast.</param>
/// <param name="Now">What it is; null where there is none.</param>
/// <param name="SentDigest">Digest of a recorded multicast: see <see cref="FlightReplay.IsSent"/>.</param>
/// <param name="Sends">A multicast of now.</param>
public sealed record FlightDifference(string? Recorded, string? Now, ulong SentDigest = 0, ReadOnlyMemory<byte> Sends = default);

/// <summary>Runs a recording through a core like the one that it was made of, and compares the outputs of every step.</summary>
public sealed class FlightReplay
{
    private readonly CoreOutbox _outbox = new();
    private readonly ManagerCore _core;

    /// <summary>Makes the core as it was where the segment begins.</summary>
    /// <param name="start">The beginning of the segment.</param>
    /// <param name="planner">The scheduler that the recorded core had.</param>
    public FlightReplay(FlightStart start, ITransitionPlanner planner) => _core = ManagerCore.Resume(start, planner);

    /// <summary>What the core knows after the last step.</summary>
    public IManagerViews Views => _core;

    /// <summary>Inputs replayed.</summary>
    public long InputCount { get; private set; }

    /// <summary>Outputs of the core.</summary>
    public long OutputCount { get; private set; }

    /// <summary>Whether a message is the multicast that a digest was recorded of: what a node sends comes back to it.</summary>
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
            // The defect that ended the recorded core, or one of today's: compared like an output.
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
