using Mainstay.Api;
using Mainstay.Incidents;
using Mainstay.Manager.Core;
using Mainstay.Operations.Explain.Replay;
using Mainstay.Operations.History;

namespace Mainstay.Cli.Tests.Api;

/// <summary>A question about the same period decodes as much with ten times the past.</summary>
public sealed class PastWorkTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData(100)]
    [InlineData(1000)]
    public void Only_the_incidents_of_the_period_are_decoded(int past)
    {
        var entries = Enumerable.Range(1, past).SelectMany(time => EntriesAt(time, run: time <= 50 ? "a" : "b")).ToList();
        var whole = new IncidentBook();
        whole.Put(entries);
        var reading = new IncidentReading(new IncidentSelection(past - 9, long.MaxValue, HasPlacements: false));
        using var file = new MemoryStream(IncidentFile.Encode(entries));

        reading.Read(file);

        Assert.Equal(whole.Incidents.TakeLast(10).Select(one => one.Detected), reading.Book.Incidents.Select(one => one.Detected));
        Assert.Equal(whole.Coverage, reading.Book.Coverage);
        Assert.Equal(whole.Gaps, reading.Book.Gaps);
        Assert.Equal(10 + 4, reading.DecodedLines);
    }

    [Theory]
    [InlineData(400)]
    [InlineData(4000)]
    public void A_second_question_reads_only_its_period_and_what_is_new(int past)
    {
        var start = new FlightStart { Version = "1.0.0", Identity = new ManagerIdentity(1, "n1", "run", "lab"), Nodes = [] };
        using var stream = new FileStream(_file, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);
        using var writer = new FlightWriter(stream, start);
        var events = new RecordedEvents();
        Record(1, past);
        Assert.Equal(Enumerable.Range(past - 249, 250), Read(from: 0, count: 250));
        Record(past + 1, past + 50);

        Assert.Equal(Enumerable.Range(past - 249, 300), Read(from: past - 249, count: 2000));
        Assert.Equal(past + 450, events.StepsRead);

        IEnumerable<int> Read(long from, int count) =>
            events.Read([new Segment(_file, start)], from, long.MaxValue, count).Select(item => (int)item.Time);

        void Record(int first, int last)
        {
            for (var time = first; time <= last; time++)
            {
                writer.Add(new CoreTime(time, time, 0), new TimeoutInput(), [new Trace(TraceTopic.Resource, Message.Verbatim("x"))]);
                if (time % 50 == 0) writer.Flush();
            }
        }
    }

    private static IEnumerable<IncidentEntry> EntriesAt(long time, string run)
    {
        var cause = Message.Verbatim("an agent prints \"detected\":0");
        var incident = new IncidentView(IncidentKinds.ResourceFailed, IncidentStates.Recovered, "n1", cause, time, null, [], [], []);
        yield return new(IncidentEntry.CoverageKey) { Coverage = new(run, "lab", "n1", Since: 1, LastSeen: time), RunningMs = time };
        yield return new($"{run}/i{time}") { Incident = incident };
        yield return new($"{run}/p{time}") { Placement = new("web", "n1", IsPromoted: false, time, time + 1) };
    }
}
