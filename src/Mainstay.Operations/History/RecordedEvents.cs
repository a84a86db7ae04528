using Mainstay.Manager.Core;
using Mainstay.Operations.Explain.Replay;

namespace Mainstay.Operations.History;

/// <summary>
/// Reads the events of a recording. It remembers which times lie where in the files, so that a later question reads
/// only its own period and what is new. It keeps no events.
/// </summary>
public sealed class RecordedEvents
{
    private const int StretchStepsMin = 200;

    private readonly Dictionary<(string Path, long StartMs), List<Stretch>> _stretches = [];

    /// <summary>How many steps were decoded in all.</summary>
    public long StepsRead { get; private set; }

    /// <summary>The newest events of a period, the oldest of them first.</summary>
    public List<(long Time, Trace Event)> Read(IEnumerable<Segment> segments, long begin, long end, int count)
    {
        var period = new Period(begin, end);
        var newestFirst = segments.Where(segment => segment.Start.WallMs <= end)
            .Reverse()
            .SelectMany(segment => ReadBackwards(segment, period, count));
        return [.. newestFirst.Take(count).Reverse()];
    }

    private IEnumerable<(long Time, Trace Event)> ReadBackwards(Segment segment, Period period, int count)
    {
        using var stream = File.OpenRead(segment.Path);
        if (FlightReader.TryOpen(stream, out _) is not { } reader) yield break;
        var key = (segment.Path, reader.Start.WallMs);
        _stretches.TryAdd(key, []);
        var stretches = _stretches[key];
        var known = stretches.FindAll(stretch => stretch.Times.Begin <= period.End && stretch.Times.End >= period.Begin);
        var unread = stretches.Count > 0 ? stretches[^1].End : new FlightPosition(stream.Position, default);

        // The events of an earlier release come from a replay, which can begin only at the start of a segment.
        var replay = reader.IsTextOnly ? new FlightReplay(reader.Start, new DirectPlanner()) : null;
        var steps = replay is null ? ReadAndNote(reader, unread, stretches) : reader.ReadSteps();
        foreach (var item in EventsOf(steps, period, replay).TakeLast(count).Reverse()) yield return item;
        foreach (var stretch in Enumerable.Reverse(known))
        {
            reader.Seek(stretch.Start);
            foreach (var item in EventsOf(reader.ReadSteps().Take(stretch.Steps), period, replay: null).Reverse()) yield return item;
        }
    }

    private IEnumerable<(long Time, Trace Event)> EventsOf(IEnumerable<FlightStep> steps, Period period, FlightReplay? replay)
    {
        foreach (var step in steps.TakeWhile(step => step.Now.WallMs <= period.End))
        {
            StepsRead++;
            var events = replay?.Replay(step).Events ?? step.Events;
            if (step.Now.WallMs < period.Begin) continue;
            foreach (var trace in events) yield return (step.Now.WallMs, trace);
        }
    }

    private static IEnumerable<FlightStep> ReadAndNote(FlightReader reader, FlightPosition start, List<Stretch> stretches)
    {
        reader.Seek(start);
        var times = new List<long>();
        foreach (var step in reader.ReadSteps())
        {
            yield return step;
            times.Add(step.Now.WallMs);
            if (times.Count < StretchStepsMin || reader.BlockEnd is not { } end) continue;
            stretches.Add(new Stretch(start, end, times.Count, new Period(times.Min(), times.Max())));
            start = end;
            times.Clear();
        }
    }

    private sealed record Period(long Begin, long End);

    private sealed record Stretch(FlightPosition Start, FlightPosition End, int Steps, Period Times);
}
