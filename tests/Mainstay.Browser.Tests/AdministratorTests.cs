using System.Text.RegularExpressions;

namespace Mainstay.Browser.Tests;

/// <summary>Changes of the configuration.</summary>
[Collection("demo")]
public sealed class AdministratorTests(Demo demo) : IAsyncLifetime
{
    private const string Home = "location-web-node1-10";

    public async ValueTask InitializeAsync() => await demo.ResetAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_constraint_with_an_error_is_refused_with_the_form_kept_and_then_mended()
    {
        await demo.RunAsync("constraint location", "web", "rule", "constraint-id=r", "score=5", "#uname eq node2");
        var (page, version) = (await demo.SignInAsync(), (await demo.Api().GetAsync<ClusterView>("/state")).Version);
        await page.VisitAsync("constraints");
        await page.PressAsync("Edit: r");
        await Expect(page.Locator("[data-rule]")).ToContainTextAsync("holds now for: node2");
        await page.Field("Value").FillAsync("node3");
        await Expect(page.Locator("[data-rule]")).ToContainTextAsync("holds now for: node3");
        await page.Field("Score").FillAsync("much");
        await page.PressAsync("Preview");
        await Expect(page.Modal().GetByRole(AriaRole.Alert).First).ToContainTextAsync("much");
        await page.CheckAsync();
        Assert.Equal(version, (await demo.Api().GetAsync<ClusterView>("/state")).Version);

        await page.Field("Score").FillAsync("500");
        await page.PressAsync("Preview");
        await Expect(page.Modal()).ToContainTextAsync(new Regex(@"node1 → node3.*\+500 on node3", RegexOptions.Singleline));
        await page.ApplyAsync();
        await Expect(page.GetByRole(AriaRole.Table)).ToContainTextAsync("web prefers a node where #uname eq node3 (score 500).");
        await demo.UntilAsync(state => Demo.Place(state) == "node3");
    }

    [Fact]
    public async Task Of_two_administrators_the_second_sees_the_first_ones_change_before_anything_is_overwritten()
    {
        var (ann, bob) = (await demo.SignInAsync("node2"), await demo.SignInAsync("node3"));
        foreach (var (page, score) in new[] { (ann, "20"), (bob, "30") })
        {
            await page.VisitAsync("constraints");
            await page.PressAsync("Edit: " + Home);
            await page.Field("Score").FillAsync(score);
            await page.PressAsync("Preview");
            await Expect(page.ApplyButton()).ToBeVisibleAsync();
        }

        await ann.ApplyAsync();
        await bob.ApplyButton().ClickAsync();
        await Expect(bob.Modal()).ToContainTextAsync("Somebody else has changed the same fields");
        await Expect(bob.Modal().Locator("tbody")).ToContainTextAsync(new Regex(@"score\s*20\s*30"));
        await Expect(ann.GetByRole(AriaRole.Table)).ToContainTextAsync("web prefers node1 (score 20).");

        await bob.PressAsync("Preview with my values");
        await Expect(bob.Modal().Locator(".difference")).ToContainTextAsync($"-location {Home} web 20: node1");
        await bob.ApplyAsync();
        await Expect(ann.GetByRole(AriaRole.Table)).ToContainTextAsync("web prefers node1 (score 30).");
    }

    [Fact]
    public async Task A_change_on_trial_outlives_its_page_and_is_taken_back()
    {
        var page = await demo.SignInAsync();
        await page.PressAsync("Standby: node1");
        await page.GetByLabel("Roll back if an operation fails").CheckAsync();
        await page.ApplyButton().ClickAsync();
        await Expect(page.Locator("[data-task=on-trial]")).ToBeVisibleAsync();
        await page.ReloadAsync();
        await Expect(page.Locator("[data-node=node1]")).ToContainTextAsync("standby");
        await page.PressAsync("Roll back");
        await Expect(page.Locator("[data-task=taken-back]")).ToBeVisibleAsync();
        await Expect(page.Locator("[data-node=node1]")).Not.ToContainTextAsync("standby");
    }

    [Fact]
    public async Task The_fencing_wizard_asks_the_questions_of_its_command_and_outlives_its_page()
    {
        var folder = (await demo.Api().GetAsync<ConfigurationView>("/configuration")).Objects.First(one => one.Id == "fence").Parameters["directory"];
        await demo.RunAsync("property set", "stonith-enabled=false");
        await demo.RunAsync("stonith delete", "fence");
        var page = await demo.SignInAsync();
        await page.VisitAsync("wizards");
        await page.PressAsync("Begin: Set up fencing");
        await page.PressAsync("Continue");
        await page.Field("Method or fence agent *").FillAsync("fence_mainstay_process");
        await page.CheckBothWidthsAsync("fencing-choice");
        await page.PressAsync("Continue");
        await AnswerAsync("(directory)", folder);
        foreach (var node in new[] { "node1", "node2", "node3" }) await AnswerAsync("Plug of " + node, node);
        await Expect(page.Locator("[data-asks=plan]")).ToContainTextAsync("Switch fencing on");
        await Expect(page.Modal()).ToContainTextAsync("The login works");
        await page.CheckBothWidthsAsync("fencing-plan");
        Assert.DoesNotContain((await demo.Api().GetAsync<ClusterView>("/state")).Resources, resource => resource.Kind == "fence-device");

        await page.ReloadAsync();
        await page.UntilLiveAsync();
        await page.PressAsync("Carry the plan out");
        await Expect(page.Locator("[data-asks=yes-no]")).ToContainTextAsync("Prove it now?");
        await page.CheckBothWidthsAsync("fencing-banner");
        await page.PressAsync("No");
        await demo.UntilAsync(state => state.Resources.Any(resource => resource is { Kind: "fence-device", State: "started" }));

        async Task AnswerAsync(string question, string answer)
        {
            await Expect(page.GetByLabel(question)).ToBeFocusedAsync();
            await page.Keyboard.TypeAsync(answer + "\n");
        }
    }

    [Fact]
    public async Task The_form_of_a_device_tests_it_before_it_is_made()
    {
        var folder = (await demo.Api().GetAsync<ConfigurationView>("/configuration")).Objects.First(one => one.Id == "fence").Parameters["directory"];
        var page = await demo.SignInAsync();
        await page.VisitAsync("fencing");
        await page.PressAsync("Add a device by hand");
        await page.Field("Name *").FillAsync("second");
        await page.Field("Agent *").FillAsync("stonith:fence_mainstay_process");
        await page.Field("directory *").FillAsync(folder + "/nowhere");
        await page.PressAsync("Preview");
        await Expect(page.Modal().GetByRole(AriaRole.Alert).First).ToContainTextAsync("device 'second' reports that node1 is off, but it runs");
        await page.Field("directory *").FillAsync(folder);
        await page.PressAsync("Preview");
        await Expect(page.Locator("[data-output]")).ToContainTextAsync("node2: power is on");
        await page.OpenTabAsync("Commands");
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByRole(AriaRole.Link, new() { Name = "Download" }).ClickAsync());
        Assert.StartsWith("primitive second stonith:fence_mainstay_process", await File.ReadAllTextAsync((await download.PathAsync())!));
        await page.ApplyAsync();
        await page.PressAsync("Test: second");
        await Expect(page.Locator("[data-task=succeeded]")).ToContainTextAsync("node3: power is on");
    }

    [Fact]
    public async Task A_token_is_made_and_shows_a_cluster_beside_this_one()
    {
        var page = await demo.SignInAsync();
        await page.VisitAsync("access");
        await page.Field("Name of the token *").FillAsync("fleet");
        await page.PressAsync("Create a token");
        var token = await page.Locator(".script pre").InnerTextAsync();
        await page.VisitAsync("audit");
        await Expect(page.GetByRole(AriaRole.Table, new() { Name = "Audit log" })).ToContainTextAsync("POST /api/v1/tokens fleet: read");

        await page.VisitAsync("clusters");
        await page.Field("Name *").FillAsync("twin");
        await page.Field("Addresses of its nodes *").FillAsync(demo.AddressOf("node2").GetLeftPart(UriPartial.Authority));
        await page.Field("Certificate fingerprints of its nodes").FillAsync(await demo.FingerprintAsync("node2"));
        await page.Field("Token *").FillAsync(token);
        await page.PressAsync("Add");
        await Expect(page.Locator("[data-cluster=twin]")).ToContainTextAsync("3 / 3 nodes online");
        await page.VisitAsync("access");
        await page.PressAsync("Delete: fleet");
        await Expect(page.Modal()).ToContainTextAsync("Nobody can bring the token back.");
        Assert.Contains(await demo.Api().GetAsync<IReadOnlyList<TokenView>>("/tokens"), kept => kept.Name == "fleet");
        await page.PressAsync("Revoke the token fleet");
        await page.VisitAsync("clusters");
        await Expect(page.Locator("[data-cluster=twin]")).ToContainTextAsync("unreachable");
        await page.PressAsync("Delete: twin");
        await page.ApplyButton().ClickAsync();
        await Expect(page.Locator("[data-cluster=twin]")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task The_whole_configuration_is_edited_as_text_and_searched()
    {
        var page = await demo.SignInAsync();
        await page.VisitAsync("configuration");
        await page.PressAsync("Edit");
        var text = await page.Field("Definition *").InputValueAsync();
        var addition = "primitive mail ocf:mainstay:Dummy params fake=needle op monitor interval=10s";
        await page.Field("Definition *").FillAsync(text.Replace($"location {Home} web 10: node1", addition));
        await page.PressAsync("Preview");
        await Expect(page.Locator("[data-deletions]")).ToHaveTextAsync($"The constraint {Home} will be deleted.");
        await page.CheckBothWidthsAsync("deletion");
        await page.ApplyAsync();

        await page.Field("Search all objects").FillAsync("needle");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("mark")).ToHaveTextAsync("needle");
        await page.CheckAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "mail" }).ClickAsync();
        await Expect(page.Locator(".facts")).ToContainTextAsync("fake=needle");
    }

    [Theory]
    [InlineData("en-US", ColorScheme.Light, 1200, "Overview")]
    [InlineData("zh-CN", ColorScheme.Dark, 360, "概览")]
    public async Task Every_page_is_accessible_fits_its_window_and_needs_only_its_node(string locale, ColorScheme scheme, int width, string overview)
    {
        await demo.RunAsync("node attribute", "node1", "rack=<img src=x onerror=alert(1)>");
        var page = await demo.OpenAsync(options: new() { Locale = locale, ColorScheme = scheme, ViewportSize = new() { Width = width, Height = 760 } });
        var faults = new List<string>();
        page.Console += (_, message) => faults.AddRange(message.Type == "error" ? [message.Text] : []);
        page.Request += (_, request) => faults.AddRange(new Uri(request.Url).Authority == demo.AddressOf("node3").Authority ? [] : [request.Url]);
        await page.SignInAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync(overview);
        (string Path, string Loaded)[] pages =
        [
            ("", "[data-cell]"), ("nodes", "[data-host]"), ("resources", "tbody"), ("constraints", "tbody"), ("fencing", "tbody"), ("network", ".rz-chart svg"),
            ("properties", "tbody"), ("access", "tbody"), ("alerts", "h1"), ("history", ".timeline"), ("simulator", "select"), ("wizards", ".panel"),
            ("clusters", "[data-cluster]"), ("logs", "td code"), ("routines", ".panel"), ("changes", "tbody"), ("backup", "main form"),
            ("audit", "td code"), ("configuration", "pre"),
        ];
        Assert.Equal(pages.Length, await page.Locator("nav a").CountAsync());
        foreach (var (path, loaded) in pages)
        {
            await page.VisitAsync(path);
            await Expect(page.Locator(loaded).First).ToBeVisibleAsync();
            await page.ShootAsync($"page-{path}-{locale}");
            await page.CheckAsync();
        }

        await page.VisitAsync("resources");
        await page.Locator("select").SelectOptionAsync("graph");
        await Expect(page.Locator("[data-graph] a")).ToHaveCountAsync(2);
        await page.CheckAsync();
        await page.Locator(".graph a[href$=web]").ClickAsync();
        await page.Locator("tbody a[href$=address]").ClickAsync();
        await Expect(page.Locator(".why")).ToContainTextAsync(locale == "en-US" ? "runs on node1" : "在 node1 上运行");
        await Expect(page.Locator("[data-lane=web]")).ToBeVisibleAsync();
        await page.ShootAsync("resource-" + locale);
        await page.CheckAsync();
        await page.GetByRole(AriaRole.Tab).Nth(1).ClickAsync();
        await Expect(page.GetByRole(AriaRole.Tabpanel).Locator("tbody")).ToContainTextAsync("node1");
        await page.ShootAsync("operations-" + locale);
        await page.CheckAsync();
        await page.VisitAsync("nodes");
        await page.GetByRole(AriaRole.Link, new() { Name = "node1" }).ClickAsync();
        await Expect(page.Locator("main")).ToContainTextAsync("<img src=x");
        await Expect(page.Locator("[data-host]")).ToBeVisibleAsync();
        await page.Locator(".menu summary").ClickAsync();
        await page.ShootAsync("node-" + locale);
        await page.CheckAsync();

        // The pointer may rest on any kind of button.
        foreach (var kind in new[] { "rz-primary", "rz-danger" })
        {
            await page.Locator($"main .rz-button.{kind}").First.HoverAsync();
            await page.CheckAsync();
        }

        Assert.Empty(faults);

        if (width < 800) await page.Locator("[data-menu]").ClickAsync();
        await page.Locator("[data-switch-theme]").ClickAsync();
        await Expect(page.Locator("html")).ToHaveAttributeAsync("data-theme", scheme == ColorScheme.Dark ? "light" : "dark");
        await page.UntilLiveAsync();
        if (width < 800) await page.Locator("[data-menu]").ClickAsync();
        await page.Locator("[data-language]").ClickAsync();
        await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", locale == "en-US" ? "zh" : "en");
    }
}
