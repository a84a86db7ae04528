using System.Globalization;
using Mainstay.Api;
using Mainstay.Manager.Core;
using Mainstay.Operations.Explain.Replay;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;

namespace Mainstay.Operations.History;

/// <summary>Rebuilds a past moment by replaying the flight recorder through the manager's core.</summary>
public sealed class RecordedPast(ApiSession session)
{
    private const int EventsMax = 2000;
    private const string BeforeFencing = "fencing:";

    private static readonly Message s_subject = Message.Of("history-subject", "the past");

    private NodeRecording? Recording => field ??= Find();

    private IEnumerable<Segment> NewestFirst => (Recording?.Segments ?? []).Reverse();

    /// <summary>An entry of the fencing history; its times are in seconds.</summary>
    public static FencingView Fencing(Client.FencingEvent entry) => new(
        BeforeFencing + entry.Id, entry.Target, entry.Action, entry.State, entry.Client, entry.Delegate, entry.Device,
        entry.ExitReason, entry.Requested * 1000, entry.Completed * 1000)
    {
        ReasonDetail = entry.ReasonDetail,
    };

    /// <summary>The state at a moment.</summary>
    public CibMoment At(string moment)
    {
        session.DemandNoAcls(s_subject);
        var found = moment.StartsWith(BeforeFencing, StringComparison.Ordinal)
            ? Before(moment[BeforeFencing.Length..])
            : Until(TimeOf(session, moment));
        if (found is not null) return found;
        var problem = Message.Of(
            "history-not-recorded",
            $"{session.Paths.Name:node} has no recording of that time: ask a node that ran then");
        throw new ApiException([ApiReport.Of("error", ApiCodes.NotFound, problem).WithParameter("id", moment)]);
    }

    /// <summary>What the manager knew last; null without a recording.</summary>
    public CibMoment? Last() => Until(long.MaxValue);

    /// <summary>What has happened between two moments.</summary>
    public HistoryView Events(string? from, string? to)
    {
        session.DemandNoAcls(s_subject);
        var end = to is null ? long.MaxValue : TimeOf(session, to);
        var begin = from is null ? Math.Min(end, session.Now) - TimeSpan.MillisecondsPerDay : TimeOf(session, from);
        var reader = session.Context.StandIn<RecordedEvents>() ?? new RecordedEvents();
        var found = reader.Read(Recording?.Since(begin) ?? [], begin, end, EventsMax + 1);
        var events = found.TakeLast(EventsMax).Select(item => EventViews.Of(item.Event, item.Time));
        var isCut = found.Count > EventsMax;
        return new HistoryView(Recording?.Segments[0].Start.WallMs ?? session.Now, isCut, [.. events]);
    }

    /// <summary>A moment of a request, in milliseconds since 1970.</summary>
    internal static long TimeOf(ApiSession session, string moment)
    {
        if (long.TryParse(moment, NumberStyles.None, CultureInfo.InvariantCulture, out var time)) return time;
        if (MomentText.TryParse(moment, session.Context.Now) is { } date)
        {
            return date.ToUnixTimeMilliseconds();
        }

        throw new ApiException(
            ApiCodes.InvalidRequest,
            Message.Of(
                "history-time-invalid",
                $"'{moment:value}' is not a valid time: give milliseconds since 1970 or an ISO 8601 time"));
    }

    private static IEnumerable<(IManagerViews Views, ReplayedStep Step)> Play(Segment segment, long end)
    {
        using var stream = File.OpenRead(segment.Path);
        if (FlightReader.TryOpen(stream, out _) is not { } reader) yield break;
        var replay = new FlightReplay(reader.Start, new DirectPlanner());
        foreach (var step in reader.ReadSteps())
        {
            if (step.Now.WallMs > end)
            {
                // The moment lies in an idle stretch, so the state still held then.
                var idle = new ReplayedStep(step with { Now = step.Now with { WallMs = end } }, [], Difference: null);
                if (step.Input is SkippedStepsInput) yield return (replay.Views, idle);
                yield break;
            }

            var replayed = replay.Replay(step);
            yield return (replay.Views, replayed);
        }
    }

    private static CibMoment? Moment((IManagerViews? Views, ReplayedStep? Step) played)
    {
        if (played is not ({ } views, { } step)) return null;
        return new CibMoment(
            views.GetCib().Clone(), step.Step.Now.WallMs, [.. views.GetFencingHistory().Select(Fencing)]);
    }

    // The step that creates the entry has not changed the status yet. A node that was away only hears of the result.
    private static bool BeginsFencing(IManagerViews views, ReplayedStep step, string id) =>
        step.Outputs.Any(output => output is Trace { Kind: TraceTopic.Fencing })
        && views.GetFencingHistory().Any(entry => entry.Id == id && entry.Completed == 0);

    private static FencingView Fencing(FencingEntry entry) => new(
        BeforeFencing + entry.Id, entry.Target, entry.Action, entry.State, entry.Client, entry.Delegate, entry.Device,
        entry.Reason, entry.Requested * 1000, entry.Completed * 1000)
    {
        ReasonDetail = entry.ReasonDetail,
    };

    private CibMoment? Until(long time)
    {
        foreach (var segment in NewestFirst.Where(segment => segment.Start.WallMs <= time))
        {
            if (Moment(Play(segment, time).LastOrDefault()) is { } moment) return moment;
        }

        return null;
    }

    private CibMoment? Before(string fencingId)
    {
        foreach (var segment in NewestFirst)
        {
            var beginning = Play(segment, long.MaxValue)
                .FirstOrDefault(played => BeginsFencing(played.Views, played.Step, fencingId));
            if (Moment(beginning) is { } moment) return moment;
        }

        return null;
    }

    private NodeRecording? Find()
    {
        try
        {
            var recordings = RecordingFolder.Find(Path.Combine(session.Paths.StateDir, "flight"), [], []);
            return recordings.MaxBy(recording => recording.Segments[^1].Start.WallMs);
        }
        catch (CommandFailure)
        {
            return null;
        }
    }
}
