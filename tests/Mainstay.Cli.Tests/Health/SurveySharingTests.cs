using Mainstay.Hosts;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;

namespace Mainstay.Cli.Tests.Health;

/// <summary>Counts the surveys of a cluster in which each node agent checks once a minute. A survey inspects each host once.</summary>
public sealed class SurveySharingTests
{
    private readonly Dictionary<string, HealthSurvey> _stored = [];
    private readonly List<string> _surveyors = [];
    private readonly HashSet<string> _earlierRelease = [];
    private readonly HashSet<string> _silent = [];
    private SampleCluster _cluster = new(size: 4);
    private int _calls;

    [Fact]
    public void Each_of_32_nodes_is_inspected_once_in_five_minutes()
    {
        _cluster = new SampleCluster(size: 32);

        Run(minutes: 10);

        Assert.Equal(["n1", "n1"], _surveyors);
        Assert.Equal(2 * 32, _calls);
        Assert.Equal(32, _stored.Values.Count(survey => survey.Time == _stored["n1"].Time));
    }

    [Fact]
    public void A_change_causes_one_new_survey()
    {
        Run(minutes: 1);
        _cluster.Set("web-meta", "priority", "1");
        Run(minutes: 1);

        Assert.Equal(["n1", "n1"], _surveyors);
        Assert.All(_stored.Values, survey => Assert.Equal(_cluster.Facts.Situation, survey.Situation));
    }

    [Fact]
    public void A_member_of_an_earlier_release_is_passed_over()
    {
        _earlierRelease.Add("n1");

        Run(minutes: 5);

        Assert.Equal(["n2"], _surveyors);
    }

    [Fact]
    public void The_next_member_stands_in_for_a_silent_one_and_asks_it_each_minute()
    {
        _silent.Add("n1");
        _cluster.Hosts["n1"] = new InspectedHost("n1", Inspection: null, Message.Verbatim("no answer"), SkewMs: 0);

        Run(minutes: 3);

        // The first request comes before n2's own timer. Later requests find the survey of that timer.
        Assert.Equal(["n2", "n2", "n2", "n2"], _surveyors);
        Assert.Equal("n2 reports: no answer", _stored["n4"].Hosts[0].Problem?.Text);
    }

    [Fact]
    public void A_node_with_another_clock_or_version_makes_its_own_survey()
    {
        _cluster.Hosts["n3"] = _cluster.Hosts["n3"] with { SkewMs = 9000 };
        _cluster.Change("n4", host => host with { Version = "2.0.0" });

        Run(minutes: 5);

        Assert.Equal(["n1", "n3", "n4"], _surveyors.Order());
    }

    private void Run(int minutes)
    {
        var nodes = _cluster.Hosts.Keys.Except(_earlierRelease).Except(_silent).Reverse().ToList();
        for (var minute = 0; minute < minutes; minute++)
        {
            foreach (var node in nodes)
            {
                Refresh(node);
                _cluster.Now += TimeSpan.MillisecondsPerMinute / nodes.Count;
            }
        }
    }

    private void Refresh(string node)
    {
        var facts = _cluster.SeenFrom(node);
        var sharing = new SurveySharing(facts, Ask);
        var own = _stored.GetValueOrDefault(node);
        var survey = sharing.KeepIfRecent(own) ?? sharing.Fetch(own);
        if (survey is null) _surveyors.Add(node);
        _stored[node] = survey ?? new HealthSurvey(facts.Time, facts.Situation, [.. _cluster.Hosts.Values], Losses: []) { Outcomes = [] };
    }

    private HealthMemory? Ask(string node, bool refreshes)
    {
        _calls++;
        if (_earlierRelease.Contains(node)) return null;
        if (_silent.Contains(node)) throw new HostException("no answer");
        if (refreshes) Refresh(node);
        return HealthMemory.Empty with { Survey = _stored.GetValueOrDefault(node) };
    }
}
