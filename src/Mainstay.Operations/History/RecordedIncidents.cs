using Mainstay.Api;
using Mainstay.Incidents;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.History;

/// <summary>Answers from the store of incidents that this node's manager keeps.</summary>
public static class RecordedIncidents
{
    private const int SilenceMaxMs = 3 * IncidentCoverage.RenewalMs;

    /// <summary>The incidents that were detected between two moments; by default all, and each failure by itself.</summary>
    public static IncidentList Read(ApiSession session, string? from, string? to, bool folds = false)
    {
        session.DemandNoAcls(Message.Of("incidents-subject", "the list of incidents"));
        var (begin, end) = Period(session, from, to, usualBegin: 0);
        var (book, coverage) = Open(session, new IncidentSelection(begin, end, HasPlacements: false));
        var incidents = book.Incidents.Where(incident => incident.Detected >= begin && incident.Detected <= end);
        var gaps = book.Gaps.Where(gap => gap.To >= begin).Select(gap => Describe(gap, coverage.Node));
        var losses = book.Losses.Where(loss => loss.Until >= begin).Select(loss => loss.Warning).OfType<Message>();
        var problems = losses.Concat(gaps);
        return new IncidentList(
            coverage.Cluster,
            coverage.Node,
            Math.Max(begin, coverage.Since),
            folds ? IncidentSeries.Fold(incidents.Reverse()) : [.. incidents.Reverse()],
            [.. problems.Distinct().Select(problem => ApiReport.Of("warning", "remark", problem))]);
    }

    /// <summary>Where the resources ran between two moments; by default in the last day.</summary>
    public static PlacementHistory ReadPlacements(ApiSession session, string? from, string? to)
    {
        session.DemandNoAcls(Message.Of("history-subject", "the past"));
        var (begin, end) = Period(session, from, to, usualBegin: session.Now - TimeSpan.MillisecondsPerDay);
        var (book, coverage) = Open(session, IncidentSelection.Placements);
        end = Math.Min(end, session.Now);
        begin = Math.Min(end, Math.Max(begin, coverage.Since));
        return book.Placements(begin, end);
    }

    private static (long Begin, long End) Period(ApiSession session, string? from, string? to, long usualBegin)
    {
        var begin = from is null ? usualBegin : RecordedPast.TimeOf(session, from);
        var end = to is null ? long.MaxValue : RecordedPast.TimeOf(session, to);
        if (end >= begin) return (begin, end);
        throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "incidents-span-reversed", "'to' lies before 'from': swap the two times"));
    }

    private static (IncidentBook Book, IncidentCoverage Coverage) Open(ApiSession session, IncidentSelection selection)
    {
        var state = session.Paths.StateDir;
        var path = IncidentFile.PathIn(state);
        IncidentBook book;
        try
        {
            book = IncidentFile.Read(state, selection: selection);
        }
        catch (UnauthorizedAccessException)
        {
            throw NotRecorded(state);
        }
        catch (IOException error)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "incidents-unreadable", $"{path:path} cannot be read ({error.Message:error}): check the disk, or ask another node"));
        }

        var coverage = book.Coverage ?? throw NotRecorded(state);

        // A manager whose disk is full still runs, but the store says nothing about that time.
        var isStale = File.Exists(path) && session.Now - coverage.LastSeen > SilenceMaxMs;
        if (isStale || new LocalHost(session.Paths).Status() is null) book.EndRun(session.Now);
        return (book, coverage);
    }

    private static ApiException NotRecorded(string folder) => new(ApiCodes.NotFound, Message.Of(
        "incidents-not-recorded",
        $"there is no readable recording in {folder:path}: ask as root, on a node whose manager has run"));

    private static Message Describe(UnrecordedSpan gap, string node) => Message.Of(
        "incidents-gap",
        $"{node:node} recorded nothing from {Time(gap.From):from} to {Time(gap.To):to}: ask another node about that time");

    private static string Time(long wallMs) => MomentText.Print(LocalTime.Of(wallMs / 1000));
}
