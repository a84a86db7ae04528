using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Manager.Core;
using Mainstay.Operations.Api.Views;
using Mainstay.Operations.Explain.Replay;

namespace Mainstay.Operations.Api.Incidents;

/// <summary>Finds the incidents by replaying the flight recording of this node.</summary>
public sealed class RecordedIncidents
{
    private readonly string _node;
    private readonly long _from;
    private readonly IncidentTracker _tracker;
    private readonly MembershipLog _memberships = new();
    private readonly List<Message> _problems;
    private readonly List<UnrecordedSpan> _gaps = [];
    private long? _lastSeen;
    private long _position;

    private RecordedIncidents(string node, long from, List<Message> problems)
    {
        _node = node;
        _from = from;
        _problems = problems;
        _tracker = new IncidentTracker(node);
    }

    /// <summary>The incidents that were detected between two moments; by default all of the recording.</summary>
    public static IncidentList Read(ApiSession session, string? from, string? to)
    {
        session.DemandNoAcls(Message.Of("incidents-subject", "the list of incidents"));
        var (begin, end) = Period(from, to, usualBegin: 0);
        var problems = new List<Message>();
        var recording = FindRecording(session, problems);
        var reader = Replay(session, recording, begin, problems);
        var incidents = reader._tracker.Incidents
            .Where(incident => incident.Detected >= begin && incident.Detected <= end);
        return new IncidentList(
            recording.Segments[^1].Start.Identity.ClusterName,
            recording.Node,
            Math.Max(begin, recording.Segments[0].Start.WallMs),
            [.. incidents.Reverse()],
            [.. problems.Distinct().Select(problem => ApiReport.Of("warning", "remark", problem))]);
    }

    /// <summary>Where the resources ran between two moments; by default in the last day.</summary>
    public static PlacementHistory ReadPlacements(ApiSession session, string? from, string? to)
    {
        session.DemandNoAcls(Message.Of("history-subject", "the past"));
        var (begin, end) = Period(from, to, usualBegin: session.Now - TimeSpan.MillisecondsPerDay);
        var recording = FindRecording(session, []);
        var reader = Replay(session, recording, begin, []);
        end = Math.Min(end, session.Now);
        begin = Math.Min(end, Math.Max(begin, recording.Segments[0].Start.WallMs));
        var gaps = reader._gaps.Select(gap => new UnrecordedSpan(Math.Max(gap.From, begin), Math.Min(gap.To, end)));
        return new PlacementHistory(begin, end, reader._tracker.Places.Spans(begin, end), [.. gaps.Where(gap => gap.From < gap.To)])
        {
            Joins = [.. reader._memberships.Joins],
        };
    }

    private static (long Begin, long End) Period(string? from, string? to, long usualBegin)
    {
        var begin = from is null ? usualBegin : RecordedPast.TimeOf(from);
        var end = to is null ? long.MaxValue : RecordedPast.TimeOf(to);
        if (end >= begin) return (begin, end);
        throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "incidents-span-reversed", "'to' lies before 'from': swap the two times"));
    }

    private static RecordedIncidents Replay(ApiSession session, NodeRecording recording, long begin, List<Message> problems)
    {
        var reader = new RecordedIncidents(recording.Node, begin, problems);
        foreach (var segment in recording.Since(begin)) reader.Play(segment);
        if (new LocalHost(session.Paths).Status() is null) reader.NoteGap(session.Now);
        return reader;
    }

    private static NodeRecording FindRecording(ApiSession session, List<Message> problems)
    {
        var folder = Path.Combine(session.Paths.StateDir, "flight");
        IReadOnlyList<NodeRecording> recordings;
        try
        {
            recordings = RecordingFolder.Find(folder, [], problems);
        }
        catch (CommandFailure)
        {
            recordings = [];
        }

        return recordings.MaxBy(recording => recording.Segments[^1].Start.WallMs)
            ?? throw new ApiException(ApiCodes.NotFound, Message.Of(
                "incidents-not-recorded",
                $"there is no readable recording in {folder:path}: ask as root, on a node whose manager has run"));
    }

    private static string Time(long wallMs) => MomentText.Print(LocalTime.Of(wallMs / 1000));

    // An agent may quote a password in its exit reason.
    private static Trace WithoutSecrets(Trace trace, IManagerViews views)
    {
        var quotesAgent = trace is { Kind: TraceTopic.Fencing }
            or { Kind: TraceTopic.Resource, Level: not TraceLevel.Information };
        if (!quotesAgent || views.GetConfiguration() is not { } configuration) return trace;
        var mask = new SecretMask();
        mask.Apply(ConfigurationViews.WithoutStatus(configuration.Root));
        return trace with { Detail = Masked(trace.Detail, mask) };
    }

    private static Message Masked(Message message, SecretMask mask)
    {
        var arguments = message.Arguments.Select(argument => new MessageArgument(
            argument.Name, mask.Apply(argument.Value), argument.Message is { } inner ? Masked(inner, mask) : null));
        return message with { Text = mask.Apply(message.Text), Arguments = [.. arguments] };
    }

    private void Play(Segment segment)
    {
        try
        {
            using var stream = File.OpenRead(segment.Path);
            if (FlightReader.TryOpen(stream, out _) is not { } reader) return;
            Play(reader);
            if (reader.Damage is not { IsCut: false }) return;
            _problems.Add(Message.Of(
                "incidents-recording-damaged", $"{segment.Path:path} is damaged, so incidents may be missing"));
            _tracker.LoseSight();
        }
        catch (IOException error)
        {
            // The recorder deletes its oldest file when it needs room.
            _problems.Add(Message.Verbatim(error.Message));
        }
    }

    private void Play(FlightReader reader)
    {
        var start = reader.Start;
        var replay = new FlightReplay(start, new DirectPlanner());
        if (start.Position != _position)
        {
            NoteGap(start.WallMs);
            if (start.Position > 0) FindRunning(replay.Views, start.WallMs);
        }

        TakeConfiguration(replay.Views, start.WallMs);
        var nodes = start.Nodes;
        foreach (var step in reader.ReadSteps())
        {
            if (step.Input is NodeListInput list) nodes = list.Nodes;
            if (step.Input is MessageInput message
                && nodes.FirstOrDefault(node => node.NodeId == message.Sender) is { } sender)
            {
                _tracker.Hear(sender.Name, step.Now.WallMs);
            }

            var replayed = replay.Replay(step);
            if (replayed.Difference is not null) NoteDifference(start);
            Take(replayed, replay.Views);
        }

        _position = start.Position + replay.InputCount;
    }

    private void Take(ReplayedStep step, IManagerViews views)
    {
        var time = step.Step.Now.WallMs;
        _lastSeen = time;
        _tracker.Places.Now = time;
        foreach (var trace in step.Outputs.OfType<Trace>())
        {
            // A node that takes over the state of others has not seen how that state came about.
            if (trace.Detail.Code == "event-state-received") _tracker.LoseSight();
            if (trace.Detail.Code is "event-state-received" or "event-node-joined") FindRunning(views, time);
            if (trace.Detail.Code is "event-state-received" or "event-configuration-changed") TakeConfiguration(views, time);
            _tracker.Take(WithoutSecrets(trace, views), time);
        }

        if (_tracker.AwaitsRest && views.GetStatus().IsIdle) _tracker.Rest();
    }

    private void TakeConfiguration(IManagerViews views, long time)
    {
        if (views.GetConfiguration() is not { } configuration) return;
        foreach (var deleted in _memberships.Take(configuration.Xml, time)) _tracker.Forget(deleted);
    }

    private void FindRunning(IManagerViews views, long time)
    {
        _tracker.Places.Now = time;
        _tracker.Find(RecordedPlace.AllOf(new CibMoment(views.GetBriefCib().Clone(), time, [])));
    }

    private void NoteGap(long until)
    {
        _tracker.LoseSight();
        if (_lastSeen is not { } since || until < _from) return;
        _gaps.Add(new UnrecordedSpan(since, until));
        _problems.Add(Message.Of(
            "incidents-gap",
            $"{_node:node} recorded nothing from {Time(since):from} to {Time(until):to}: ask another node about "
            + $"that time"));
    }

    private void NoteDifference(FlightStart start) => _problems.Add(Message.Of(
        "incidents-replay-differs",
        $"the recording from {Time(start.WallMs):from} replays differently in this release, so its incidents may be "
        + $"inexact: 'mainstay replay' shows the differences"));
}
