using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Incidents;

/// <summary>Finds the incidents and the time line in a flight recording, for a node that has no store yet.</summary>
internal sealed class RecordingImport
{
    private readonly IncidentBook _book = new();
    private (IncidentCollector Collector, StepObserver Observer)? _run;
    private (string Incarnation, long Position) _next;

    /// <summary>See <see cref="IncidentFile.Read"/>.</summary>
    public static IncidentBook Read(string folder, string? ownIncarnation)
    {
        var import = new RecordingImport();
        var files = Directory.Exists(folder) ? Directory.GetFiles(folder, "*.flight") : [];
        var damaged = new List<string>();

        // The numbers in the names keep their order when the clock is set back.
        foreach (var path in files.Order(StringComparer.Ordinal))
        {
            if (!import.TryRead(path, ownIncarnation)) damaged.Add(path);
        }

        damaged.ForEach(import._book.NoteDamage);
        return import._book;
    }

    // The sentences of releases up to 0.3.0 are a stored format. They show whether the replay has found the same failures.
    private static bool IsInexact(ReplayedStep step)
    {
        if (step.Difference is null || !step.Step.IsTextOnly) return false;
        var recorded = step.Step.Outputs.Count(output =>
            output.Text.Split(' ') is ["Result", "of", ..] or ["Node", _, "is", "lost:", ..] or ["Operation", _, "of", _, "by", ..]);
        var replayed = step.Events.Count(trace =>
            trace.Detail.Code is "event-operation-result" or "event-node-lost" or "event-fencing-succeeded" or "event-fencing-failed");
        return recorded != replayed;
    }

    private bool TryRead(string path, string? ownIncarnation)
    {
        try
        {
            using var stream = File.OpenRead(path);
            if (FlightReader.TryOpen(stream, out var damage) is not { } reader) return damage is { IsCut: true };
            if (reader.Start.Identity.Incarnation != ownIncarnation) Play(reader);
            return reader.Damage is null or { IsCut: true };
        }
        catch (FileNotFoundException)
        {
            // The recorder deletes its oldest file when it needs room.
            return true;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // One bad segment must not keep the store from ever being written.
            return false;
        }
    }

    private void Play(FlightReader reader)
    {
        var start = reader.Start;
        var replay = new FlightReplay(start, new EmptyPlanner());
        if (_run is null || _next != (start.Identity.Incarnation, start.Position))
        {
            _run = (new IncidentCollector(start.Identity, start.WallMs), new StepObserver(start.Nodes));
            _run.Value.Collector.Take(StepObserver.Begin(start.WallMs, replay.Views));
        }

        var (collector, observer) = _run.Value;
        var time = start.WallMs;
        foreach (var step in reader.ReadSteps())
        {
            time = step.Now.WallMs;
            var replayed = replay.Replay(step);
            if (IsInexact(replayed)) NoteDifference(start, time);
            if (observer.Observe(time, step.Input, [.. replayed.Events], replay.Views) is { } observation) collector.Take(observation);
        }

        _book.Put(collector.TakeChanges(time));
        _next = (start.Identity.Incarnation, start.Position + replay.InputCount);
    }

    private void NoteDifference(FlightStart start, long time)
    {
        var from = IncidentBook.Print(start.WallMs);
        var warning = Message.Of(
            "incidents-replay-differs",
            $"the recording from {from:from} replays differently in this release, so its incidents may be "
            + $"inexact: 'mainstay replay' shows the differences");
        _book.Put(new IncidentEntry($"differs/{from}") { Loss = new IncidentLoss(time, warning) });
    }

    /// <summary>The recorded messages hold all that the coordinator has ordered, so the import needs no scheduler.</summary>
    private sealed class EmptyPlanner : ITransitionPlanner
    {
        public TransitionGraph Plan(CibDocument cib, CibDateTime now) => new() { Synapses = [] };
    }
}
