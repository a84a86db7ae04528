using System.Text.RegularExpressions;

namespace Mainstay.Browser.Tests;

/// <summary>
/// What the first screen says of a cluster with 40 resources when something is wrong. <see cref="OpenIdTests"/> has the
/// situation of a user without rights, and <see cref="RealHostTests"/> has those with watchdogs, links and an arbiter.
/// </summary>
[Collection("demo")]
public sealed class SituationTests(Demo demo) : IAsyncLifetime
{
    private static readonly string[] s_groups = ["billing", "crm", "erp", "files", "git", "ldap", "reports", "shop", "smtp", "wiki"];

    // With the demo's own three, these are 40 primitives.
    private static string Definitions => string.Concat(s_groups.Select(Group)) + """
        primitive db ocf:test:Database op monitor interval=1h op monitor interval=2h role=Promoted
        clone db-clone db meta promotable=true
        primitive ping ocf:mainstay:Dummy op monitor interval=1h
        clone ping-clone ping
        primitive backup ocf:mainstay:Dummy op monitor interval=1h
        primitive cache ocf:mainstay:Dummy op monitor interval=1h
        primitive dns ocf:mainstay:Dummy op monitor interval=1h
        primitive ntp ocf:mainstay:Dummy op monitor interval=1h
        primitive proxy ocf:mainstay:Dummy op monitor interval=1h
        location db-home db-clone role=Promoted rule 1000: #uname eq node2
        location ldap-home ldap 100: node1
        colocation shop-with-db inf: shop db-clone:Promoted
        colocation wiki-with-files inf: wiki files
        colocation dns-without-ntp -100: dns ntp
        order db-before-shop Mandatory: db-clone:promote shop:start
        order files-before-wiki Mandatory: files wiki
        order reports-last Optional: ( erp crm billing ) reports
        """;

    public async ValueTask InitializeAsync()
    {
        await demo.ResetAsync();
        foreach (var node in new[] { "node1", "node2", "node3" }) await demo.RunAsync("node attribute", node, "master-db=10");
        Assert.Equal(TaskStates.Succeeded, (await demo.DefineAsync(Definitions)).State);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_sound_cluster_has_three_good_answers_and_the_loss_of_a_node_stays_on_the_screen_until_it_is_acknowledged()
    {
        var page = await demo.SignInAsync();
        await Expect(page.Answer("running")).ToContainTextAsync(new Regex(@"Yes\s*18 running"));
        await Expect(page.Answer("resilience")).ToContainTextAsync("Yes");
        await Expect(page.Answer("lately")).ToContainTextAsync("No new incident");
        await page.CheckBothWidthsAsync("0-sound");
        await Expect(page.Locator("[data-node=node3]")).ToBeInViewportAsync(new() { Ratio = 1 });
        await page.PressAsync("What if it dies?: node2");
        await Expect(page.Locator("[data-plan=shop]")).ToHaveCountAsync(1);
        await page.CheckBothWidthsAsync("0-what-if");
        await page.CloseDialogAsync();
        await page.PressAsync("Standby: node2");
        await Expect(page.Locator("[data-plan=db-clone]")).ToContainTextAsync(new Regex(@"promote\s*node[13]"));
        await page.CheckBothWidthsAsync("0-preview");
        await page.PressAsync("Cancel");

        await demo.TypeAsync("off node2");
        await Expect(page.Locator("[data-node=node2]")).ToContainTextAsync("offline");
        await Expect(page.Locator("[data-incident=node2]")).ToContainTextAsync("recovered");
        await demo.TypeAsync("on node2");
        await Expect(page.Locator("header")).ToContainTextAsync("healthy");
        await Expect(page.Locator("[data-incident=node2]")).ToContainTextAsync(new Regex(@"node2 was lost.*fenced node2 in.*ran on node\d after", RegexOptions.Singleline));
        await Expect(page.Answer("lately")).ToContainTextAsync("One incident");
        await page.CheckBothWidthsAsync("6-after-a-failover");
        await page.RequireSameAsNewPageAsync();

        var other = await demo.SignInAsync("node1");
        await Expect(other.Locator("[data-incident=node2]")).ToBeVisibleAsync();
        await page.PressAsync("Acknowledge: node2 was lost.");
        await Expect(page.Answer("lately")).ToContainTextAsync("All incidents are acknowledged.");
        await Expect(other.Locator("[data-incident=node2]")).ToHaveCountAsync(0);

        await page.VisitAsync("history");
        await Expect(page.Locator("[data-lane=shop] .break").First).ToBeAttachedAsync();
        await page.CheckBothWidthsAsync("6-time-line");
        await Expect(page.Locator("[data-cause=node2] .was-lost").Last).ToBeAttachedAsync();
        await Expect(page.Locator("[data-cause=node2] .fencing").Last).ToBeAttachedAsync();
        var lane = page.Locator("[data-lane=shop]");
        await lane.DragToAsync(lane, new() { TargetPosition = new() { X = 900, Y = 5 } });
        await Expect(page.Button("Zoom out")).ToBeEnabledAsync();
        await page.VisitAsync("resources");
        await page.Field("View").SelectOptionAsync("graph");
        await Expect(page.Locator("[data-graph] > .Order")).ToHaveCountAsync(5);
        await Expect(page.Locator("[data-graph] > .Apart")).ToHaveCountAsync(1);
        await page.CheckBothWidthsAsync("0-graph");
    }

    [Fact]
    public async Task Without_two_hosts_their_resources_count_as_unknown()
    {
        // The cluster could fence node1 before the second power cut, and would then know that its resources are down.
        await demo.RunAsync("stonith update", "fence", "pcmk_host_list=node2 node3");
        var page = await demo.SignInAsync();
        await demo.TypeAsync("off node1\noff node2");
        try
        {
            await Expect(page.Locator("[data-emergency] [data-finding=no-quorum]")).ToBeAttachedAsync();
            await Expect(page.Locator("[data-cell='web/node1']")).ToHaveAttributeAsync("data-condition", "unknown");
            await Expect(page.Answer("running")).ToContainTextAsync(new Regex(@"Unknown.*\d+ unknown", RegexOptions.Singleline));
            await Expect(page.Locator("[data-question] [data-verdict=good]")).ToHaveCountAsync(0);
            await Expect(page.Answer("lately")).ToContainTextAsync("incident");
            await page.CheckBothWidthsAsync("1-two-hosts-off");
            await page.RequireSameAsNewPageAsync();

            await page.PressAsync("Continue with node3 alone");
            await Expect(page.Modal()).ToContainTextAsync("node3 will get quorum without node1 and node2.");
            await Expect(page.ApplyButton()).ToBeDisabledAsync();
            await page.Field("Type node1 node2 to confirm").FillAsync("node1 node2");
            await Expect(page.ApplyButton()).ToBeEnabledAsync();
            await page.CheckBothWidthsAsync("1-continue-alone");
            await page.ApplyAsync();
            await Expect(page.Locator("[data-node=node2]")).ToContainTextAsync("offline");
            await Expect(page.Button("Confirm that it is off: node1")).ToBeVisibleAsync();
        }
        finally
        {
            // With node1 the cluster has its quorum in any case, and fences node2. Until node1 has joined, its fencing is due too,
            // and would succeed as soon as the next test restores the device.
            await demo.TypeAsync("on node1");
            await demo.UntilAsync(state => state.Nodes.Any(member => member is { Name: "node1", State: "online" }));
            await PowerOnAfterFencingAsync("node2");
        }
    }

    [Fact]
    public async Task A_lost_node_that_cannot_be_fenced_is_confirmed_from_the_band_and_the_incident_says_so()
    {
        await demo.RunAsync("stonith update", "fence", "pcmk_reboot_action=broken");
        var page = await demo.SignInAsync(options: new() { ViewportSize = new() { Width = 390, Height = 844 } });
        await demo.TypeAsync("off node1");
        try
        {
            var card = page.Locator("[data-incident=node1]");
            await Expect(card).ToContainTextAsync(new Regex(@"Fencing of node1.* failed \d+ times"));
            await Expect(page.Button("Confirm that it is off: node1")).ToBeInViewportAsync(new() { Ratio = 1 });
            await Expect(page.Answer("running")).ToHaveAttributeAsync("data-verdict", "error");
            await page.CheckBothWidthsAsync("3-lost-and-unfenced");
            await page.VisitAsync("nodes");
            await Expect(page.Locator("main")).ToContainTextAsync("The host does not answer.");
            await page.CheckBothWidthsAsync("3-nodes");

            await page.Locator(".ways").GetByText("Confirm that it is off").ClickAsync();
            await Expect(page.Modal().Locator(".verdict")).ToContainTextAsync("Nobody will switch node1 off.");
            await Expect(page.Locator("[data-plan=node1]")).ToHaveCountAsync(0);
            await Expect(page.Button("Declare node1 off")).ToBeDisabledAsync();
            await page.Field("Type node1 to confirm").FillAsync("node1");
            await Expect(page.ApplyButton()).ToBeEnabledAsync();
            await page.CheckBothWidthsAsync("3-confirm");
            await page.ApplyAsync();

            await page.VisitAsync("");
            await Expect(card).ToContainTextAsync(
                new Regex(@"failed \d+ times.*demo confirmed at \S+ that node1 was off"));
            await Expect(card).Not.ToContainTextAsync("The cluster fenced");
            await Expect(page.Locator("[data-emergency]")).ToHaveCountAsync(0);
            await page.CheckBothWidthsAsync("3-confirmed");
            await page.RequireSameAsNewPageAsync();
        }
        finally
        {
            var repair = ChangeStep.Of("stonith update", "fence", "pcmk_reboot_action=");
            await demo.Api().RunAsync(new ChangeRequest { Version = "*", Steps = [repair] });
            await PowerOnAfterFencingAsync("node1");
        }
    }

    [Fact]
    public async Task A_node_whose_stop_and_fencing_fail_is_up_and_the_primary_elsewhere_is_sound()
    {
        await demo.RunAsync("stonith update", "fence", "pcmk_host_list=node2 node3");
        await demo.DefineAsync("primitive stuck ocf:mainstay:Dummy params op_sleep=2 op stop timeout=1s\nlocation stuck-home stuck inf: node1");
        var page = await demo.SignInAsync();
        await demo.Api().PostAsync<ChangeRequest, TaskView>("/tasks", new() { Version = "*", Steps = [ChangeStep.Of("resource disable", "stuck")] });
        try
        {
            await Expect(page.Locator("[data-finding=node-unclean]")).ToContainTextAsync(new Regex("node1 is up, but it must be fenced.*stop of stuck", RegexOptions.Singleline));
            await Expect(page.Locator("[data-cell='db-clone/node2']")).ToHaveAttributeAsync("data-condition", "promoted");
            await Expect(page.Locator("[data-cell='web/node1']")).ToHaveAttributeAsync("data-condition", "running");
            await Expect(page.Locator("[data-incident=node1]")).ToContainTextAsync(new Regex("The stop operation failed: timed out.*Fencing of node1.* failed", RegexOptions.Singleline));
            await Expect(page.Button("Start: node1")).ToHaveCountAsync(0);
            await Expect(page.Button("Confirm that it is off: node1")).ToHaveCountAsync(0);
            await page.CheckBothWidthsAsync("2-stop-and-fencing-failed");
            await page.RequireSameAsNewPageAsync();
        }
        finally
        {
            await demo.DefineAsync($"primitive fence stonith:fence_mainstay_process params directory={demo.Folder} pcmk_host_list=\"node1 node2 node3\"");
            await PowerOnAfterFencingAsync("node1");
        }
    }

    [Fact]
    public async Task Services_that_a_colocation_or_a_failed_start_keeps_down_are_red_with_time_and_cause()
    {
        var page = await demo.SignInAsync();
        await demo.RunAsync("resource disable", "files");
        await Expect(page.Answer("running")).ToContainTextAsync(new Regex(@"No\s*Down.*wiki"));
        await Expect(page.Locator("[data-service]").First).ToHaveAttributeAsync("data-service", "wiki");
        await Expect(page.Locator("[data-emergency] .cause")).ToContainTextAsync("files is disabled, and others need it.");
        await page.CheckBothWidthsAsync("4-colocation");
        await page.RequireSameAsNewPageAsync();

        await demo.DefineAsync("""
            primitive smtp-disk ocf:mainstay:Dummy params fail_start_on=node1 op monitor interval=1h
            location smtp-only smtp rule -inf: #uname ne node1
            order ldap-after-smtp Mandatory: smtp ldap
            """);
        await Expect(page.Answer("running")).ToContainTextAsync(new Regex(@"Down since \d\d:\d\d:\d\d: ldap, smtp and wiki\."));
        await Expect(page.Answer("running")).ToHaveAttributeAsync("data-verdict", "error");
        await Expect(page.Locator("[data-finding=operation-failed]")).ToHaveCountAsync(0);
        await Expect(page.Locator("[data-emergency] .cause")).ToContainTextAsync("The start of smtp-disk has failed");
        await page.CheckBothWidthsAsync("5-start-fails");
        await page.RequireSameAsNewPageAsync();
    }

    [Fact]
    public async Task A_forgotten_maintenance_is_on_every_page_and_is_the_way_out_after_the_loss_of_a_node()
    {
        var page = await demo.SignInAsync();
        await page.Locator("[data-service=shop] button").ClickAsync();
        await Expect(page.Modal()).ToContainTextAsync("Does it run? Yes");
        await page.CheckBothWidthsAsync("8-facts");
        await page.CloseDialogAsync();

        await demo.RunAsync("property set", "maintenance-mode=true");
        await Expect(page.Answer("running")).ToContainTextAsync("Unknown");
        await Expect(page.Locator("[data-maintenance]")).ToContainTextAsync("The cluster is in maintenance");
        await Expect(page.Locator(".matrix tbody .good")).ToHaveCountAsync(0);
        await page.CheckBothWidthsAsync("8-maintenance");

        await demo.TypeAsync("off node1");
        try
        {
            await Expect(page.Locator("[data-emergency] .cause")).ToContainTextAsync("node1 is lost. The cluster is in maintenance");
            await Expect(page.Button("Confirm that it is off: node1")).ToHaveCountAsync(0);
            await page.CheckBothWidthsAsync("8-lost-in-maintenance");
            await page.RequireSameAsNewPageAsync();
            await page.Locator(".ways").GetByRole(AriaRole.Button, new() { Name = "End maintenance" }).ClickAsync();
            await page.ApplyAsync();
            await Expect(page.Answer("running")).ToContainTextAsync("Yes");
        }
        finally
        {
            await demo.RunAsync("property set", "maintenance-mode=false");
            await PowerOnAfterFencingAsync("node1");
        }
    }

    [Fact]
    public async Task A_cluster_that_was_stopped_in_order_is_grey_and_names_who_did_it()
    {
        var page = await demo.SignInAsync();
        await demo.Api().RunAsync(new ChangeRequest { Steps = [ChangeStep.Of("cluster stop").With("all")] });
        await Expect(page.Locator("main")).ToContainTextAsync("demo stopped the cluster on node3 at");
        await Expect(page.Locator("header")).ToContainTextAsync("stopped");
        await Expect(page.Locator("[data-node=node1]")).ToHaveTextAsync("unknown");
        await Expect(page.Locator(".matrix :is(.good, .error, .warning)")).ToHaveCountAsync(0);
        await page.CheckBothWidthsAsync("7-stopped");
        await page.RequireSameAsNewPageAsync();
    }

    private async Task PowerOnAfterFencingAsync(string node)
    {
        await demo.UntilAsync(state => state.Nodes.Any(member => member.Name == node && member.State == "offline"));
        await demo.TypeAsync($"on {node}");
        await demo.UntilAsync(state => state.Nodes.Any(member => member.Name == node && member.State == "online"));
    }

    private static string Group(string name) => $"""
        primitive {name}-disk ocf:mainstay:Dummy op monitor interval=1h
        primitive {name}-ip ocf:mainstay:Dummy op monitor interval=1h
        primitive {name}-app ocf:mainstay:Dummy op monitor interval=1h
        group {name} {name}-disk {name}-ip {name}-app

        """;
}
