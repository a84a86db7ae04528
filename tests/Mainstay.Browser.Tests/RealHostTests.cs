using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Mainstay.Browser.Tests;

/// <summary>
/// What the demo's nodes cannot do. <c>lab/fixtures/vm-wizards.sh</c>, <c>vm-situations.sh</c> and the host scripts
/// <c>wizard-forms.long</c>, <c>remote-forms.long</c> and <c>database-forms.long</c> prepare the hosts, and run these tests.
/// </summary>
public sealed class RealHostTests : IAsyncLifetime
{
    private const float PatienceMs = 400_000;
    private readonly ConcurrentQueue<string> _events = new();
    private IPlaywright _playwright = null!;
    private IBrowser _browser = null!;
    private IPage _page = null!;

    public async ValueTask InitializeAsync()
    {
        _playwright = await Playwright.CreateAsync();
        _browser = await _playwright.Chromium.LaunchAsync(new() { ExecutablePath = "/usr/bin/chromium" });
        SetDefaultExpectTimeout(PatienceMs);
        _page = await _browser.NewPageAsync(new() { IgnoreHTTPSErrors = true, ViewportSize = new() { Width = 1400, Height = 900 } });
        _page.SetDefaultTimeout(PatienceMs / 4);
        _page.Console += (_, message) => _events.Enqueue(message.Text);
        _page.PageError += (_, error) => _events.Enqueue(error);
        _page.Load += (_, page) => _events.Enqueue($"The browser has loaded {new Uri(page.Url).AbsolutePath}");
        await _page.GotoAsync(Environment.GetEnvironmentVariable("MAINSTAY_HOST_PAGE")!);
        await _page.SignInAsync();
    }

    public async ValueTask DisposeAsync()
    {
        // The hosts are gone after the run, so the output of a failed test is all that explains it.
        _events.Enqueue(await _page.Locator("body").AriaSnapshotAsync());
        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', _events));
        await _page.ShootAsync("real-hosts-end");
        await _browser.DisposeAsync();
        _playwright.Dispose();
    }

    [Fact(Explicit = true)]
    public async Task The_guided_commands_lead_from_bare_hosts_to_an_updated_cluster()
    {
        await CreateClusterAsync();
        await _page.PressAsync("Next: Set up fencing");
        await SetUpFencingAsync();

        await _page.PressAsync("Next: Protect a service");
        await _page.Field("Units of systemd *").FillAsync("nginx");
        await _page.Field("Address of the service").FillAsync("10.77.0.100");
        await _page.CheckBothWidthsAsync("guided-protect");
        await ApprovePlanAsync("Disable nginx.service at boot on n1 and n2", "guided-protect-plan");
        await AwaitSuccessAsync();
        await _page.CloseDialogAsync();

        await _page.VisitAsync("nodes");
        await _page.PressAsync("Add a node");
        await _page.Field("Name *").FillAsync("n3");
        await ApprovePlanAsync("Copy the files of protected services to n3", "guided-add-plan");
        var password = _page.Modal().GetByLabel("Password of hacluster on n3");
        await password.FillAsync("secret");
        await password.PressAsync("Enter");
        await Expect(_page.Locator("[data-asks=plan]")).ToContainTextAsync("n3:n3");
        await _page.CheckBothWidthsAsync("guided-fencing-new-node");
        await _page.ApplyButton().ClickAsync();
        await Expect(_page.Modal()).ToContainTextAsync("Prove it now?");
        await _page.PressAsync("No");
        await AwaitSuccessAsync();
        await _page.CloseDialogAsync();

        await _page.VisitAsync("wizards");
        await _page.CheckBothWidthsAsync("guided-cards");
        await _page.PressAsync("Begin: Update the hosts");
        await _page.Field("Shell command *").FillAsync("echo done >/run/updated");
        await _page.Field("Nodes").SelectOptionAsync("n2");
        await ApprovePlanAsync("Run as root on each node: echo done >/run/updated", "guided-update-plan");
        await AwaitSuccessAsync();
    }

    [Fact(Explicit = true)]
    public async Task The_wizards_start_MariaDB_on_DRBD_and_a_mirrored_disk()
    {
        await _page.VisitAsync("wizards");
        await _page.Locator("[data-advanced] > summary").ClickAsync();
        await _page.PressAsync("Begin: MariaDB");
        await _page.PressAsync("Continue");
        await _page.Field("DRBD resource").FillAsync("db");
        await FillDiskAsync("/dev/drbd0", "/srv/db");
        await _page.Field("Data folder *").FillAsync("/srv/db/mysql");
        await _page.PressAsync("Continue");
        await _page.Field("Address of the service *").FillAsync("10.77.0.100/24");
        await PreviewAndApplyAsync("mariadb");

        await _page.PressAsync("Begin: Mirrored disk with DRBD");
        await _page.Field("DRBD resource *").FillAsync("missing");
        await _page.PressAsync("Continue");
        await Expect(_page.Modal()).ToContainTextAsync("/etc/drbd.d/missing.res");
        await _page.Field("DRBD resource *").FillAsync("files");
        await _page.PressAsync("Continue");
        await FillDiskAsync("/dev/drbd1", "/srv/files");
        await PreviewAndApplyAsync("data");

        await _page.VisitAsync("");
        await Expect(_page.Answer("running")).ToContainTextAsync("Yes");
        await Expect(_page.Locator("[data-condition=promoted]")).ToHaveCountAsync(2);
        await _page.ShootAsync("real-hosts-overview");
    }

    [Fact(Explicit = true)]
    public async Task A_rolling_restart_is_followed_to_its_end()
    {
        await _page.VisitAsync("routines");
        await _page.PressAsync("Begin: Rolling restart");
        await _page.PressAsync("Continue");
        await _page.ApplyButton().ClickAsync();
        await _page.CloseDialogAsync();
        await Expect(_page.Locator("[data-routine=running]")).ToBeVisibleAsync();
        await Expect(_page.Locator(".checks")).ToContainTextAsync(new Regex(@"n\d:\s*step \d+ of \d+"));
        await _page.ShootAsync("real-hosts-routine");
        await Expect(_page.Locator(".checks")).ToContainTextAsync(new Regex(@"n\d:\s*done"));
        await Expect(_page.Locator("[data-routine]:not([data-routine=running])")).ToBeVisibleAsync();
        await Expect(_page.Locator("[data-routine]")).ToHaveTextAsync("finished");
    }

    [Fact(Explicit = true)]
    public async Task A_link_is_added_in_its_form()
    {
        await _page.VisitAsync("network");
        await _page.PressAsync("Add a link");
        await _page.Field("Address of n1 *").FillAsync("10.78.0.1");
        await _page.Field("Address of n2 *").FillAsync("10.78.0.2");
        await _page.PressAsync("Preview");
        await ApplyAsync();
        await Expect(_page.GetByRole(AriaRole.Table, new() { Name = "Links" })).ToContainTextAsync(new Regex(@"10\.78\.0\.2\s*connected"));
        await Expect(_page.Locator(".figures")).ToContainTextAsync("3 / 3");
    }

    [Fact(Explicit = true)]
    public async Task A_remote_node_and_a_guest_are_added_in_their_forms()
    {
        var nodes = _page.GetByRole(AriaRole.Table, new() { Name = "Nodes" });
        await _page.VisitAsync("nodes");
        await _page.PressAsync("Add a remote node");
        await _page.Field("Name *").FillAsync("n3");
        await _page.Field("Password of hacluster there").FillAsync("secret");
        await _page.PressAsync("Preview");
        await ApplyAsync();
        await Expect(nodes).ToContainTextAsync(new Regex(@"n3\s*online"));

        await _page.PressAsync("Add a guest node");
        await _page.Field("Name *").FillAsync("guest");
        await _page.Field("Resource of the virtual machine *").FillAsync("machine");
        await _page.Field("Address").FillAsync("10.77.0.4");
        await _page.Field("Password of hacluster there").FillAsync("secret");
        await _page.PressAsync("Preview");
        await ApplyAsync();
        await Expect(nodes).ToContainTextAsync(new Regex(@"guest\s*online"));
        await _page.CheckBothWidthsAsync("real-hosts-remote-nodes");
    }

    [Fact(Explicit = true)]
    public async Task A_database_is_adopted_switched_over_and_released()
    {
        var verdict = _page.Locator("[data-database=db]");
        await _page.VisitAsync("wizards");
        await _page.PressAsync("Begin: Replicated database");
        await _page.PressAsync("Continue");
        await _page.Field("Address of the primary *").FillAsync("10.77.0.100");
        await _page.PressAsync("Preview");
        await Expect(_page.Modal()).ToContainTextAsync("n2: The host has no tables, and gets a copy.");
        await _page.ShootAsync("real-hosts-preview-database");
        await ApplyAsync();

        await _page.VisitAsync("");
        await Expect(verdict).ToContainTextAsync("db runs on n1. A failover to n2 is possible");
        await _page.CheckBothWidthsAsync("real-hosts-database");
        await _page.GetByRole(AriaRole.Link, new() { Name = "db", Exact = true }).First.ClickAsync();
        await _page.PressAsync("Switch over: n2");
        await ApplyAsync();
        var copies = _page.Locator("[data-copies=db]");
        await Expect(copies).ToContainTextAsync("db runs on n2. A failover to n1 is possible");

        await _page.PressAsync("Release the database");
        await ApplyAsync();
        await Expect(copies).ToHaveCountAsync(0);
    }

    [Fact(Explicit = true)]
    public async Task The_fencing_page_names_the_watchdogs_that_fence_the_nodes()
    {
        await _page.VisitAsync("fencing");
        var nodes = _page.GetByRole(AriaRole.Table, new() { Name = "How each node is fenced" });
        await Expect(nodes).ToContainTextAsync(new Regex(@"n1\s*yes\s*its own watchdog.*n2\s*yes\s*its own watchdog", RegexOptions.Singleline));
        await Expect(_page.Locator("main")).ToContainTextAsync("The nodes' watchdogs fence them.");
        await _page.CheckBothWidthsAsync("real-hosts-watchdogs");
    }

    [Fact(Explicit = true)]
    public async Task A_cut_link_and_a_dead_arbiter_are_each_a_problem()
    {
        await Expect(_page.Locator("[data-finding=link-down]")).ToBeVisibleAsync();
        await Expect(_page.Locator("[data-finding=device-vote-missing]")).ToBeVisibleAsync();
        await Expect(_page.Answer("running")).ToContainTextAsync("Yes");
        await Expect(_page.Answer("resilience")).ToContainTextAsync(new Regex(@"No(?!thing)"));
        await Expect(_page.Locator("header")).Not.ToContainTextAsync("healthy");
        await _page.CheckBothWidthsAsync("real-hosts-link-and-arbiter");
    }

    private async Task CreateClusterAsync()
    {
        await _page.VisitAsync("wizards");
        await _page.PressAsync("Begin: Set up a cluster");
        await _page.Field("Name of the cluster *").FillAsync("shop");
        await _page.PressAsync("Add: Nodes");
        await _page.Entry("Nodes 2").GetByLabel("Name *").FillAsync("n2");
        await _page.CheckBothWidthsAsync("guided-create");
        await ApprovePlanAsync("migration-threshold=3", "guided-create-plan");

        var password = _page.Modal().GetByLabel("Password of hacluster on n2");
        await password.FillAsync("wrong");
        await password.PressAsync("Enter");
        await Expect(_page.Modal()).ToContainTextAsync("password is incorrect");
        await Expect(password).ToBeFocusedAsync();
        await _page.CheckBothWidthsAsync("guided-create-password");
        await password.FillAsync("secret");
        await password.PressAsync("Enter");
        await AwaitSuccessAsync();
        await Expect(_page.Modal()).ToContainTextAsync("The cluster shop runs on n1 and n2.");
        await Expect(_page.Modal()).Not.ToContainTextAsync(new Regex("fingerprint|incorrect"));
        await _page.CheckBothWidthsAsync("guided-create-done");
    }

    private async Task SetUpFencingAsync()
    {
        await _page.PressAsync("Continue");
        await _page.Field("Method or fence agent *").FillAsync("fence_locked");
        await _page.CheckBothWidthsAsync("guided-fencing-choice");
        await _page.PressAsync("Continue");
        await _page.Modal().Locator("[type=password]").FillAsync("switch-secret");
        await ApprovePlanAsync("Keep the password as a secret", "guided-fencing-plan");
        await Expect(_page.Modal()).ToContainTextAsync("Prove it now?");
        await _page.CheckBothWidthsAsync("guided-fencing-drill");
        await _page.PressAsync("No");
        await AwaitSuccessAsync();
    }

    private async Task ApprovePlanAsync(string line, string picture)
    {
        await _page.PressAsync("Continue");
        await Expect(_page.Locator("[data-asks=plan], [data-task=failed]")).ToBeVisibleAsync();
        Assert.Contains(line, await _page.Modal().InnerTextAsync());
        await _page.CheckBothWidthsAsync(picture);
        await _page.ApplyButton().ClickAsync();
    }

    private async Task FillDiskAsync(string device, string mountPoint)
    {
        await _page.Field("Device *").FillAsync(device);
        await _page.Field("Mount point *").FillAsync(mountPoint);
    }

    private async Task PreviewAndApplyAsync(string service)
    {
        await _page.PressAsync("Preview");
        await Expect(_page.Locator($"[data-plan={service}]")).ToContainTextAsync("start");
        await _page.ShootAsync("real-hosts-preview-" + service);
        await ApplyAsync();
    }

    private async Task ApplyAsync()
    {
        await _page.ApplyButton().ClickAsync();
        await AwaitSuccessAsync();
        await _page.CloseDialogAsync();
    }

    private async Task AwaitSuccessAsync()
    {
        var task = _page.Modal().Locator("[data-task=succeeded], [data-task=failed]");
        await Expect(task).ToBeVisibleAsync();
        Assert.True(await task.GetAttributeAsync("data-task") == "succeeded", await _page.Modal().InnerTextAsync());
    }
}
