using AngleSharp.Dom;
using Bunit;
using Mainstay.Web.Forms;
using Mainstay.Web.Frame;
using Mainstay.Web.Pages;
using Mainstay.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Radzen;

namespace Mainstay.Web.Tests;

public sealed class ComponentTests : BunitContext
{
    private readonly FileCluster _cluster = new();

    public ComponentTests()
    {
        DefaultWaitTimeout = TimeSpan.FromMinutes(1);
        JSInterop.Mode = JSRuntimeMode.Loose;
        Services.AddScoped<DialogService>().AddScoped<Visitor>().AddSingleton(TimeProvider.System).AddSingleton<LiveFeeds>();
        Services.AddSingleton(_ => new HttpClient(_cluster) { BaseAddress = new Uri("http://node") });
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    private Visitor Visitor => Services.GetRequiredService<Visitor>();

    [Theory]
    [InlineData(typeof(TopBar), "")]
    [InlineData(typeof(OverviewPage), "")]
    [InlineData(typeof(NodePage), "node?name=n1")]
    [InlineData(typeof(NodePage), "node?name=%3Cimg%20src%3Dx%20onerror%3Dalert(1)%3E")]
    [InlineData(typeof(ResourcePage), "resource?id=a")]
    [InlineData(typeof(ConstraintsPage), "")]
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
            Fencing = [new FencingView("fencing:1", "n1", "reboot", "failed", Markup, Markup, Markup, Markup, 1, 2)],
        });
        Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = Render<DynamicComponent>(parameters => parameters.Add(one => one.Type, type));
        page.WaitForAssertion(() => Assert.Contains(Markup, string.Concat(page.Nodes.Select(node => node.TextContent))));
        Assert.Empty(page.FindAll("[onerror]"));
    }

    [Theory]
    [InlineData("viewer", "Why")]
    [InlineData("operator", "Why Stop Move")]
    [InlineData("admin", "Add a resource Define as text Why Stop Move")]
    public async Task A_role_sees_the_buttons_that_it_may_use(string role, string buttons)
    {
        _cluster.Role = role;
        await BeginAsync();
        Assert.Equal(buttons, string.Join(' ', Render<ResourcesPage>().FindAll(".rz-button").Select(button => button.TextContent.Trim()).Distinct()));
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
        _cluster.Do("node", "standby", "n1");
        await _cluster.PublishAsync();
        page.WaitForAssertion(() => Assert.Contains("standby", page.Find("[data-node=n1]").TextContent));

        await _cluster.PublishAsync(state => state with { Condition = "down", Problems = [ApiReport.Error(ApiCodes.ClusterDown, "no ring")] });
        banners.WaitForAssertion(() => Assert.Matches("(?s)no ring.*last known state.*Start all nodes", banners.Markup));
        page.WaitForAssertion(() => Assert.Empty(page.FindAll("tbody button")));
    }

    [Fact]
    public async Task A_change_is_applied_only_after_its_preview_and_on_that_version()
    {
        await BeginAsync();
        var dialog = Dialog(ChangeForm.Of("", ChangeStep.Of("node standby", "n2")));
        dialog.WaitForAssertion(() => Assert.Contains("n2 → n1", dialog.Markup));
        Assert.Equal("pcs node standby n2\n", dialog.Find("[data-script=pcs] pre").TextContent);
        Assert.DoesNotContain("standby", _cluster.Text);

        _cluster.Do("node", "attribute", "n1", "x=1");
        await Button(dialog, "Apply").ClickAsync();
        Assert.NotNull(dialog.Find("[data-code=version-conflict]"));
        Assert.DoesNotContain("standby", _cluster.Text);

        await dialog.Find("form").SubmitAsync();
        await Button(dialog, "Apply").ClickAsync();
        Assert.NotNull(dialog.Find("[data-task=succeeded]"));
        Assert.Contains("standby=on", _cluster.Text);
    }

    [Fact]
    public async Task The_form_of_an_agent_sends_only_what_was_changed()
    {
        await BeginAsync();
        var definition = (await _cluster.Client.GetAsync<ConfigurationView>("/configuration")).Objects.First(one => one.Id == "a");
        var dialog = Dialog(new ResourceForms(Visitor.Words, Visitor.Feed.State).Parameters(Visitor.Feed.State.Resources.First(one => one.Id == "a"), definition));
        dialog.WaitForAssertion(() => Assert.Equal(FileCluster.Markup, Input(dialog, "fake").GetAttribute("value")));
        await Input(dialog, "op_sleep").InputAsync("2");
        await dialog.Find("form").SubmitAsync();
        Assert.Equal("pcs resource update a op_sleep=2\n", dialog.Find("[data-script=pcs] pre").TextContent);
    }

    [Fact]
    public async Task The_simulator_plans_a_failure_together_with_new_definitions()
    {
        await BeginAsync();
        var (page, before) = (Render<SimulatorPage>(), _cluster.Text);
        await Input(page, "What *").InputAsync("n2");
        await page.Find("form").SubmitAsync();
        Assert.Matches(@"move\s*a\s*n2 → n1", page.Find("tbody").TextContent);
        await page.Find("textarea").ChangeAsync("location never g -inf: n1");
        await Button(page, "Simulate").ClickAsync();
        Assert.Contains("a would not run", page.Find("[data-code=would-not-run]").TextContent);
        Assert.Equal(before, _cluster.Text);
    }

    [Fact]
    public async Task Problems_are_shown_in_chinese_by_their_codes()
    {
        var offline = ApiReport.Of("warning", "node-offline",
            Message.Of("problem-node-offline", $"{"n2":node} is offline."));
        var unknown = ApiReport.Of("error", "not-found", Message.Verbatim("as it is"));
        await BeginAsync(state => state with { Problems = [offline, unknown] });
        Visitor.Words = new Words("zh");
        Assert.Equal(["n2 离线。", "as it is"], Render<OverviewPage>().FindAll(".report > span:first-child").Select(report => report.TextContent));
    }

    [Fact]
    public void The_graph_puts_what_starts_later_to_the_right_and_survives_a_loop()
    {
        static ConfiguredObject Link(string kind, string id, params string[] resources) => new(id, kind, "", null!, null!, null!, resources, []);
        List<ResourceView> resources = [.. "a b c g x y".Split(' ').Select(id => new ResourceView(id, "primitive", null, null, "started", true, [], []))];
        var layout = new GraphLayout(resources, [Link("group", "g", "a", "b"), Link("order", "o", "g", "c"), Link("order", "l", "x", "y", "x")]);
        Assert.Equal(["a", "b", "c"], layout.Boxes.Where(box => box.Y == 0).OrderBy(box => box.X).Select(box => box.Resource.Id));
        Assert.Equal(5, layout.Boxes.DistinctBy(box => (box.X, box.Y)).Count());
    }

    private static IElement Button(IRenderedComponent<IComponent> part, string text) => part.FindAll("button").First(button => button.TextContent.Trim() == text);

    private static IElement Input(IRenderedComponent<IComponent> part, string label) =>
        part.Find("#" + part.FindAll("label").First(one => one.TextContent == label).GetAttribute("for"));

    private IRenderedComponent<ChangeDialog> Dialog(ChangeForm form) =>
        Render<ChangeDialog>(parameters => parameters.Add(one => one.Form, form).Add(one => one.Version, Visitor.Feed.State.Version));

    private async Task BeginAsync(Func<ClusterView, ClusterView>? change = null) => await Task.WhenAll(Visitor.BeginAsync("secret"), _cluster.PublishAsync(change));
}
