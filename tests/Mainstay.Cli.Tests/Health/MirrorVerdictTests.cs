using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;

namespace Mainstay.Cli.Tests.Health;

/// <summary>The verdict about a DRBD mirror under LINBIT's agent, whose primary is n1.</summary>
public sealed class MirrorVerdictTests
{
    // The agent's default scores, from ocf_linbit_drbd(7). A disk of unknown age gets none.
    private const int WithSoundDisk = 10_000;
    private const int WithOnlyThePeersDisk = 10;
    private const int WithoutPeer = 1000;

    private readonly SampleCluster _cluster = new(size: 2);

    [Theory]
    [InlineData(WithSoundDisk, WithSoundDisk, null, VerdictAnswer.Yes)]
    [InlineData(WithSoundDisk, WithOnlyThePeersDisk, null, VerdictAnswer.No)]
    [InlineData(WithSoundDisk, WithoutPeer, null, VerdictAnswer.No)]
    [InlineData(30, 30, "0 10 20 30", VerdictAnswer.Yes)]
    [InlineData(30, 30, "0 30 30 30", VerdictAnswer.Unknown)]
    public void A_mirror_is_said_to_survive_only_if_the_scores_prove_two_disks(int first, int second, string? scores, VerdictAnswer answer)
    {
        var report = Check(first, second, scores);

        Assert.DoesNotContain(report.Findings, finding => finding.Code is "service-down" or "service-unpromoted");
        Assert.Equal(answer, report.Survives!.Answer);
        Assert.Equal(answer == VerdictAnswer.No, report.Findings.Any(finding => finding is { Code: "mirror-degraded", Node: "n2" }));
    }

    [Theory]
    [InlineData(WithOnlyThePeersDisk, false)]
    [InlineData(null, false)]
    [InlineData(WithSoundDisk, true)]
    public void A_ban_is_called_a_leftover_only_when_its_disk_is_up_to_date(int? second, bool isLeftover)
    {
        _cluster.Cib.Descendants("constraints").Single().Add(XElement.Parse("""
            <rsc_location id="cli-ban-mirror-on-n2" rsc="mirror" role="Promoted" node="n2" score="-INFINITY"/>
            """));

        var report = Check(WithSoundDisk, second, scores: null);

        Assert.Equal(isLeftover, report.Findings.Any(finding => finding.Code == "move-constraint"));
    }

    [Theory]
    [InlineData(null, null, false, false)]
    [InlineData(null, null, true, false)]
    [InlineData(null, "0 10 20 30", true, false)]
    [InlineData(WithoutPeer, null, true, true)]
    [InlineData(5, "5 10 1000 10000", false, true)]
    [InlineData(null, "0 0 0 0", true, true)]
    public void A_disk_of_unknown_age_is_promoted_only_if_the_agents_scores_allow_that(
        int? second, string? scores, bool isPreferred, bool isPromoted)
    {
        if (isPreferred) Prefer("n2");

        var facts = Check(WithSoundDisk, second, scores).Services.Single().Survives.Facts;

        var recovery = facts.Single(fact => fact is { Kind: FactKind.Recovery, Node: "n1" });
        Assert.Equal(isPromoted, recovery.State != FactState.Fails);
    }

    [Theory]
    [InlineData(true, "n2", "n1")]
    [InlineData(false, "n2", "n2")]
    [InlineData(true, "n1", "n1")]
    public void A_preference_keeps_a_primary_without_a_score_and_makes_a_new_one_only_in_Pacemaker(
        bool isManager, string preferred, string primary)
    {
        Prefer(preferred, "INFINITY");
        Check(first: preferred == "n1" ? null : WithSoundDisk, second: null, scores: null);
        var options = new PlannerOptions { Now = 1_700_000_000 };

        var plan = Planner.Plan(CibDocument.FromRoot(_cluster.Cib), isManager ? options.AsManager() : options);

        // The history has no digests, so the plan restarts both instances and shows the primary by a promotion.
        var actions = plan.Graph.Synapses.SelectMany(synapse => synapse.Actions);
        Assert.Equal(primary, Assert.Single(actions, action => action is { Task: "promote", NodeName: not null }).NodeName);
    }

    [Theory]
    [InlineData("drbd", false)]
    [InlineData("redis", true)]
    public void A_broken_link_puts_only_a_replication_without_evidence_in_doubt(string agent, bool isDoubted)
    {
        Check(WithSoundDisk, WithSoundDisk, scores: null);
        foreach (var element in _cluster.Cib.Descendants().Where(element => (string?)element.Attribute("type") == "drbd"))
        {
            element.SetAttributeValue("type", agent);
        }

        Assert.False(IsDoubted());
        _cluster.BrokenLinks.Add(new(Number: 0, Peer: "n2", Address: "192.0.2.2"));
        Assert.Equal(isDoubted, IsDoubted());

        bool IsDoubted() => _cluster.Check().Services.Single().Survives.Facts
            .Any(fact => fact is { Summary.Code: "fact-replication-doubtful", State: FactState.Missing });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Members_without_any_link_put_the_recovery_in_doubt(bool isLast)
    {
        Check(WithSoundDisk, WithSoundDisk, scores: null);
        _cluster.BrokenLinks.Add(new(Number: 0, Peer: "n2", Address: "192.0.2.2") { IsLast = isLast });

        var facts = _cluster.Check().Services.Single().Survives.Facts;

        Assert.Equal(isLast, facts.Any(fact => fact is { Summary.Code: "fact-members-cut", State: FactState.Missing }));
    }

    private void Prefer(string node, string score = "100") => _cluster.Cib.Descendants("constraints").Single().Add(XElement.Parse($"""
        <rsc_location id="preference" rsc="mirror" role="Promoted" node="{node}" score="{score}"/>
        """));

    private HealthReport Check(int? first, int? second, string? scores)
    {
        _cluster.Find("web").ReplaceWith(XElement.Parse("""
            <clone id="mirror">
              <meta_attributes id="mirror-meta"/>
              <primitive id="disk" class="ocf" provider="linbit" type="drbd">
                <instance_attributes id="disk-set"/>
                <operations>
                  <op id="disk-primary" name="monitor" interval="10s" role="Promoted"/>
                  <op id="disk-secondary" name="monitor" interval="20s" role="Unpromoted"/>
                </operations>
              </primitive>
            </clone>
            """));
        _cluster.Set("mirror-meta", "promotable", "true");
        if (scores is not null) _cluster.Set("disk-set", "adjust_master_score", scores);
        Record("n1", "promote", first);
        Record("n2", "start", second);
        return _cluster.Check();
    }

    private void Record(string node, string operation, int? promotionScore)
    {
        if (promotionScore is not null) _cluster.Set($"{node}-set", "master-disk", $"{promotionScore}");
        var (interval, result) = operation == "promote" ? (10_000, 8) : (20_000, 0);
        var state = _cluster.Cib.Descendants("node_state").Single(element => (string?)element.Attribute("id") == node);
        state.Descendants("lrm_resources").Single().ReplaceNodes(XElement.Parse($"""
            <lrm_resource id="disk" class="ocf" provider="linbit" type="drbd">
              <lrm_rsc_op id="disk_last_0" operation_key="disk_{operation}_0" operation="{operation}" call-id="5" interval="0"
                          rc-code="0" op-status="0"
                          transition-key="1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                          transition-magic="0:0;1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
              <lrm_rsc_op id="disk_monitor_{interval}" operation_key="disk_monitor_{interval}" operation="monitor" call-id="99"
                          interval="{interval}" rc-code="{result}" op-status="0"
                          transition-key="2:1:{result}:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                          transition-magic="0:{result};2:1:{result}:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
            </lrm_resource>
            """));
    }
}
