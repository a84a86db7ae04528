using Mainstay.Web.Summaries;

namespace Mainstay.Web.Tests;

/// <summary>How incidents, changes and the time line tell what has happened.</summary>
public sealed class PastTests
{
    private static readonly Words s_words = new("en");

    [Fact]
    public void A_confirmation_does_not_hide_the_failed_attempts()
    {
        var failure = Message.Of("event-fencing-failed", $"{Message.Verbatim("no route"):reason}");
        var human = Message.Of("event-fencing-by-human", "a human");
        var confirmation = Message.Of("event-fencing-succeeded", $"{human:delegate} {"api:ann":client}");
        IncidentFencing[] attempts =
            [.. Enumerable.Repeat(new IncidentFencing(1, 2, "failed", failure), 16), new(3, 4, "succeeded", confirmation)];
        var incident = new IncidentView("node-lost", "recovered", "n2", failure, 0, null, attempts, [], []);
        FencingView[] history = [new("", "n2", "reboot", "failed", "", "n1", "power", "", 1, 2)];
        Assert.Equal(
            ["Fencing of n2 by power failed 16 times: no route.", "ann confirmed at 11:22 that n2 was off."],
            new IncidentStory(incident, _ => "11:22") { FencingHistory = history }.Lines.Select(s_words.Of));
    }

    [Fact]
    public void A_fencing_names_its_own_node_in_the_incident_of_another()
    {
        var success = Message.Of("event-fencing-succeeded", $"{"n3":node}");
        var incident = new IncidentView("node-lost", "recovered", "n2", success, 0, null, [new(1, 3, "succeeded", success)], [], []);
        Assert.Equal("The cluster fenced n3 in 2 ms.", new IncidentStory(incident, _ => "").Lines.Last().Text);
    }

    [Fact]
    public void A_record_with_a_gap_is_not_green()
    {
        var verdicts = new ClusterVerdicts(state: new ClusterView(), s_words, _ => "11:22");
        var whole = new IncidentList("c", "n1", 0, [], []);
        var gap = ApiReport.Of("warning", "gap", Message.Verbatim("n1 recorded nothing"));

        Assert.Equal("good", verdicts.WithoutNewIncident(whole).Tone);
        Assert.Equal(
            new Verdict("info", "No new incident", "n1 has recorded no failure since 11:22. n1 recorded nothing"),
            verdicts.WithoutNewIncident(whole with { Reports = [gap] }));
    }

    [Fact]
    public void A_routine_is_one_row_under_the_name_of_its_author()
    {
        var mark = new RoutineMark("id", "drill", IsFirst: false);
        var step = new RevisionView("0.3", 3, "root", "n1", "mainstay", "0.2", true, []) { Routine = mark };
        var first = step with { Revision = "0.2", Client = "api:ann", Routine = mark with { IsFirst = true } };
        Assert.Equal([new(first, "ann", "routine work: drill")], new ChangeRows(s_words).Of([step, first]));
    }

    [Fact]
    public void The_lane_of_a_node_claims_nothing_for_a_time_without_evidence()
    {
        var loss =
            new EventView(70, "node", "error", "", "n2", null) { Detail = Message.Of("event-node-lost", "lost") };
        var lanes = new CauseLanes(new HistoryView(0, false, [loss]), new PlacementHistory(0, 100, [], [new(20, 50)]));
        Assert.Equal([new("online", 50, 70), new("lost", 70, 100)], lanes.OfNode("n2", isUp: false));
        Assert.Equal([new("online", 50, 100)], lanes.OfNode("n1", isUp: true));
        Assert.Empty(lanes.OfQuorum(hasQuorum: null));
    }

    [Fact]
    public void The_time_before_a_service_existed_is_no_outage()
    {
        var lane = new ServiceLane("g", false, false, [new("n1", 30, 50), new("n2", 60, 90)]) { Founded = 25 };
        Assert.Equal([(50L, 60L)], lane.Outages(0, 100));
        Assert.Equal([(50L, 60L), (90L, 100L)], (lane with { IsWanted = true }).Outages(0, 100));
    }

    [Fact]
    public void The_axis_has_round_times() =>
        Assert.Equal([60_000, 120_000, 180_000, 240_000], new TimeAxis(7_123, 290_000).Ticks(TimeSpan.Zero));
}
