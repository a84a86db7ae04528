using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

public sealed class PreviewTests : IDisposable
{
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    internal static ChangeRequest Change(string lines) => lines.StartsWith('=') ? new() { Version = "*", Text = lines[1..] } : new()
    {
        Version = "*",
        Steps = [.. lines.Split("; ").Select(line => line.Split(' ').Select(word => word.Replace('_', ' ')).ToArray()).Select(words => ChangeStep.Of(words[0], words[1..]))],
    };

    [Theory]
    [InlineData("node standby n2", "move a n2, move b n2")]
    [InlineData("resource disable a", "stop a n2, stop b n2")]
    [InlineData("resource move g n3", "move a n2, move b n2")]
    [InlineData("resource restart b", "restart b n2")]
    [InlineData("resource delete b", "stop b n2")]
    [InlineData("stonith fence n2", "fence n2, move a n2, move b n2")]
    [InlineData("cluster stop n2", "move a n2, move b n2")]
    [InlineData("resource create c Dummy", "start c")]
    [InlineData("=location home g -inf: n2", "move a n2, move b n2")]
    [InlineData("property set batch-limit=3", "")]
    public void A_preview_tells_the_actions_and_changes_nothing(string change, string expected)
    {
        var before = File.ReadAllText(_api.CibPath);
        var preview = _api.Preview(Change(change));
        Assert.True(preview.IsPredicted);
        Assert.Equal(expected, string.Join(", ", preview.Moves.Where(move => move.Subject != "power").Select(move => $"{move.Action} {move.Subject} {move.From}".TrimEnd())));
        Assert.All(preview.Moves.Where(move => move.Action == "move"), move => Assert.NotEmpty(move.Why));
        Assert.Equal(before, File.ReadAllText(_api.CibPath));
    }

    [Fact]
    public void The_preview_of_a_deletion_shows_what_stops_with_the_resource()
    {
        _api.Cluster = new BusyCluster(_api);

        var preview = _api.Preview(Change("resource delete a"));

        Assert.Contains(preview.Moves, move => move is { Action: "stop", Subject: "b" });
    }

    [Theory]
    [InlineData("resource create c IPaddr2 ip=192.0.2.7 nic=it's_$(a)_`b`; resource group add g c")]
    [InlineData("resource create c Dummy; resource clone c; constraint order start c-clone then g")]
    [InlineData("constraint delete home; constraint location g rule constraint-id=home score=-INFINITY #uname_eq_n1_or_x_gt_3")]
    [InlineData("constraint delete home; constraint colocation add g with power score=-50")]
    [InlineData("property set batch-limit= no-quorum-policy=freeze; resource defaults update resource-stickiness=5")]
    [InlineData("node attribute n1 rack=END; resource update a state=/run/x; alert create id=mail path=/bin/true")]
    [InlineData("acl role create r read xpath /cib; acl user create ann r; stonith level add 1 n1 power")]
    [InlineData("=primitive c Dummy op monitor interval=10s\nlocation l c 5: n1\nproperty batch-limit=3")]
    [InlineData("=location home g 50: n3\nprimitive a Dummy params state=/run/y")]
    [InlineData("=primitive c Dummy op monitor interval=10s\ngroup g a b c")]
    [InlineData("=clone many g", false)]
    [InlineData("=group g a", false)]
    public void The_commands_to_copy_make_the_same_configuration(string change, bool hasPcs = true)
    {
        var preview = _api.Preview(Change(change));
        Assert.Equal(TaskStates.Succeeded, _api.Start(Change(change)).State);

        // pcs could move resources between containers only by replacing the whole configuration.
        Assert.Equal(hasPcs, preview.Pcs.Length > 0);
        string[] scripts = hasPcs ? [preview.Pcs, preview.Crm] : [preview.Crm];
        foreach (var script in scripts)
        {
            using var other = new ApiConsole();
            Assert.NotEqual(_api.Text, other.Text);
            other.Play(script);
            Assert.Equal(_api.Text, other.Text);
        }

        if (preview.File is not { } file) return;
        using var applied = new ApiConsole();
        applied.Do("apply", applied.Write(System.Text.Encoding.UTF8.GetBytes(file)));
        Assert.Equal(_api.Text, applied.Text);
        Assert.DoesNotContain("cluster-name", file);
    }

    [Fact]
    public void What_if_names_what_would_not_run()
    {
        _api.Do("constraint", "location", "g", "avoids", "n1", "n3");
        var preview = _api.Get<ChangePreview>("whatIf", ("name", "n2"));
        Assert.Equal(["a", "b"], preview.Reports.Where(report => report.Code == "would-not-run").Select(report => report.Parameters["resource"]));
        Assert.Empty(_api.Get<ChangePreview>("whatIf", ("name", "n3")).Reports);
        Assert.Contains(_api.Preview(new() { Assumptions = [new("node-fails", "n1"), new("node-stops", "n3")] }).Reports, report => report.Code == "would-lose-quorum");
    }

    [Fact]
    public void A_move_that_would_not_last_and_a_resource_that_would_not_start_are_warned_of()
    {
        Assert.Equal("would-return", Assert.Single(_api.Preview(Change("resource move g n3")).Reports).Code);
        Assert.Empty(_api.Preview(Change("resource defaults update resource-stickiness=100; resource move g n3")).Reports.Where(one => one.Code == "would-return"));
        var idle = _api.Preview(Change("resource create c Dummy; constraint location c avoids n1 n2 n3"));
        Assert.Equal("c", Assert.Single(idle.Reports, report => report.Code == "would-not-run").Parameters["resource"]);
    }

    [Fact]
    public void A_failure_is_a_problem_and_its_cleanup_is_planned()
    {
        Assert.Contains(_api.Preview(new() { Assumptions = [new("resource-fails", "b")] }).Moves, move => move is { Action: "recover", Subject: "b" });
        _api.Do("resource", "meta", "g", "migration-threshold=1");
        _api.Settle("--op-inject", "b_monitor_10000@n2=1");
        Assert.Equal("b", Assert.Single(_api.Get<ClusterView>("state").Problems).Parameters["resource"]);
        Assert.Empty(_api.Preview(new()).Moves);
        Assert.Contains(_api.Preview(Change("resource cleanup g")).Moves, move => move is { Subject: "a", To: "n2" });
    }

    [Fact]
    public void Rules_are_tried_on_the_nodes_and_at_another_time()
    {
        _api.Do("node", "attribute", "n3", "rack=7");
        var matches = _api.Get<IReadOnlyList<RuleMatch>>("ruleMatches", ("rule", "#uname eq n1 or rack gt integer 5"));
        Assert.Equal([true, false, true], matches.Select(match => match.Matches));
        _api.Do("constraint", "location", "g", "rule", "score=-INFINITY", "date gt 2090-01-01");
        Assert.Empty(_api.Preview(new()).Moves);
        Assert.Equal(["stop", "stop"], _api.Preview(new() { Assumptions = [new("time-is", "2091-01-01")] }).Moves.Select(move => move.Action));
    }

    [Fact]
    public void Why_has_the_numbers_of_explain()
    {
        var why = _api.Get<WhyView>("whyResource", ("name", "a"), ("node", "n1"));
        var told = _api.Do("explain", "a", "on", "n1");
        Assert.NotEmpty(why.Changes);
        Assert.Contains(why.Summary[0], told);
        Assert.Equal("10", Assert.Single(why.Scores, score => score.IsChosen).Score);
        Assert.Contains(why.Scores.SelectMany(score => score.Parts), part => part is { Id: "home", Change: "+10" });
    }
}
