using Mainstay.Cli.Tests.Health;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;

namespace Mainstay.Cli.Tests.Api;

public sealed class PreviewFactsTests
{
    private const string NewAgent = "ocf:heartbeat:nginx";
    private readonly SampleCluster _cluster = new();
    private readonly List<string> _asked = [];
    private int _inspections;

    [Fact]
    public void The_hosts_are_asked_once_for_a_new_agent_and_silence_is_a_doubt()
    {
        var facts = Open();
        _cluster.Find("web").SetAttributeValue("type", "nginx");
        _cluster.SetDigest("n1", NewAgent, "a");
        _cluster.SetDigest("n2", NewAgent, digest: null);

        var (missing, doubts) = facts.NewNeeds(_cluster.Facts.Cib);

        Assert.Equal("n2", Assert.Single(missing).Node);
        Assert.Contains($"whether n3 has {NewAgent}", Assert.Single(doubts).Text, StringComparison.Ordinal);
        Assert.Equal("n2", Assert.Single(facts.For(_cluster.Facts.Cib).Unrunnable).Node);
        Assert.Equal([NewAgent], _asked);
    }

    [Fact]
    public void The_agent_of_an_enabled_resource_counts_as_new()
    {
        _cluster.Set("web-meta", "target-role", "Stopped");
        var facts = Open();
        _cluster.Find("web-meta-target-role").Remove();

        facts.For(_cluster.Facts.Cib);

        Assert.Equal([SampleCluster.Agent], _asked);
    }

    [Fact]
    public void A_node_that_is_offline_is_not_taken_for_inspected()
    {
        _cluster.Hosts.Remove("n3");

        Assert.Equal(["n3"], Open().For(_cluster.Facts.Cib).UncheckedNodes.Keys);
    }

    [Fact]
    public void The_check_of_a_fence_device_does_not_hold_for_new_settings()
    {
        var facts = Open();
        Assert.Empty(facts.For(_cluster.Facts.Cib).FailingDevices);

        _cluster.Set("power-set", "ip", "192.0.2.9");

        Assert.Equal(3, facts.For(_cluster.Facts.Cib).FailingDevices.Count);
    }

    [Fact]
    public void A_standby_and_a_ban_ask_no_host_and_know_the_stored_defects()
    {
        var survey = Survey(lacksFile: "n2");
        _cluster.Now += 90_000;
        _cluster.Set("web-meta", "priority", "1");
        var facts = Open(survey);
        _cluster.Set("n1-set", "standby", "on");
        _cluster.Constrain("<rsc_location id='ban' rsc='web' node='n3' score='-INFINITY'/>");

        var live = facts.For(_cluster.Facts.Cib);

        Assert.Equal("n2", Assert.Single(live.Unrunnable).Node);
        Assert.Empty(live.Doubtful);
        Assert.Empty(live.UncheckedNodes);
        Assert.Equal(90, facts.AgeSeconds);
        Assert.Equal(0, _inspections);
    }

    [Theory]
    [InlineData(false, "has no inspection")]
    [InlineData(true, "is 15 minutes old")]
    public void A_missing_or_old_survey_makes_a_preview_ask_unless_a_node_has_to_be_fenced(bool hasSurvey, string reason)
    {
        var survey = hasSurvey ? Survey() : null;
        _cluster.Now += 15 * TimeSpan.MillisecondsPerMinute;
        Assert.Empty(Open(survey).For(_cluster.Facts.Cib).UncheckedNodes);
        Assert.Equal(1, _inspections);
        _cluster.Cib.Descendants("node_state").Last().SetAttributeValue("in_ccm", "false");
        var facts = Open(survey);

        var reasons = facts.For(_cluster.Facts.Cib).UncheckedNodes.Values;

        Assert.Equal(2, reasons.Count(message => message.Text.Contains(reason, StringComparison.Ordinal)));
        Assert.False(facts.CoversMembers);
        Assert.Equal(1, _inspections);
    }

    [Fact]
    public void A_survey_proves_nothing_about_settings_that_came_after_it()
    {
        var survey = Survey();
        _cluster.Set("web-set", "state", "/srv/state");
        _cluster.Set("power-set", "ip", "192.0.2.9");
        var live = Open(survey).For(_cluster.Facts.Cib);
        Assert.Equal(3, live.Doubtful.Count);
        Assert.Equal(3, live.FailingDevices.Count);

        _cluster.Set("web-set", "token", "lrm://");

        Assert.Equal(3, Open(survey).For(_cluster.Facts.Cib).UncheckedNodes.Count);
        Assert.Equal(0, _inspections);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void New_parameters_are_checked_on_the_hosts_unless_a_node_has_to_be_fenced(bool isNodeLost, int inspections)
    {
        var survey = Survey();
        if (isNodeLost) _cluster.Cib.Descendants("node_state").Last().SetAttributeValue("in_ccm", "false");
        var facts = Open(survey);
        _cluster.Set("web-set", "state", "/srv/state");

        var live = facts.For(_cluster.Facts.Cib);

        Assert.Equal(inspections, _inspections);
        Assert.Equal(isNodeLost, live.Doubtful.Count > 0);
    }

    [Fact]
    public void The_survey_of_a_running_service_does_not_cover_its_next_start_on_that_node()
    {
        var whileRunning = Survey();
        _cluster.Record("stop", result: 0);
        var whileStopped = Survey();

        Assert.Equal("n1", Assert.Single(Open(whileRunning).For(_cluster.Facts.Cib).Doubtful).Node);
        _cluster.Record("start", result: 0);
        Assert.Empty(Open(whileStopped).For(_cluster.Facts.Cib).Doubtful);
    }

    private HealthSurvey? Survey(string? lacksFile = null)
    {
        var missing = new HostObservation(ObservationKind.Program, "/bin/web", Need.Required, "ls")
        {
            Problem = Message.Verbatim("it is missing"),
        };
        var facts = _cluster.Facts;
        var readiness = new ReadinessSurvey(facts, (node, _) => Answer(node == lacksFile ? [missing] : [])).Run(facts, hosts: []);
        return HealthJson.TryRead<HealthSurvey>(HealthJson.Write(HealthSurvey.Of(facts, [.. _cluster.Hosts.Values], readiness)));

        static ReadinessAnswer Answer(HostObservation[] found) =>
            new(new Dictionary<string, ServiceAnswer> { ["web"] = new(found, Ports: []) }, Host: [], Listeners: [], Firewall: null);
    }

    private PreviewFacts Open() => Open(Survey());

    private PreviewFacts Open(HealthSurvey? survey) => new(_cluster.Facts, new StoredEvidence(_cluster.Facts, survey), agents =>
    {
        _inspections++;
        _asked.AddRange(agents.Select(agent => agent.ToString()));
        return [.. _cluster.Hosts.Values];
    });
}
