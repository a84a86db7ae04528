using System.Text.RegularExpressions;
using Bunit;
using Mainstay.Testing;
using Mainstay.Web.Forms;
using Mainstay.Web.Frame;
using Mainstay.Web.Pages;
using Mainstay.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace Mainstay.Web.Tests;

/// <summary>The first screen shows the cluster's own answers, follows them, and has a button for what can be done.</summary>
public sealed class OverviewTests : RenderingTests
{
    private static readonly Conclusion s_yes = new(VerdictAnswer.Yes, Message.Verbatim("sound"));

    [Fact]
    public async Task A_service_is_green_only_while_its_monitor_runs()
    {
        Cluster.Watch();
        await BeginAsync();
        var page = Render<OverviewPage>();
        var bar = Render<MaintenanceBar>();
        Assert.Contains("Yes", page.Find("[data-question=running]").TextContent);
        Assert.Single(page.FindAll("[data-cell] .good"));

        Cluster.Do("property", "set", "maintenance-mode=true");
        await Cluster.PublishAsync();

        page.WaitForAssertion(() => Assert.Matches(@"Unknown\s*Nothing monitors a", page.Find("[data-question=running]").TextContent));
        page.WaitForAssertion(() => Assert.Empty(page.FindAll(".matrix tbody .good")));
        Assert.Equal("End maintenance", bar.WaitForElement("button").TextContent.Trim());
    }

    [Theory]
    [InlineData(typeof(OverviewPage), "")]
    [InlineData(typeof(ResourcePage), "resource?id=a")]
    [InlineData(typeof(ResourcesPage), "")]
    [InlineData(typeof(NodePage), "node?name=n2")]
    [InlineData(typeof(FencingPage), "")]
    [InlineData(typeof(DatabasePanel), "")]
    [InlineData(typeof(EmergencyBand), "")]
    [InlineData(typeof(MaintenanceBar), "")]
    [InlineData(typeof(TopBar), "")]
    public async Task A_page_that_was_left_open_says_the_same_as_a_new_one(Type type, string address)
    {
        Cluster.Watch();
        await BeginAsync(state => WithDatabase(state, DatabaseCondition.Protected));
        Visit(address);
        var open = RenderPage(type);
        (string[] Command, DatabaseCondition Condition)[] situations =
        [
            (["property", "set", "maintenance-mode=true"], DatabaseCondition.Degraded),
            (["property", "set", "maintenance-mode=false"], DatabaseCondition.Protected),
            (["node", "standby", "--all"], DatabaseCondition.Waiting),
        ];
        foreach (var (command, condition) in situations)
        {
            var published = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Visitor.Feed.Changed += (_, _) => published.TrySetResult();
            Cluster.Do(command);
            Cluster.Settle();
            await Cluster.PublishAsync(state => WithDatabase(state, condition));
            await published.Task;

            var fresh = RenderPage(type);

            Assert.True(SpinWait.SpinUntil(() => TextOf(open) == TextOf(fresh), DefaultWaitTimeout), $"{TextOf(open)}\n{TextOf(fresh)}");
        }
    }

    [Theory]
    [InlineData(typeof(OverviewPage), "")]
    [InlineData(typeof(ResourcePage), "resource?id=a")]
    public async Task An_open_page_offers_no_failover_after_both_standbys_have_stopped(Type type, string address)
    {
        var primary = new DatabaseCopyView("n2", CopyActivity.Serving, IsCandidate: false);
        DatabaseCopyView[] standbys = [new("n1", CopyActivity.Replicating, IsCandidate: true), new("n3", CopyActivity.CatchingUp, true)];
        var verdict = Message.Verbatim("A failover is possible.");
        var sound = new DatabaseView("a", "MySQL", "synchronous", DatabaseCondition.Protected, verdict, [primary, .. standbys])
        {
            Primary = "n2",
            LosesNoCommit = true,
        };
        var alone = sound with
        {
            LosesNoCommit = null,
            Condition = DatabaseCondition.Degraded,
            Verdict = Message.Verbatim("No failover is possible now."),
            Copies = [primary, .. standbys.Select(copy => copy with { Activity = CopyActivity.Stopped, IsCandidate = false })],
        };
        await BeginAsync(state => state with { Health = state.Health! with { Databases = [sound] } });
        Visit(address);
        var page = RenderPage(type);
        page.WaitForAssertion(() => Assert.Matches("(?s)protected.*replicating.*Switch over", TextOf(page)));

        await Cluster.PublishAsync(state => state with { Health = state.Health! with { Databases = [alone] } });

        page.WaitForAssertion(() => Assert.Contains("degraded", page.Find("[data-copies=a]").TextContent));
        Assert.DoesNotMatch("protected|replicating|Switch over|A failover is possible", TextOf(page));
    }

    [Fact]
    public async Task A_service_that_would_restart_without_end_has_a_button_for_the_threshold()
    {
        await BeginAsync();
        var step = ChangeStep.Of("resource defaults update", "migration-threshold=3", "failure-timeout=5min");

        var finding = Finding("no-failure-threshold", HealthSeverity.Notice, Message.Verbatim("")) with { Step = step };

        Assert.Equal("Set a failure threshold", new Offers(Visitor).For(finding)!.Text);
    }

    [Fact]
    public async Task A_database_is_one_row_with_its_address_and_its_roles()
    {
        ResourceView[] resources =
        [
            new("shop-clone", "promotable", null, null, "started", IsManaged: true, ["n1", "n2"], Promoted: ["n1"]),
            new("shop-address", "primitive", null, "ocf:mainstay:Address", "started", IsManaged: true, ["n1"], Promoted: []),
        ];
        var verdict = new ServiceVerdict("shop", ["shop-clone", "shop-address"], s_yes, s_yes) { Addresses = ["192.0.2.7"] };
        await BeginAsync(state => state with { Resources = resources, Health = state.Health! with { Services = [verdict] } });

        var row = Assert.Single(Render<ServiceMatrix>().FindAll("tbody tr"));

        Assert.Matches(@"(?s)shop\s*192.0.2.7.*runs, would survive.*primary.*standby", row.TextContent);
    }

    [Fact]
    public async Task The_facts_of_a_service_name_their_sources()
    {
        Cluster.Watch();
        await BeginAsync();

        var facts = Render<ServiceFacts>(parameters => parameters.Add(part => part.Name, "g"));

        var text = facts.WaitForElement("[data-facts]").TextContent;
        Assert.Matches(@"A monitor checks b on n2 every 10 s, and last passed.\s*from the agent", text);
    }

    [Fact]
    public async Task Each_way_out_of_a_standby_has_its_button()
    {
        Cluster.Do("node", "standby", "--all");
        Cluster.Settle();
        await BeginAsync();

        var buttons = Render<EmergencyBand>().FindAll(".ways button").Select(button => button.GetAttribute("aria-label"));

        Assert.Equal(["End standby: n1", "End standby: n2"], buttons);
    }

    [Fact]
    public async Task Each_code_of_a_finding_has_a_button_or_a_stated_reason()
    {
        await BeginAsync();
        var sources = Directory.GetFiles(Path.Combine(Repository.Root, "src/Mainstay.Operations/Health/Rules"));
        var rules = string.Concat(sources.Select(File.ReadAllText));
        var manual = File.ReadLines(Path.Combine(Repository.Root, "docs/reference/findings.md"))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal));
        var documented = manual.SelectMany(line => Regex.Matches(line.Split('|')[1], "`(.+?)`"))
            .Select(match => match.Groups[1].Value)
            .ToList();
        var raised = Regex.Matches(rules, @"(?:Finding|Repairable|Disk|Outage)\(\s*(?:[\w.?]+, )?""([a-z]+(?:-[a-z]+)+)""");
        Assert.InRange(raised.Count, 60, int.MaxValue);
        Assert.Empty(raised.Select(match => match.Groups[1].Value).Except(documented));

        // A finding that brings its own step gets its button from that.
        var withStep = Regex.Matches(rules, @"Repairable\(\s*(?:[\w.]+, )?""([a-z-]+)""").Select(match => match.Groups[1].Value);
        var offers = new Offers(Visitor);
        var without = documented.Except(withStep).Where(code => Offers.WhyNoButton(code) is null && offers.For(Sample(code)) is null);
        Assert.Empty(without);

        static HealthFinding Sample(string code) => Finding(code, HealthSeverity.Warning, Message.Verbatim("")) with
        {
            Resource = "a",
            Area = code.StartsWith("loss-", StringComparison.Ordinal) ? HealthArea.Resilience : HealthArea.Cluster,
        };
    }

    private static ClusterView WithDatabase(ClusterView state, DatabaseCondition condition)
    {
        var database = new DatabaseView("a", "MySQL", "synchronous", condition, Message.Verbatim($"{condition}"), []);
        return state with { Health = state.Health! with { Databases = [database] } };
    }

    private static string TextOf(IRenderedComponent<DynamicComponent> page) =>
        Regex.Replace(page.Markup, @"<[^>]*>|\d+", " ");

    private IRenderedComponent<DynamicComponent> RenderPage(Type type) =>
        Render<DynamicComponent>(parameters => parameters.Add(one => one.Type, type));
}
