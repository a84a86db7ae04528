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
        await Expect(page.Button("Apply")).ToBeInViewportAsync();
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
        await page.PressAsync("Apply");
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
        var count = Regex.Match(query.Output, @"value=([1-9]\d*)");
        Assert.True(count.Success, query.Output);
        await Expect(page.GetByRole(AriaRole.Table, new() { Name = "Fail counts" })).ToContainTextAsync(new Regex($@"server\s*node1\s*{count.Groups[1]}\s*INFINITY"));
        await Expect(page.GetByRole(AriaRole.Tabpanel)).ToContainTextAsync(new Regex(@"monitor every 1 s\s*\d+ ms\s*failed"));

        await page.VisitAsync("logs");
        await page.Field("Words to search for").FillAsync("MONITOR server not running");
        await page.PressAsync("Search");
        await Expect(page.Locator("td code").Filter(new() { HasNotText = "server" })).ToHaveCountAsync(0);
        foreach (var node in new[] { "node1", "node2", "node3" })
        {
            await Expect(page.Locator("tbody tr").Filter(new() { HasTextRegex = new Regex($@"\d\s*{node}\s*mainstay-manager") }).First).ToBeVisibleAsync();
        }
    }

    [Fact]
    public async Task A_drill_that_the_hosts_refuse_says_why_and_keeps_its_form()
    {
        // The demo's nodes have no systemd. The lab's script rolling.txt has a routine that runs.
        var page = await demo.SignInAsync();
        await page.VisitAsync("routines");
        await page.CheckBothWidthsAsync("routines");
        await page.PressAsync("Begin: Failover drill");
        await page.Field("Service *").SelectOptionAsync("web");
        await page.PressAsync("Preview");
        await page.PressAsync("Apply");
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
}
