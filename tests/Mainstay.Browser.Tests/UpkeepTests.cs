using System.Formats.Tar;
using System.IO.Compression;
using System.Text.RegularExpressions;

namespace Mainstay.Browser.Tests;

/// <summary>Everyday edits, routine work and the files that an administrator takes away.</summary>
[Collection("demo")]
public sealed class UpkeepTests(Demo demo) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await demo.ResetAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Edits_are_collected_applied_as_one_and_undone()
    {
        var page = await demo.SignInAsync();
        var before = await demo.Api().GetAsync<ConfigurationExport>("/configuration/export");
        await page.VisitAsync("resources");
        await page.PressAsync("Edit: server");
        await page.OpenTabAsync("Operations");
        await page.Entry("Operations 2").GetByLabel("Timeout").FillAsync("33s");
        await page.CheckBothWidthsAsync("edit-operations");
        await page.PressAsync("Collect");
        await Expect(page.Modal()).ToHaveCountAsync(0);
        await page.PressAsync("Edit: web");
        await page.PressAsync("Move up: Members 2");
        await page.PressAsync("Collect");
        await Expect(page.Modal()).ToHaveCountAsync(0);
        Assert.Equal(before, await demo.Api().GetAsync<ConfigurationExport>("/configuration/export"));

        await page.PressAsync("Preview all");
        await Expect(page.ApplyButton()).ToBeInViewportAsync();
        await page.CheckBothWidthsAsync("preview");
        await page.ApplyAsync();
        await Expect(page.Button("Preview all")).ToHaveCountAsync(0);
        var after = await demo.Api().GetAsync<ConfigurationExport>("/configuration/export");
        Assert.Matches("(?s)timeout=33s.*group web server address", after.Text);

        await page.VisitAsync("changes");
        await page.PressAsync("Undo: " + after.Version);
        await page.ApplyAsync();
        Assert.Equal(before.Text, (await demo.Api().GetAsync<ConfigurationExport>("/configuration/export")).Text);
    }

    [Fact]
    public async Task A_start_that_fails_is_marked_in_the_plan_and_the_form_comes_back()
    {
        await demo.RunAsync("node standby", "node2", "node3");
        var page = await demo.SignInAsync();
        await page.VisitAsync("resources");
        await page.PressAsync("Add a resource");
        await page.Field("Name *").FillAsync("mail");
        await page.Field("Agent *").FillAsync("mainstay:Dummy");
        await page.GetByText("More parameters").ClickAsync();
        await page.Field("fail_start_on").FillAsync("node1");
        await page.ShootAsync("add-resource");
        await page.PressAsync("Preview");
        await Expect(page.Modal().Locator(".verdict")).ToContainTextAsync("The cluster will start mail.");
        await page.ApplyButton().ClickAsync();
        await Expect(page.Locator("[data-task=failed]")).ToBeVisibleAsync();
        await Expect(page.Locator("[data-plan=mail][data-outcome=Failed]")).ToBeVisibleAsync();
        await page.ShootAsync("failed-task");

        await page.PressAsync("Back to the form");
        await Expect(page.Field("Name *")).ToHaveValueAsync("mail");
        await page.GetByText("More parameters").ClickAsync();
        await page.Field("fail_start_on").FillAsync("");
        await page.PressAsync("Preview");
        await page.ApplyAsync();
        await Expect(page.Locator("[data-resource=mail]")).ToContainTextAsync("started");
    }

    [Fact]
    public async Task A_failure_shows_in_the_fail_counts_and_in_the_logs_of_all_nodes()
    {
        var page = await demo.SignInAsync();
        await demo.TypeAsync("service");
        await Expect(page.Locator("[data-incident=node1]")).ToContainTextAsync("server failed on node1.");
        await page.GetByRole(AriaRole.Link, new() { Name = "web", Exact = true }).ClickAsync();
        await page.OpenTabAsync("Operations");
        await demo.RunAsync("status wait", "60");
        var query = await Demo.ToolAsync(["crm_failcount", "--query", "--resource", "server", "--node", "node1"], demo.VariablesOf("node3"));
        Assert.Matches(@"value=1\b", query.Output);
        await Expect(page.GetByRole(AriaRole.Table, new() { Name = "Fail counts" })).ToContainTextAsync(new Regex(@"server\s*node1\s*1\s*INFINITY"));
        await Expect(page.GetByRole(AriaRole.Tabpanel)).ToContainTextAsync(new Regex(@"monitor every 1 s\s*\d+ ms\s*failed"));
        await SortByEachColumnAsync(page);

        await page.VisitAsync("logs");
        await page.Field("Words to search for").FillAsync("MONITOR server not running");
        await page.PressAsync("Search");
        await Expect(page.Locator("td code").Filter(new() { HasNotText = "server" })).ToHaveCountAsync(0);
        await page.CheckBothWidthsAsync("logs");
        await SortByEachColumnAsync(page);
        foreach (var node in new[] { "node1", "node2", "node3" })
        {
            await Expect(page.Locator("tbody tr").Filter(new() { HasTextRegex = new Regex($@"{node}(, node\d)*\s*mainstay-manager") }).First).ToBeVisibleAsync();
        }
    }

    [Fact]
    public async Task A_collected_member_does_not_undo_what_somebody_else_has_changed_in_its_group()
    {
        var page = await demo.SignInAsync();
        await page.VisitAsync("resources");
        await page.PressAsync("Add a resource");
        await page.Field("Name *").FillAsync("mail");
        await page.Field("Group").FillAsync("web");
        await page.Field("Agent *").FillAsync("mainstay:Dummy");
        await demo.RunAsync("resource meta", "server", "owner=other");
        await page.PressAsync("Collect");
        await page.PressAsync("Preview all");
        await Expect(page.Modal().Locator(".verdict")).ToContainTextAsync("The cluster will start mail.");
        await page.ApplyAsync();
        Assert.Matches("(?s)owner=other.*group web address server mail", (await demo.Api().GetAsync<ConfigurationExport>("/configuration/export")).Text);
    }

    [Fact]
    public async Task The_keyboard_keeps_its_place_when_a_dialog_closes()
    {
        var page = await demo.SignInAsync();
        await page.VisitAsync("resources");
        await page.Button("Edit: web").PressAsync("Enter");
        await Expect(page.Modal().Locator(":focus")).ToHaveCountAsync(1);
        await page.PressEscapeAsync();
        await Expect(page.Button("Edit: web")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task The_incident_of_a_deleted_resource_is_closed_and_leads_to_the_time_line()
    {
        await demo.RunAsync("node standby", "node2", "node3");
        var page = await demo.SignInAsync();
        await demo.DefineAsync("primitive bad ocf:mainstay:Dummy params fail_start_on=node1");
        var card = page.Locator("[data-incident]");
        await Expect(card).ToContainTextAsync("bad does not run again yet.");
        await demo.RunAsync("resource delete", "bad");
        await Expect(card).ToContainTextAsync("bad was deleted before it ran again.");
        await Expect(card).ToContainTextAsync("closed");
        await card.GetByRole(AriaRole.Link, new() { Name = "Time line" }).ClickAsync();
        await Expect(page.Locator("[data-lane=web] [data-node-bar]").First).ToBeAttachedAsync();
    }

    [Fact]
    public async Task The_incident_of_a_disabled_resource_is_closed_and_leads_to_its_log()
    {
        await demo.RunAsync("node standby", "node2", "node3");
        var page = await demo.SignInAsync();

        // The configuration lists the nodes in the order in which they have joined.
        var change = page.Locator(".change").First;
        await Expect(change).ToContainTextAsync(new Regex("demo: node[23] was put into standby and"));
        await Expect(change).ToContainTextAsync("node2 was put into standby");
        await Expect(change).ToContainTextAsync("node3 was put into standby");
        await demo.DefineAsync("primitive bad ocf:mainstay:Dummy params fail_start_on=node1");
        await demo.RunAsync("resource disable", "bad");
        var card = page.Locator("[data-incident]");
        await Expect(card).ToContainTextAsync("bad was disabled before it ran again.");
        await Expect(card).ToContainTextAsync("closed");
        await card.GetByRole(AriaRole.Link, new() { Name = "Logs" }).ClickAsync();
        await Expect(page.Field("Period")).ToHaveValueAsync("incident");
        await page.Field("Severity").SelectOptionAsync("warning");
        await page.PressAsync("Search");
        await Expect(page.Locator(".logs tbody")).ToContainTextAsync("start operation for bad");
        await Expect(page.Locator(".logs tbody tr:not(:has(.rz-badge))")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_finding_is_accepted_with_a_reason_until_somebody_ends_that()
    {
        await demo.DefineAsync("primitive blind ocf:mainstay:Dummy");
        var page = await demo.SignInAsync();
        var finding = page.Locator("[data-finding=service-unmonitored]");
        await finding.GetByText("Accept", new() { Exact = true }).ClickAsync();
        await page.Field("Reason *").FillAsync("It is <only> a test");
        await page.PressAsync("Preview");
        await page.ApplyAsync();
        await Expect(finding).ToContainTextAsync(new Regex("Accepted until .*: It is <only> a test"));

        // The warning is gone, but an acceptance is no evidence that the service runs.
        await Expect(page.Locator("header")).ToContainTextAsync("unknown");
        await page.CheckBothWidthsAsync("accepted");
        await finding.GetByText("End the acceptance").ClickAsync();
        await page.ApplyAsync();
        await Expect(page.Locator("header")).ToContainTextAsync("warning");
    }

    [Fact]
    public async Task The_chart_of_the_links_is_drawn()
    {
        var page = await demo.SignInAsync();
        await page.VisitAsync("network");
        await Expect(page.Locator(".rz-chart .rz-line-series path").First).ToHaveAttributeAsync("d", new Regex(@"M .* L "));
    }

    [Fact]
    public async Task A_backup_can_leave_out_a_node_that_is_off()
    {
        var page = await demo.SignInAsync();
        await demo.TypeAsync("off node2");
        try
        {
            await demo.UntilAsync(state => state.Nodes.Any(node => node is { Name: "node2", State: "offline" }));
            await page.VisitAsync("backup");
            await page.Field("Passphrase *").FillAsync("a long passphrase");
            await page.Field("Passphrase again *").FillAsync("a long passphrase");
            await page.PressAsync("Download a backup");
            await Expect(page.GetByRole(AriaRole.Alert).First).ToContainTextAsync("node2");
            await page.GetByLabel("Leave out nodes that do not answer").CheckAsync();
            var backup = await page.RunAndWaitForDownloadAsync(() => page.PressAsync("Download a backup"));
            Assert.Contains("is intact", (await Demo.ToolAsync(["backup", "verify", (await backup.PathAsync())!], "a long passphrase\n", [])).Output);
        }
        finally
        {
            await demo.TypeAsync("on node2");
            await demo.UntilAsync(state => state.Nodes.All(node => node.State == "online"));
        }
    }

    [Fact]
    public async Task A_drill_that_the_hosts_refuse_says_why_and_keeps_its_form()
    {
        // The demo's nodes have no systemd. RealHostTests follows a routine that runs.
        var page = await demo.SignInAsync();
        await page.VisitAsync("routines");
        await page.CheckBothWidthsAsync("routines");
        await page.PressAsync("Begin: Failover drill");
        await page.Field("Service *").SelectOptionAsync("web");
        await page.PressAsync("Preview");
        await page.ApplyButton().ClickAsync();
        await Expect(page.Modal().Locator("[data-task=failed]")).ToBeVisibleAsync();
        await Expect(page.Modal()).ToContainTextAsync("systemd does not run the node agent");
        await page.PressAsync("Back to the form");
        await Expect(page.Field("Service *")).ToHaveValueAsync("web");
    }

    [Fact]
    public async Task A_backup_and_a_report_are_downloaded()
    {
        const string Passphrase = "a long passphrase";
        var page = await demo.SignInAsync();
        await page.VisitAsync("backup");
        await page.Field("Passphrase *").FillAsync(Passphrase);
        await page.Field("Passphrase again *").FillAsync(Passphrase);
        var backup = await page.RunAndWaitForDownloadAsync(() => page.PressAsync("Download a backup"));
        var verification = await Demo.ToolAsync(["backup", "verify", (await backup.PathAsync())!], Passphrase + "\n", []);
        Assert.Contains("is intact", verification.Output);

        var report = await page.RunAndWaitForDownloadAsync(() => page.PressAsync("Download a report"));
        await using var archive = new TarReader(new GZipStream(File.OpenRead((await report.PathAsync())!), CompressionMode.Decompress));
        var names = new List<string>();
        while (await archive.GetNextEntryAsync() is { } entry) names.Add(entry.Name);
        Assert.Superset(new HashSet<string> { "report/node1/cib.xml", "report/node3/mainstay-manager.log" }, names.ToHashSet());
        Assert.Contains(await demo.Api().GetAsync<IReadOnlyList<AuditEntry>>("/audit"), entry => entry.Action == "POST /api/v1/backups");
    }

    // In a native binary, each type of a column could lack its code.
    private static async Task SortByEachColumnAsync(IPage page)
    {
        var headers = await page.Locator(".sortable th").AllAsync();
        Assert.NotEmpty(headers);
        foreach (var header in headers)
        {
            await header.Locator(".rz-column-title").ClickAsync();
            await Expect(header).ToHaveAttributeAsync("aria-sort", "ascending");
        }

        await page.Locator(".sortable [role=grid]").PressAsync("ArrowDown");
        await Expect(page.Locator(".sortable .rz-state-focused")).Not.ToHaveCountAsync(0);
    }
}
