using Mainstay.Web.Summaries;

namespace Mainstay.Web.Tests;

public sealed class SummaryTests : IDisposable
{
    private const string Four = """
        primitive w ocf:mainstay:Dummy
        primitive x ocf:mainstay:Dummy
        primitive y ocf:mainstay:Dummy
        primitive z ocf:mainstay:Dummy

        """;

    private static readonly Words s_words = new("en");
    private readonly FileCluster _cluster = new();

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData("location c w -inf: n1", "w never runs on n1.")]
    [InlineData("location c w rule 5: #uname eq n1", "w prefers a node where #uname eq n1 (score 5).")]
    [InlineData("colocation c inf: w x:Promoted", "w runs only with x (promoted).")]
    [InlineData("colocation c -inf: w x y", "Each of w, x and y never runs with the others.")]
    [InlineData("order c Mandatory: w:promote x:start", "First promote w, then start x.")]
    [InlineData("order c Optional: ( w x y ) z", "If both are planned, first start w, x and y in any order, then start z.")]
    [InlineData("order c Mandatory: [ w x ] z", "First start one of w and x, then start z.")]
    [InlineData("rsc_ticket c site: w", "w runs only with the ticket site.")]
    public async Task A_constraint_is_a_sentence(string definition, string sentence)
    {
        var objects = await DefineAsync(definition);
        Assert.Equal(sentence, new ConstraintSentences(s_words).Of(objects.First(found => found.Id == "c")));
    }

    [Theory]
    [InlineData("order c Mandatory: ( w x y ) z", "w Order z, x Order z, y Order z")]
    [InlineData("order c Mandatory: w x y", "w Order x, x Order y")]
    [InlineData("order c Mandatory: b w", "g Order w")]
    [InlineData("tag t w x\norder c Mandatory: t z", "w Order z, x Order z")]
    [InlineData("colocation c inf: w x", "x Together w")]
    [InlineData("colocation c -inf: w x y", "w Apart x, w Apart y, x Apart y")]
    public async Task The_graph_has_the_links_that_a_constraint_means(string definition, string expected)
    {
        var links = ServiceLinks.Of(await DefineAsync(definition), await TreeAsync());
        Assert.Equal(expected, string.Join(", ", links.Select(link => $"{link.From} {link.Relation} {link.To}")));
    }

    [Fact]
    public async Task A_line_passes_beside_the_boxes_between_its_ends_and_a_loop_does_no_harm()
    {
        var objects = await DefineAsync("order c Optional: w x y\norder far Optional: w y\norder back Optional: y w");
        var tree = await TreeAsync();
        var graph = new GraphLayout([.. tree.Services], ServiceLinks.Of(objects, tree), tree);
        var boxes = graph.Boxes.ToDictionary(box => box.Service.Id);
        Assert.True(boxes["w"].X < boxes["x"].X && boxes["x"].X < boxes["y"].X);
        Assert.Equal(["a", "b"], boxes["g"].Members.Select(member => member.Id));
        Assert.Equal("y", Assert.Single(graph.Lines, line => line.IsReversed).Link.From);

        var lanes = graph.Lines.Where(line => line.Path.Contains('H')).Select(line => int.Parse(line.Path.Split('H')[0].Split(' ')[^1])).ToList();
        Assert.Equal(2, lanes.Count);
        Assert.All(lanes, height => Assert.NotInRange(height, boxes["x"].Y, boxes["x"].Y + boxes["x"].Height));
    }

    [Fact]
    public async Task A_group_has_a_bar_only_while_all_its_members_run()
    {
        PlacementSpan[] spans = [new("a", "n1", false, 0, 50), new("b", "n1", false, 5, 20), new("b", "n1", false, 30, 45), new("a", "n2", false, 60, 100), new("b", "n2", false, 70, 100)];
        var lane = ServiceLanes.Of(new PlacementHistory(0, 100, spans, []), await TreeAsync()).Single(found => found.Service == "g");
        Assert.Equal([new("n1", 5, 20), new("n1", 30, 45), new("n2", 70, 100)], lane.Bars);
    }

    [Fact]
    public async Task A_group_has_no_outage_in_the_time_before_a_member_joined_it()
    {
        PlacementSpan[] spans = [new("a", "n1", false, 0, 20), new("a", "n2", false, 30, 100), new("b", "n2", false, 55, 100)];
        var history = new PlacementHistory(0, 100, spans, []) { Joins = [new("b", 50)] };
        var lane = ServiceLanes.Of(history, await TreeAsync()).Single(found => found.Service == "g");
        Assert.Equal([new("n1", 0, 20), new("n2", 30, 50), new("n2", 55, 100)], lane.Bars);
    }

    [Fact]
    public async Task The_outage_of_a_resource_stays_visible_after_it_has_joined_a_group()
    {
        PlacementSpan[] spans = [new("a", "n1", false, 0, 100), new("b", "n1", false, 0, 10), new("b", "n1", false, 30, 100)];
        var history = new PlacementHistory(0, 100, spans, []) { Joins = [new("b", 50)] };
        var lane = ServiceLanes.Of(history, await TreeAsync()).Single(found => found.Service == "b");
        Assert.Equal([new("n1", 0, 10), new("n1", 30, 100)], lane.Bars);
    }

    [Fact]
    public void A_verdict_does_not_promise_a_blocked_action()
    {
        PlannedMove[] moves = [new("stop", "a", "n1", null, IsBlocked: false, []), new("start", "a", null, "n1", IsBlocked: true, [])];
        ApiReport[] reports = [ApiReport.Of("warning", "would-lose-quorum", Message.Verbatim(""))];
        var preview = new ChangePreview("0.1", true, false, moves, reports, "", "", "", "", null);
        Assert.Equal(new Verdict("error", "The cluster would lose its quorum.", "The cluster will stop a."), new PlanVerdict(preview, new Words("en")).OfFailure());
    }

    [Fact]
    public void An_action_is_ticked_off_only_by_its_own_last_operation()
    {
        static EventView Result(string operation, string node, string severity) => new(1, "resource", severity, "", node, "a")
        {
            Detail = Message.Of("event-operation-result", $"{operation:operation}"),
        };

        var move = new PlannedMove("move", "a", "n1", "n2", IsBlocked: false, []);
        var progress = new PlanProgress();
        progress.Take(Result("stop", "n1", "info"));
        progress.Take(Result("start", "n3", "info"));
        Assert.Equal(MoveOutcome.Open, progress.Of(move));
        progress.Take(Result("start", "n2", "error"));
        Assert.Equal(MoveOutcome.Failed, progress.Of(move));
        progress.Take(Result("start", "n2", "info"));
        Assert.Equal(MoveOutcome.Done, progress.Of(move));
    }

    [Fact]
    public void The_loss_on_a_link_leaves_out_the_time_in_which_the_peer_was_off()
    {
        var window = new LinkWindow();
        void Read(long pings, long lost, bool isPresent) => window.Add(new LinkView("n2", 0, "", isPresent, 1500, 100, pings, lost, 0), isPresent, default);
        Read(100, 0, isPresent: true);
        Read(150, 50, isPresent: false);
        Assert.Null(window.LossPercent);
        Read(200, 90, isPresent: true);
        Read(250, 91, isPresent: true);
        Read(300, 92, isPresent: true);
        Assert.Equal(1.0, window.LossPercent);
    }

    [Fact]
    public async Task A_cluster_whose_hosts_were_not_inspected_is_not_said_to_survive()
    {
        _cluster.Watch();
        var verdicts = new ClusterVerdicts(await _cluster.Client.GetAsync<ClusterView>("/state"), s_words, _ => "");
        Assert.Equal("Yes", verdicts.Running().Answer);
        Assert.NotEqual("good", verdicts.Resilience().Tone);
    }

    private async Task<ResourceTree> TreeAsync() => new((await _cluster.Client.GetAsync<ClusterView>("/state")).Resources);

    private async Task<IReadOnlyList<ConfiguredObject>> DefineAsync(string text)
    {
        await _cluster.Client.RunAsync(new ChangeRequest { Version = "*", Text = Four + text, Force = true });
        return (await _cluster.Client.GetAsync<ConfigurationView>("/configuration")).Objects;
    }
}
