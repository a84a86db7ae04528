using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

public sealed class TruePredictionTests : IDisposable
{
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("resource delete a", "stop a n2, stop b n2, start b n2")]
    [InlineData("resource restart a; resource disable b", "restart a n2, restart b n2, stop b n2")]
    [InlineData("cluster stop n2; cluster start n2", "move a n2 n3, move b n2 n3, move a n3 n2, move b n3 n2")]
    [InlineData("resource disable g; resource enable g", "")]
    public void A_preview_plans_each_step_that_is_really_taken(string change, string expected)
    {
        _api.Cluster = new BusyCluster(_api);

        Assert.Equal(expected, Moves(Preview(change)));
    }

    [Fact]
    public void A_corrected_parameter_starts_a_resource_that_had_failed()
    {
        _api.Do("resource", "disable", "b");
        _api.Settle();
        _api.Do("resource", "enable", "b");
        _api.Settle("--op-fail", "b_start_0@n2=6");
        _api.Settle();
        Assert.Empty(Preview("property set batch-limit=3").Moves);

        Assert.Contains("start b", Moves(Preview("resource update b state=/run/b")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_new_promotable_clone_is_promoted_if_its_agent_agrees()
    {
        var preview = Preview("=primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true");

        Assert.Equal(["start", "start", "start", "promote"], preview.Moves.Select(move => move.Action));
        Assert.Contains(preview.Reports, report => report.Code == "outcome-unknown");
    }

    [Fact]
    public void Nothing_moves_away_from_a_node_that_cannot_be_fenced()
    {
        _api.Do("stonith", "update", "power", "pcmk_host_list=n1,n3", "--force");
        _api.Settle();

        var preview = _api.Get<ChangePreview>("whatIf", ("name", "n2"));

        Assert.Equal("fence n2, move a n2 n3, move b n2 n3", Moves(preview));
        Assert.All(preview.Moves, move => Assert.True(move.IsBlocked));
    }

    [Fact]
    public void A_resource_on_a_lost_node_is_unknown_and_its_other_instances_have_not_failed()
    {
        _api.Do("resource", "create", "c", "ocf:heartbeat:Dummy", "clone");
        _api.Settle();
        var cib = XDocument.Load(_api.CibPath);
        var lost = cib.Descendants("node_state").Single(node => (string?)node.Attribute("uname") == "n2");
        lost.SetAttributeValue("in_ccm", "false");
        lost.SetAttributeValue("crmd", "offline");
        cib.Save(_api.CibPath);

        var resources = _api.Get<ClusterView>("state").Resources.ToDictionary(resource => resource.Id);

        Assert.Equal("unknown", resources["g"].State);
        Assert.Equal("partial", resources["c"].State);
        Assert.Equal(["n2"], resources["c"].UnknownOn);
    }

    [Fact]
    public void A_task_succeeds_when_its_actions_have_succeeded()
    {
        _api.Cluster = new BusyCluster(_api);

        Assert.Equal(TaskStates.Succeeded, Start("resource create c Dummy").State);
        Assert.Equal("started", _api.Get<ResourceView>("resource", ("name", "c")).State);
    }

    [Fact]
    public void A_task_fails_with_the_start_that_it_has_caused_and_the_next_task_does_not()
    {
        _api.Cluster = new BusyCluster(_api) { Failing = "c_start_0@n3=6" };

        var task = Start("resource create c Dummy");

        Assert.Equal(TaskStates.Failed, task.State);
        Assert.Equal(["actions-failed", "operation-failed"], task.Reports.Select(report => report.Code).TakeLast(2));
        Assert.Equal(_api.Version, task.Version);
        Assert.Equal(TaskStates.Succeeded, Start("resource disable b").State);
    }

    [Fact]
    public void A_cluster_that_does_not_act_fails_only_the_tasks_that_need_actions()
    {
        _api.Cluster = new BusyCluster(_api) { IsStuck = true };

        Assert.Equal("change-actions-unfinished", Start("resource disable b").Reports[^1].Detail?.Code);
        Assert.Equal(TaskStates.Succeeded, Start("property set batch-limit=3").State);
    }

    [Fact]
    public void A_task_fails_with_a_start_that_the_cluster_does_not_begin()
    {
        var cib = XDocument.Load(_api.CibPath);
        cib.Root!.SetAttributeValue("have-quorum", "0");
        cib.Save(_api.CibPath);
        _api.Settle();
        _api.Cluster = new BusyCluster(_api);

        var task = Start("resource create c Dummy");

        var blocked = Assert.Single(task.Reports, report => report.Code == "action-blocked");
        Assert.Equal("c", blocked.Parameters["resource"]);
        Assert.Equal(TaskStates.Failed, task.State);
    }

    [Fact]
    public void A_restart_on_one_node_leaves_the_other_instances_alone()
    {
        _api.Do("resource", "create", "c", "ocf:heartbeat:Dummy", "clone");
        _api.Settle();

        Assert.Equal("restart c n3", Moves(Preview("resource restart c-clone n3")));
        Assert.Equal("restart c n3", Moves(Preview("resource restart c n3")));
        Assert.Equal("restart b n2", Moves(Preview("resource restart b n2")));
        var refusal = Assert.Throws<ApiException>(() => Preview("resource restart b n1"));
        Assert.Equal("preview-restart-not-running", refusal.Problem.Reports[0].Detail?.Code);
    }

    [Fact]
    public void A_restart_keeps_the_stickiness_that_holds_another_resource_in_place()
    {
        _api.Do("resource", "create", "c", "ocf:heartbeat:Dummy", "meta", "resource-stickiness=0");
        _api.Do("resource", "create", "d", "ocf:heartbeat:Dummy", "meta", "resource-stickiness=100");
        _api.Do("constraint", "colocation", "add", "d", "with", "c");
        _api.Do("constraint", "location", "c", "prefers", "n1=500");
        _api.Settle();
        _api.Do("constraint", "location", "c", "prefers", "n3=550");
        _api.Settle();

        Assert.Equal("restart d n1", Moves(Preview("resource restart d")));
        Assert.Contains("move c n1 n3", Moves(Preview("resource restart d; resource disable d")), StringComparison.Ordinal);
    }

    [Fact]
    public void An_enabled_resource_that_no_node_may_run_is_named_by_preview_and_task()
    {
        _api.Do("resource", "create", "c", "ocf:heartbeat:Dummy", "--disabled");
        _api.Do("constraint", "location", "c", "avoids", "n1", "n2", "n3");
        _api.Settle();
        _api.Cluster = new BusyCluster(_api);

        Assert.Contains(Preview("resource enable c").Reports, report => report.Code == "would-not-run");
        Assert.Contains(Start("resource enable c").Reports, report => report.Code == "not-running");
    }

    private static string Moves(ChangePreview preview) => string.Join(
        ", ", preview.Moves.Select(move => string.Join(' ', [move.Action, move.Subject, .. move.Places()])));

    private ChangePreview Preview(string change) => _api.Preview(PreviewTests.Change(change));

    private TaskView Start(string change) => _api.Start(PreviewTests.Change(change));
}
