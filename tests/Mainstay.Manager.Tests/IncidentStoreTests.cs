using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Incidents;
using Mainstay.Manager.Core;
using Mainstay.Manager.Recording;
using Mainstay.Reports;
using Mainstay.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Manager.Tests;

public sealed class IncidentStoreTests : IDisposable
{
    private const long Day = TimeSpan.MillisecondsPerDay;

    private static readonly ManagerIdentity Identity = new(1, "n1", "run", "cluster");
    private static readonly CibDocument Configuration = CibDocument.Parse("""
        <cib><configuration><resources><primitive id="db"><instance_attributes id="a">
        <nvpair id="p" name="password" value="hunter22"/></instance_attributes></primitive></resources></configuration></cib>
        """).DocumentOrThrow();

    private readonly TemporaryFolder _folder = new();
    private IncidentCollector _collector = new(Identity, since: 0);
    private IncidentWriter? _writer;
    private long _now;

    private string State => _folder["state"];

    private string FilePath => IncidentFile.PathIn(State);

    private IncidentWriter Writer => _writer ??= new IncidentWriter(State, Identity.Incarnation);

    private IncidentBook Stored => IncidentFile.Read(State);

    private IEnumerable<string?> FailedResources => Stored.Incidents.Select(incident => incident.Cause.ValueOf("resource"));

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_recording_of_release_0_3_0_fills_the_store_once()
    {
        var flight = Directory.CreateDirectory(Path.Combine(State, "flight"));
        File.Copy(StoredSample.PathOf("0.3.0/node1/flight/00000001.flight"), $"{flight}/00000001.flight");
        Write();
        Restart();
        flight.Delete(recursive: true);

        Assert.Equal(["resource-failed recovered 3", "node-lost recovered 0"], Stored.Incidents.Select(
            incident => $"{incident.Kind} {incident.State} {incident.Outages.Count}"));
        Assert.Empty(Stored.Losses);
    }

    [Fact]
    public void A_crash_keeps_what_was_written_and_leaves_the_end_of_an_open_incident_unknown()
    {
        Flap("web");
        Observe(Failure("db"));
        Write();
        File.AppendAllText(FilePath, "0badf00d {\"key\":\"ha");
        Assert.Equal(["recovered", "open"], Stored.Incidents.Select(incident => incident.State));

        _now = 9000;
        Restart();

        Assert.Equal(["recovered", "unknown"], Stored.Incidents.Select(incident => incident.State));
        Assert.Equal([new PlacementSpan("web", "n1", false, 2000, 3000)], Stored.Placements(0, 10_000).Spans);
        Assert.Equal([new UnrecordedSpan(3000, 9000)], Stored.Gaps);
        Assert.Empty(Stored.Losses);
    }

    [Fact]
    public void Damage_costs_only_its_lines_and_is_reported()
    {
        Flap("web");
        Flap("db");
        Write();
        File.WriteAllText(FilePath, "x" + File.ReadAllText(FilePath).Replace("web", "wEb", StringComparison.Ordinal));
        Restart();
        Assert.Equal(["db"], FailedResources);
        Assert.Equal("incidents-recording-damaged", Assert.Single(Stored.Losses).Warning?.Code);
    }

    [Fact]
    public void A_deleted_store_begins_again_with_what_runs()
    {
        Flap("web");
        Write();
        File.Delete(FilePath);
        Write();
        Assert.Equal(_now, Stored.Coverage?.Since);
        Assert.Equal("web", Assert.Single(Stored.Placements(_now, _now + 1).Spans).Resource);
    }

    [Fact]
    public void A_password_that_an_agent_quotes_never_reaches_the_disk()
    {
        Flap("db");
        Write();
        Assert.Contains("login with ******", File.ReadAllText(FilePath), StringComparison.Ordinal);
        Assert.DoesNotContain("hunter22", File.ReadAllText(FilePath), StringComparison.Ordinal);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(FilePath));
    }

    [Fact]
    public void A_password_that_was_just_removed_is_masked_too()
    {
        _collector.Take(new StepObservation(_now, [], Configuration, IsIdle: true));
        var changed = Configuration.ToXml().Replace("hunter22", "another-one", StringComparison.Ordinal);
        _collector.Take(new StepObservation(_now, [Failure("db")], CibDocument.Parse(changed).DocumentOrThrow(), IsIdle: false));
        Write();
        Assert.Contains("login with ******", File.ReadAllText(FilePath), StringComparison.Ordinal);
        Assert.DoesNotContain("hunter22", File.ReadAllText(FilePath), StringComparison.Ordinal);
    }

    [Fact]
    public void Entries_expire_after_a_year_of_running_whatever_the_clock_does()
    {
        Flap("web");
        Write();
        _now += 3650 * Day;
        Restart();
        Write(runningMs: 365 * Day);
        _now = 0;
        Restart();
        Flap("db");
        Write(runningMs: 2 * Day);
        Assert.Equal(["web", "db"], FailedResources);

        Restart();
        Assert.Equal(["db"], FailedResources);
    }

    [Fact]
    public void A_flapping_service_displaces_only_its_own_past()
    {
        Flap("db");
        Flap("db");
        for (var count = 0; count < 300; count++) Flap("web");
        Write();

        var book = IncidentRetention.Trim(Stored, shareBytes: 10_000);

        Assert.InRange(IncidentFile.Encode(book.Entries).Length, 18_000, 22_000);
        Assert.Equal(2, book.Incidents.Count(incident => incident.Cause.ValueOf("resource") == "db"));
        Assert.Equal(_now - 1000, book.Incidents.Last().Detected);
        Assert.Contains(book.Losses, loss => loss.Warning?.ValueOf("id") == "web");
        Assert.Equal(2, book.Placements(0, _now).Spans.Count(span => span.Resource == "db"));
        Assert.Single(book.Placements(0, _now).Unknown);
    }

    [Fact]
    public void An_unchanged_incident_is_not_written_again()
    {
        Observe(Failure("db"));
        Write();
        Assert.NotNull(Assert.Single(_collector.TakeChanges(_now)).Coverage);
    }

    [Fact]
    public void A_primitive_joins_a_service_when_it_is_created_or_moved()
    {
        static ServiceMap Map(long time, string resources) => ServiceMap.Of(XElement.Parse($"<r>{resources}</r>"), time);
        var first = Map(10, "<group id='g'><primitive id='a'/></group><primitive id='b'/><primitive id='x'/>");
        var second = Map(20, "<group id='g'><primitive id='a'/><primitive id='b'/></group><primitive id='x'/>");
        var third = Map(30, "<group id='g'><primitive id='a'/><primitive id='b'/><primitive id='c'/></group>");
        var expected = new Dictionary<string, long>(StringComparer.Ordinal) { ["b"] = 20, ["c"] = 30 };
        Assert.Equal(expected, third.After(second.After(first)).Joined);
        Assert.Equal(expected, third.After(second).After(first).Joined);
    }

    [Fact]
    public void The_deletion_of_a_resource_closes_its_incident()
    {
        Observe(Failure("db"));
        _collector.Take(new StepObservation(_now, [], CibDocument.CreateEmpty(), IsIdle: true));
        Write();
        Assert.Equal(IncidentStates.Closed, Assert.Single(Stored.Incidents).State);
    }

    [Fact]
    public async Task A_disk_that_hangs_and_then_fails_neither_holds_the_loop_nor_loses_an_incident()
    {
        var clock = new FakeTimeProvider();
        var began = clock.GetUtcNow().ToUnixTimeMilliseconds();
        var hangs = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var answers = new ManualResetEventSlim();
        void WriteToSickDisk(IReadOnlyList<IncidentEntry> changes)
        {
            if (hangs.TrySetResult())
            {
                answers.Wait();
                throw new IOException("No space left on device");
            }

            Writer.Write(changes);
        }

        await using (var recorder = new IncidentRecorder(Identity, [], WriteToSickDisk, NullLogger.Instance, clock))
        {
            await hangs.Task;
            var core = new ManagerCore(Identity, [], stored: null, new DirectPlanner());
            var pulse = new MessageInput(1, default);
            for (var count = 0; count < 100_000; count++) recorder.Add(new CoreTime(0, began), pulse, [], core);
            recorder.Add(new CoreTime(0, began), pulse, [Failure("db")], core);
            answers.Set();
        }

        Assert.Equal(["db"], FailedResources);
        Assert.Empty(Stored.Gaps);
    }

    private static Trace Started(string resource, Message result) => new(
        TraceTopic.Resource, Message.Of("event-operation-result", $"{"start":operation} {resource:resource}: {result:result}"), "n1", resource);

    private static Trace Failure(string resource) =>
        Started(resource, Message.Of("op-result-with-reason", $"{"no login with hunter22":reason}")) with { Level = TraceLevel.Warning };

    private void Flap(string resource)
    {
        Observe(Failure(resource));
        Observe(Started(resource, Message.Of("op-result-ok", "ok")), isIdle: true);
    }

    private void Observe(Trace trace, bool isIdle = false)
    {
        _now += 1000;
        _collector.Take(new StepObservation(_now, [trace], Configuration, isIdle));
    }

    private void Write(long runningMs = 0) =>
        Writer.Write(_collector.TakeChanges(_now).ConvertAll(entry => entry with { RunningMs = runningMs }));

    private void Restart()
    {
        _collector = new IncidentCollector(Identity with { Incarnation = Guid.NewGuid().ToString() }, _now);
        _writer = null;
        Write();
    }
}
