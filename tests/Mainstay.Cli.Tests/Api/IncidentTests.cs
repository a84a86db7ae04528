using System.Globalization;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Incidents;
using Mainstay.Manager.Core;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Api;

/// <summary>Each event comes one second after the one before. The lab script history.txt has real events.</summary>
public sealed class IncidentTests
{
    private readonly IncidentTracker _tracker = new("n1");
    private long _time;

    public IncidentTests() => _tracker.Find([new("web", false, "n2"), new("app", false, "n1")]);

    private IncidentView Only => Assert.Single(_tracker.Incidents);

    private IEnumerable<string> Outages =>
        Only.Outages.Select(outage => $"{outage.Resource} {outage.From}>{outage.To} {outage.DurationMs}");

    [Fact]
    public void A_lost_node_is_one_incident_with_its_fencing_its_dependants_and_its_failed_starts()
    {
        OnN2("node-lost", "fencing-requested", "fencing-failed", "fencing-requested", "fencing-succeeded");
        Result("stop app n1 ok", "start web n1 error", "start web n3 ok", "start app n1 ok");
        _tracker.Rest();
        Result("stop web n3 ok");
        Assert.Equal(IncidentStates.Recovered, Only.State);
        Assert.Equal(["failed", "succeeded"], Only.Fencing.Select(attempt => attempt.Outcome));
        Assert.Equal(["web n2>n3 7000", "app n1>n1 3000"], Outages);
        Assert.Single(Only.Setbacks);
    }

    [Fact]
    public void A_failed_stop_is_the_cause_of_the_fencing_and_of_the_loss_of_its_node()
    {
        Result("stop web n2 error");
        OnN2("fencing-requested", "fencing-succeeded", "node-lost");
        Assert.Equal((IncidentKinds.ResourceFailed, IncidentStates.Open), (Only.Kind, Only.State));
    }

    [Fact]
    public void A_clone_with_another_instance_loses_only_its_promoted_role()
    {
        _tracker.Find([new("web", true, "n2"), new("web", false, "n1")]);
        OnN2("node-lost");
        Result("promote web n1 ok");
        Assert.Equal(new ServiceOutage("web", true, "n2", 1000, "n1", 1000), Assert.Single(Only.Outages));
    }

    [Fact]
    public void An_incident_is_closed_and_not_recovered_when_its_resource_is_deleted()
    {
        Result("start bad n1 error");
        _tracker.Rest();
        Assert.Equal(IncidentStates.Open, Only.State);

        _tracker.Forget("bad");
        Result("start bad n1 ok");
        Assert.Equal(IncidentStates.Closed, Only.State);
        Assert.True(Assert.Single(Only.Outages) is { IsDeleted: true, To: null });
    }

    [Fact]
    public void The_sample_of_release_0_3_0_shows_its_incidents_from_the_recording_and_from_the_store()
    {
        var expected = File.ReadAllText(StoredSample.PathOf("0.3.0/incidents.txt"));
        foreach (var time in new[] { "11:46:18", "11:47:05", "11:47:25" })
        {
            var utc = $"2026-12-30 {time} +00:00";
            var local = DateTimeOffset.Parse(utc, CultureInfo.InvariantCulture).ToLocalTime();
            expected = expected.Replace(utc, local.ToString("yyyy-MM-dd HH:mm:ss zzz", CultureInfo.InvariantCulture), StringComparison.Ordinal);
        }

        using var api = new ApiConsole();
        var state = api.Variable("MAINSTAY_STATE_DIR")!;
        var flight = Directory.CreateDirectory($"{state}/flight");
        File.Copy(StoredSample.PathOf("0.3.0/node1/flight/00000001.flight"), $"{flight}/00000001.flight");
        Assert.Equal(expected, api.Do("incidents"));
        Assert.DoesNotContain("replays differently", api.Error);

        Directory.CreateDirectory($"{state}/incidents");
        File.WriteAllBytes(IncidentFile.PathIn(state), IncidentFile.Encode(IncidentFile.Read(state).Entries));
        flight.Delete(recursive: true);
        Assert.Equal(expected, api.Do("incidents"));
    }

    [Fact]
    public void Repeated_failures_of_one_resource_are_one_incident_with_a_count()
    {
        for (var failure = 0; failure < 74; failure++) FailAndRestart("web n2");
        FailAndRestart("app n1");
        var each = _tracker.Incidents.Reverse().ToList();
        var folded = IncidentSeries.Fold(each);

        Assert.Equal(["app failed on n1.", "web failed 74 times on n2."], folded.Select(one => new IncidentStory(one, _ => "").Title.Text));
        Assert.Equal((1000, each[1].Detected, IncidentStates.Recovered), (folded[1].Repeats!.FirstDetected, folded[1].Detected, folded[1].State));
        Assert.Equal(each, IncidentSeries.Unfold(folded));

        using var api = new ApiConsole();
        Store(api);
        Assert.Matches(@"(?s): 2\n.*repeats    74 failures since", api.Do("incidents"));
        Assert.Contains(": 75\n", api.Do("incidents", "--each"));
        Assert.Equal(each.Select(one => one.Detected), api.Get<IncidentList>("incidents").Incidents.Select(one => one.Detected));
        Assert.Equal(75, JsonNode.Parse(api.Do("incidents", "--output-format", "json"))!["incidents"]!.AsArray().Count);
    }

    [Fact]
    public void A_folded_list_shows_the_numbers_of_the_logs_and_those_of_a_series_begin_at_its_first_failure()
    {
        FailAndRestart("app n1");
        for (var failure = 0; failure < 3; failure++) FailAndRestart("web n2");
        using var api = new ApiConsole();
        Store(api);
        Assert.Matches(@"(?s)monitor web.*logs --incident 1\n.*monitor app.*logs --incident 4\n", api.Do("incidents"));

        var each = api.Get<IncidentList>("incidents").Incidents;
        Assert.Equal("app", LogsTool.Find(each, 4, folds: true).Cause.ValueOf("resource"));
        Assert.Equal(each[2].Detected - 30_000, LogsTool.PeriodOf(LogsTool.Find(each, 1, folds: true)).From);
        Assert.Equal(each[0].Detected - 30_000, LogsTool.PeriodOf(LogsTool.Find(each, 1, folds: false)).From);
    }

    [Fact]
    public void A_pause_of_an_hour_or_a_fencing_makes_an_incident_of_its_own()
    {
        FailAndRestart("web n2");
        _time += IncidentSeries.GapMs;
        FailAndRestart("web n2");
        Result("stop web n2 error");
        OnN2("fencing-requested", "fencing-succeeded");
        Assert.Equal(3, IncidentSeries.Fold(_tracker.Incidents.Reverse()).Count);
    }

    [Fact]
    public void A_start_after_a_gap_gives_no_duration()
    {
        OnN2("node-lost");
        _tracker.LoseSight();
        Result("start web n1 ok");
        Assert.Equal(IncidentStates.Unknown, Only.State);
        Assert.Equal(["web n2> "], Outages);
    }

    [Fact]
    public void A_node_that_is_back_before_its_fencing_ends_makes_no_second_incident()
    {
        OnN2("node-lost", "fencing-requested", "node-joined", "fencing-succeeded");
        Result("monitor web n2 ok");
        Assert.Equal(["web n2>n2 "], Outages);
    }

    [Fact]
    public void A_node_that_cannot_be_fenced_keeps_its_incident_open()
    {
        Result("stop web n2 ok");
        OnN2("node-lost", "fencing-requested", "fencing-failed");
        _tracker.Rest();
        Assert.Equal(IncidentStates.Open, Only.State);
    }

    [Fact]
    public void A_confirmation_is_told_apart_from_a_fencing()
    {
        OnN2("node-lost", "fencing-requested", "fencing-failed", "fencing-requested");
        var human = Message.Of("event-fencing-by-human", "a human");
        var confirmation = Message.Of("event-fencing-succeeded", $"{human:delegate} {"api:ann":client}");
        Take(new Trace(TraceTopic.Fencing, confirmation, "n2"));
        Assert.Equal([null, "api:ann"], Only.Fencing.Select(attempt => attempt.ConfirmedBy));
    }

    [Fact]
    public void Disabling_a_resource_ends_its_outage()
    {
        Result("monitor web n2 error", "stop web n2 ok", "start web n1 error");
        _tracker.Rest();
        _tracker.Release(new HashSet<string> { "app" });
        Assert.Equal(IncidentStates.Open, Only.State);
        _tracker.Release(new HashSet<string> { "web" });
        Assert.Equal((IncidentStates.Closed, true), (Only.State, Assert.Single(Only.Outages).IsDisabled));
    }

    [Fact]
    public void A_power_cut_after_a_failed_fencing_is_listed()
    {
        Result("stop web n2 error");
        OnN2("fencing-requested", "fencing-failed", "node-lost");
        Assert.Equal("event-node-lost", Assert.Single(Only.Setbacks).Code);
    }

    [Fact]
    public void A_failed_fencing_does_not_stay_open_after_a_later_incident_has_fenced_the_node()
    {
        Result("stop web n2 error");
        OnN2("fencing-requested", "fencing-failed");
        _tracker.Rest();
        OnN2("node-lost", "fencing-requested", "fencing-succeeded");
        Result("start web n1 ok");
        _tracker.Rest();
        Assert.Equal(
            [IncidentStates.Recovered, IncidentStates.Recovered], _tracker.Incidents.Select(seen => seen.State));
    }

    [Fact]
    public void An_orderly_stop_and_a_probe_without_the_software_are_no_incidents()
    {
        Result("monitor web n3 not-installed", "stop web n2 ok");
        OnN2("node-left", "quorum-lost");
        Assert.Empty(_tracker.Incidents);
    }

    [Fact]
    public void A_missing_recording_is_an_error_and_not_an_empty_list()
    {
        using var api = new ApiConsole();
        Assert.Equal(1, api.Run(["incidents"]));
        Assert.Contains("no readable recording", api.Error);
    }

    private void Store(ApiConsole api)
    {
        var state = api.Variable("MAINSTAY_STATE_DIR")!;
        var coverage = new IncidentEntry(IncidentEntry.CoverageKey) { Coverage = new IncidentCoverage("run", "c", "n1", 0, _time) };
        var entries = _tracker.Incidents.Select((incident, index) => new IncidentEntry($"i{index}") { Incident = incident });
        Directory.CreateDirectory($"{state}/incidents");
        File.WriteAllBytes(IncidentFile.PathIn(state), IncidentFile.Encode(entries.Prepend(coverage)));
    }

    private void FailAndRestart(string place)
    {
        Result($"monitor {place} error", $"stop {place} ok", $"start {place} ok");
        _tracker.Rest();
    }

    private void OnN2(params string[] codes)
    {
        foreach (var code in codes)
        {
            var topic = code.StartsWith("fencing", StringComparison.Ordinal) ? TraceTopic.Fencing : TraceTopic.Node;
            Take(new Trace(topic, new Message("event-" + code, code, []), "n2"));
        }
    }

    private void Result(params string[] lines)
    {
        foreach (var words in lines.Select(line => line.Split(' ')))
        {
            var result = new Message("op-result-" + words[3], words[3], []);
            var detail = Message.Of("event-operation-result", $"{words[0]:operation} {words[1]:resource}: {result:result}");
            var level = words[3] == "ok" ? TraceLevel.Information : TraceLevel.Warning;
            Take(new Trace(TraceTopic.Resource, detail, words[2], words[1]) { Level = level });
        }
    }

    private void Take(Trace trace)
    {
        _time += 1000;
        _tracker.Take(trace, _time);
    }
}
