using Bunit;
using Mainstay.Web.Forms;
using Mainstay.Web.Frame;
using Mainstay.Web.Pages;
using Microsoft.AspNetCore.Components;

namespace Mainstay.Web.Tests;

public sealed class ComponentTests : RenderingTests
{
    [Theory]
    [InlineData(typeof(TopBar), "")]
    [InlineData(typeof(OverviewPage), "")]
    [InlineData(typeof(NodePage), "node?name=n1")]
    [InlineData(typeof(NodePage), "node?name=%3Cimg%20src%3Dx%20onerror%3Dalert(1)%3E")]
    [InlineData(typeof(ResourcePage), "resource?id=a")]
    [InlineData(typeof(ConstraintsPage), "")]
    [InlineData(typeof(ConfigurationPage), "")]
    [InlineData(typeof(SearchPage), "search?words=onerror")]
    [InlineData(typeof(PropertiesPage), "")]
    [InlineData(typeof(AlertsPage), "")]
    [InlineData(typeof(AccessPage), "")]
    [InlineData(typeof(FencingPage), "")]
    public async Task Text_of_configuration_and_agents_stays_text(Type type, string address)
    {
        const string Markup = FileCluster.Markup;
        await BeginAsync(state => state with
        {
            Problems = [ApiReport.Of("warning", "operation-failed",
                Message.Of("no-such-code", $"{"a":resource}: {Markup:reason}"))],
            Health = state.Health! with
            {
                Findings = [Finding("operation-failed", HealthSeverity.Warning, Message.Verbatim(Markup)) with { Resource = "a" }],
            },
            Fencing = [new FencingView("fencing:1", "n1", "reboot", "failed", Markup, Markup, Markup, Markup, 1, 2)],
        });
        Visit(address);
        var page = Render<DynamicComponent>(parameters => parameters.Add(one => one.Type, type));
        page.WaitForAssertion(() => Assert.Contains(Markup, string.Concat(page.Nodes.Select(node => node.TextContent))));
        Assert.Empty(page.FindAll("[onerror]"));
    }

    [Fact]
    public async Task A_remote_node_shows_its_owner_and_cannot_be_stopped_like_a_member()
    {
        await BeginAsync(state => state with { Nodes = [state.Nodes[0] with { IsRemote = true, Kind = "guest", Owner = "n2" }] });
        Visit("node?name=n1");
        var page = Render<NodePage>();
        page.WaitForAssertion(() => Assert.Matches(@"guest node\s*via n2", page.Find("[data-node]").TextContent));
        Assert.Empty(page.FindAll("[aria-label='Stop: n1'], [aria-label='Start: n1']"));
        Assert.Single(page.FindAll("[aria-label='Fence: n1']"));
    }

    [Theory]
    [InlineData("viewer", "Why")]
    [InlineData("operator", "Start, Stop, Clean up, Move, Why")]
    [InlineData("admin", "Add a resource, Define as text, Start, Stop, Clean up, Move, Make a group, Delete, Why, Edit")]
    public async Task A_role_sees_the_buttons_that_it_may_use(string role, string buttons)
    {
        Cluster.Role = role;
        await BeginAsync();
        var labels = Render<ResourcesPage>().FindAll(".rz-button").Select(button => button.GetAttribute("aria-label")!.Split(':')[0]);
        Assert.Equal(buttons, string.Join(", ", labels.Distinct()));
    }

    [Fact]
    public async Task A_thousand_resources_are_paged_filtered_and_folded()
    {
        await BeginAsync(state => state with
        {
            Resources = [.. state.Resources, .. Enumerable.Range(0, 1000).Select(number => state.Resources[0] with { Id = $"r{number}" })],
        });
        var page = Render<ResourcesPage>();
        Assert.Equal(50, page.FindAll("tbody tr").Count);
        await page.Find(".fold").ClickAsync();
        Assert.Equal(["power", "g", "r0"], page.FindAll("tbody th a").Take(3).Select(link => link.TextContent));
        await Input(page, "Filter").InputAsync("R999");
        Assert.Equal("r999", Assert.Single(page.FindAll("tbody th a")).TextContent);
    }

    [Fact]
    public async Task A_page_follows_the_state_and_says_when_it_is_only_the_last_known()
    {
        await BeginAsync();
        var (page, banners) = (Render<NodesPage>(), Render<Banners>());
        Cluster.Do("node", "standby", "n1");
        await Cluster.PublishAsync();
        page.WaitForAssertion(() => Assert.Contains("standby", page.Find("[data-node=n1]").TextContent));

        await Cluster.PublishAsync(state => state with { Condition = "down", Problems = [ApiReport.Error(ApiCodes.ClusterDown, "no ring")] });
        banners.WaitForAssertion(() => Assert.Matches("(?s)no ring.*last known state.*Start all nodes", banners.Markup));
        page.WaitForAssertion(() => Assert.Empty(page.FindAll("tbody button")));
    }

    [Fact]
    public async Task A_change_is_applied_only_after_its_preview_and_only_with_the_previewed_effects()
    {
        await BeginAsync();
        var dialog = Dialog(ChangeForm.Of("", ChangeStep.Of("node standby", "n2")));
        dialog.WaitForAssertion(() => Assert.Contains("n2 → n1", dialog.Markup));
        Assert.Equal("pcs node standby n2\n", dialog.Find("[data-script=pcs] pre").TextContent);
        Assert.DoesNotContain("standby", Cluster.Text);

        Cluster.Do("resource", "disable", "b");
        await ApplyButton(dialog).ClickAsync();
        Assert.NotNull(dialog.Find("[data-overtaken]"));
        Assert.DoesNotContain("standby", Cluster.Text);

        Cluster.Do("node", "attribute", "n1", "x=1");
        await ApplyButton(dialog).ClickAsync();
        Assert.NotNull(dialog.Find("[data-task=succeeded]"));
        Assert.Contains("standby=on", Cluster.Text);
    }

    [Fact]
    public async Task The_form_of_an_agent_changes_only_what_was_typed()
    {
        await BeginAsync();
        var dialog = Dialog(await Editors().EditAsync(DefinitionKind.Resource, "a"));
        dialog.WaitForAssertion(() => Assert.Equal(FileCluster.Markup, Input(dialog, "fake").GetAttribute("value")));
        await Input(dialog, "op_sleep").InputAsync("2");
        await dialog.Find("form").SubmitAsync();
        var removed = Assert.Single(dialog.FindAll(".difference .error")).TextContent;
        Assert.Equal(removed[1..].TrimEnd() + " op_sleep=2", Assert.Single(dialog.FindAll(".difference .good")).TextContent[1..].TrimEnd());
    }

    [Fact]
    public async Task The_short_name_of_an_agent_gives_its_parameters_and_its_advised_operations()
    {
        await BeginAsync();
        var dialog = Dialog(await Editors().NewResourceAsync());
        await Input(dialog, "Name *").InputAsync("page");
        await Input(dialog, "Agent *").InputAsync("HttpServer");
        dialog.WaitForAssertion(() => Assert.Equal("number", dialog.FindAll("input").First(input => input.PreviousElementSibling!.TextContent.StartsWith("port", StringComparison.Ordinal)).GetAttribute("type")));
        await dialog.Find("input[type=number]").InputAsync("8080");
        await dialog.Find("form").SubmitAsync();
        Assert.Matches("(?s)primitive page ocf:mainstay:HttpServer.*port=8080.*op monitor", dialog.Find(".difference").TextContent);
    }

    [Fact]
    public async Task A_wizard_stays_at_a_step_that_a_host_fails_until_the_user_insists()
    {
        await BeginAsync();
        var dialog = Dialog(new ServiceForms(Visitor.Words, Visitor.Feed.State).Nfs());
        await Input(dialog, "Device *").InputAsync("/dev/nowhere");
        await Input(dialog, "Mount point *").InputAsync("/srv/nfs");
        await dialog.Find("form").SubmitAsync();
        Assert.Contains("/dev/nowhere does not exist", dialog.Find("[data-check=error]").TextContent);
        Assert.Contains("/srv/nfs is not in /etc/fstab", dialog.Find("[data-check=good]").TextContent);
        Assert.DoesNotContain("Clients *", dialog.Markup);

        await dialog.Find(".check input").ChangeAsync(true);
        await dialog.Find("form").SubmitAsync();
        Assert.Contains("Clients *", dialog.Markup);
    }

    [Theory]
    [InlineData("link-down", HealthArea.Link)]
    [InlineData("device-vote-missing", HealthArea.QuorumDevice)]
    public async Task A_cut_link_and_a_dead_arbiter_are_problems_on_the_first_screen(string code, HealthArea area)
    {
        var finding = Finding(code, HealthSeverity.Warning, Message.Verbatim("it is broken")) with { Area = area };
        await BeginAsync(state => state with
        {
            Health = new HealthReport(HealthSeverity.Warning, [finding], [], InspectedAt: 1),
            Problems = [ApiReport.Of("warning", code, finding.Summary)],
        });
        Assert.Contains("it is broken", Render<OverviewPage>().Find($"[data-finding={code}]").TextContent);
        Assert.Equal("warning", Render<TopBar>().Find(".rz-badge").TextContent.Trim());
    }

    [Fact]
    public async Task The_fencing_page_says_that_watchdogs_fence_the_nodes()
    {
        await BeginAsync(state => state with
        {
            Resources = [],
            Health = state.Health! with { Fencing = [new NodeFencingView("n1", CanBeFenced: true, ["watchdog"], ProvenAt: null)] },
        });
        Assert.Matches("(?s)n1.*yes.*its own watchdog.*watchdogs fence them", Render<FencingPage>().Markup);
    }

    [Fact]
    public async Task The_simulator_plans_a_failure_together_with_new_definitions()
    {
        await BeginAsync();
        var (page, before) = (Render<SimulatorPage>(), Cluster.Text);
        await Input(page, "What *").InputAsync("n2");
        await page.Find("form").SubmitAsync();
        Assert.Matches(@"g\s*move\s*n2 → n1", page.Find("[data-plan=g] summary").TextContent);
        await page.Find("textarea").ChangeAsync("location never g -inf: n1");
        await Button(page, "Simulate").ClickAsync();
        Assert.Contains("a would not run", page.Find("[data-code=would-not-run]").TextContent);
        Assert.Equal(before, Cluster.Text);
    }

    [Fact]
    public async Task Problems_are_shown_in_chinese_by_their_codes()
    {
        var offline = Finding("node-offline", HealthSeverity.Warning, Message.Of("problem-node-offline", $"{"n2":node} is offline."));
        var unknown = Finding("other", HealthSeverity.Critical, Message.Verbatim("as it is"));
        await BeginAsync(state => state with { Health = state.Health! with { Findings = [offline, unknown] } });
        Visitor.Words = new Words("zh");
        var summaries = Render<OverviewPage>().FindAll("[data-finding] > div > span:not(.unseen)");
        Assert.Equal(["n2 离线。", "as it is"], summaries.Select(summary => summary.TextContent));
    }
}
