using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Manager.Core;
using Mainstay.Operations.Api.Incidents;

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
    public void A_primitive_joins_a_service_when_it_is_created_or_moved()
    {
        static XDocument Cib(string resources) => XDocument.Parse($"<cib><configuration><resources>{resources}</resources></configuration></cib>");
        var log = new MembershipLog();
        Assert.Empty(log.Take(Cib("<group id='g'><primitive id='a'/></group><primitive id='b'/><primitive id='x'/>"), 10));
        Assert.Empty(log.Take(Cib("<group id='g'><primitive id='a'/><primitive id='b'/></group><primitive id='x'/>"), 20));
        Assert.Equal(["x"], log.Take(Cib("<group id='g'><primitive id='a'/><primitive id='b'/><primitive id='c'/></group>"), 30));
        Assert.Equal([new("b", 20), new("c", 30)], log.Joins);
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
            var detail = Message.Of("event-operation-result", $"{words[0]:operation}: {result:result}");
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
