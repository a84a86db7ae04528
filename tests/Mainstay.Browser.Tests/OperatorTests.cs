using System.Text.RegularExpressions;

namespace Mainstay.Browser.Tests;

/// <summary>A night on duty.</summary>
[Collection("demo")]
public sealed class OperatorTests(Demo demo) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await demo.ResetAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Signing_in_is_needed_and_signing_out_ends_every_tab()
    {
        var page = await demo.OpenAsync();
        await page.GotoAsync(new Uri(demo.AddressOf("node3"), "/ui/resource?id=web").AbsoluteUri);
        await page.Field("Token").FillAsync("wrong");
        await page.PressAsync("Sign in with the token");
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Wrong token or password");
        await page.CheckAsync();
        await page.Field("Token").FillAsync(demo.Token);
        await page.SignInAsync();
        await Expect(page.Locator("header")).ToContainTextAsync("demo (admin)");
        await Expect(page.Locator("h1")).ToHaveTextAsync("web");
        Assert.DoesNotContain(ApiOperation.Cookie, await page.EvaluateAsync<string>("document.cookie"));

        // As behind an address that has moved to another node.
        var secret = (await page.Context.CookiesAsync()).First(cookie => cookie.Name == ApiOperation.Cookie).Value;
        var other = await page.Context.NewPageAsync();
        await page.Context.AddCookiesAsync([new() { Name = ApiOperation.Cookie, Value = secret, Url = new Uri(demo.AddressOf("node2"), "/").AbsoluteUri, Secure = true }]);
        await other.GotoAsync(new Uri(demo.AddressOf("node2"), "/ui/nodes").AbsoluteUri);
        await other.UntilLiveAsync();
        await page.PressAsync("Sign out");
        await Expect(other).ToHaveURLAsync(new Regex("/sign-in"));
    }

    [Fact]
    public async Task A_sign_in_returns_only_to_a_page_of_the_interface()
    {
        var page = await demo.OpenAsync();
        await page.GotoAsync(new Uri(demo.AddressOf("node3"), "/ui/sign-in?next=../api/v1/state").AbsoluteUri);
        await page.Field("Token").FillAsync(demo.Token);
        await page.SignInAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Overview");
    }

    [Fact]
    public async Task A_failover_is_foretold_watched_without_a_reload_and_explained_afterwards()
    {
        var page = await demo.SignInAsync();
        await page.EvaluateAsync("window.isSamePage = true");

        // A what-if rests on the last inspection, which the open page has just requested.
        await Expect(page.Answer("resilience")).ToContainTextAsync("Yes");
        await page.PressAsync("What if it dies?: node1");
        await Expect(page.Modal().Locator(".verdict")).ToContainTextAsync("Everything would run again.");
        var planned = page.Locator("[data-plan=web] summary");
        await Expect(planned).ToContainTextAsync("node1 → ");
        var successor = Regex.Match(await planned.InnerTextAsync(), @"→ (node\d)").Groups[1].Value;
        await page.CloseDialogAsync();

        await demo.TypeAsync("off node1");
        try
        {
            await Expect(page.Locator($"[data-cell='web/{successor}'][data-condition=running]")).ToBeVisibleAsync();
            await Expect(page.Locator("[data-node=node1]")).ToContainTextAsync("offline");
            await Expect(page.Locator("header")).ToContainTextAsync("warning");
        }
        finally
        {
            await demo.TypeAsync("on node1");
        }

        await Expect(page.Locator("[data-cell='web/node1'][data-condition=running]")).ToBeVisibleAsync();
        await page.VisitAsync("fencing");
        await page.Button("Why: node1").First.ClickAsync();
        await Expect(page.Modal().Locator(".why")).ToContainTextAsync(new Regex("node1.*fenc"));
        await page.CloseDialogAsync();

        await page.VisitAsync("history");
        await Expect(page.Locator($"[data-lane=web] [data-node-bar={successor}]").Last).ToBeAttachedAsync();
        await page.Field("Filter").FillAsync("start operation for server on " + successor);
        await Expect(page.GetByRole(AriaRole.Table, new() { Name = "Events" }).Locator("tbody tr").First).ToContainTextAsync("start operation for server on " + successor);
        await page.GetByRole(AriaRole.Button, new() { NameRegex = new Regex("^From: ") }).First.ClickAsync();
        await Expect(page.GetByRole(AriaRole.Table, new() { Name = "Differences" })).ToContainTextAsync(new Regex($@"server\s*started {successor}\s*started node1"));
        await page.Button("Why: server").Last.ClickAsync();
        await Expect(page.Modal().Locator(".why")).ToContainTextAsync("runs on " + successor);
        Assert.True(await page.EvaluateAsync<bool>("window.isSamePage"));
    }

    [Fact]
    public async Task A_move_is_shown_before_it_happens_and_needs_no_mouse()
    {
        await demo.RunAsync("resource defaults update", "resource-stickiness=100");
        var page = await demo.SignInAsync(options: new() { Permissions = ["clipboard-read", "clipboard-write"] });
        await page.VisitAsync("resources");
        await TabToAsync(page, page.Field("Select: web"));
        await page.Keyboard.PressAsync("Space");
        await TabToAsync(page, page.Button("Move: web"), "Shift+Tab");
        await page.Keyboard.PressAsync("Enter");
        await TabToAsync(page, page.Field("Node *"));
        await page.Keyboard.PressAsync("ArrowDown");
        await TabToAsync(page, page.Button("Preview"));
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Modal().GetByRole(AriaRole.Heading, new() { Name = "What will happen" })).ToBeFocusedAsync();
        await Expect(page.Modal()).ToContainTextAsync("node1 → node3");
        await page.CheckAsync();
        Assert.Equal("node1", Demo.Place(await demo.Api().GetAsync<ClusterView>("/state")));

        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.PressAsync("End");
        await page.Keyboard.PressAsync("Enter");
        await TabToAsync(page, page.Button("Copy: pcs"));
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Button("Copy: pcs")).ToHaveTextAsync("Copied");
        Assert.Equal("pcs resource move web node3\n", await page.EvaluateAsync<string>("navigator.clipboard.readText()"));
        await TabToAsync(page, page.ApplyButton());
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("[data-task=succeeded]")).ToBeVisibleAsync();
        await Expect(page.Locator("[data-plan=web][data-outcome=Done]")).ToBeVisibleAsync();
        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Modal()).ToHaveCountAsync(0);
        await Expect(page.Locator("[data-place=web]")).ToHaveTextAsync("node3");
        Assert.Empty((await demo.Api().GetAsync<ClusterView>("/state")).Problems);
    }

    [Fact]
    public async Task A_lost_connection_is_shown_and_the_page_goes_on_where_it_was()
    {
        var (page, lines, isCut) = (await demo.OpenAsync(), new List<IWebSocketRoute>(), false);
        await page.RouteWebSocketAsync(new Regex("_blazor"), line => lines.AddRange([line, line.ConnectToServer()]));
        await page.RouteAsync(new Regex("/api/|_blazor"), route => isCut ? route.AbortAsync() : route.ContinueAsync());
        await page.SignInAsync();
        await page.VisitAsync("resources");
        await page.Field("Filter").FillAsync("server");
        await Expect(page.Locator("[data-place=fence]")).ToHaveCountAsync(0);

        isCut = true;
        foreach (var line in lines.ToList()) await line.CloseAsync(new() { Code = 4000 });
        await Expect(page.GetByText("The connection to node")).ToBeVisibleAsync();
        await demo.RunAsync("node standby", "node1");
        var place = Demo.Place(await demo.UntilAsync(state => Demo.Place(state) is "node2" or "node3"))!;
        await Expect(page.Locator("[data-place=server]")).ToHaveTextAsync("node1");

        isCut = false;
        await Expect(page.Locator("[data-place=server]")).ToHaveTextAsync(place);
        await Expect(page.GetByText("The connection to node")).ToBeHiddenAsync();
        await Expect(page.Field("Filter")).ToHaveValueAsync("server");
    }

    [Fact]
    public async Task The_page_of_a_node_that_loses_power_comes_back_signed_in()
    {
        var page = await demo.SignInAsync("node2");
        await demo.TypeAsync("off node2");
        await Expect(page.GetByText("The connection to node")).ToBeVisibleAsync();
        await Expect(page.Locator("#lost")).ToContainTextAsync(new Regex(@"\d\d:\d\d:\d\d\s*The connection to node2"));
        await Expect(page.Answer("running")).ToBeHiddenAsync();
        var elsewhere = new Uri(demo.AddressOf("node3"), "/ui/").AbsoluteUri;
        await Expect(page.GetByText("Open this page on node3")).ToHaveAttributeAsync("href", elsewhere);
        await page.CheckBothWidthsAsync("8-serving-node-lost");
        await demo.UntilAsync(state => state.Nodes[1].State == "offline");
        await demo.TypeAsync("on node2");
        await Expect(page.GetByText("The connection to node")).ToBeHiddenAsync();
        await page.UntilLiveAsync();
        await Expect(page.Locator("header")).ToContainTextAsync("healthy");
    }

    [Fact]
    public async Task A_cluster_that_is_down_shows_what_it_knew_and_is_started_from_the_page()
    {
        var page = await demo.SignInAsync();
        await page.VisitAsync("nodes");
        await page.PressAsync("Stop all nodes");
        await Expect(page.Modal()).ToContainTextAsync(new Regex("will stop .*web"));
        await page.ApplyAsync();
        await Expect(page.Locator("main")).ToContainTextAsync(new Regex("demo stopped the cluster on node3 at.*last known state", RegexOptions.Singleline));
        await page.ReloadAsync();
        await page.UntilLiveAsync();
        await page.VisitAsync("resources");

        // The node may have left before or after the server was stopped.
        await Expect(page.Locator("[data-resource=server]")).ToContainTextAsync(new Regex("started|pending|stopped"));
        await page.CheckAsync();

        await page.PressAsync("Start all nodes");
        await page.ApplyAsync();
        await Expect(page.Locator("header")).ToContainTextAsync("healthy");
        await Expect(page.Locator("[data-resource=server]")).ToContainTextAsync("started");
    }

    private static async Task TabToAsync(IPage page, ILocator target, string key = "Tab")
    {
        await Expect(target).ToBeVisibleAsync();
        for (var presses = 0; presses < 60 && !await target.EvaluateAsync<bool>("one => one === document.activeElement"); presses++) await page.Keyboard.PressAsync(key);
        await Expect(target).ToBeFocusedAsync();
    }
}
