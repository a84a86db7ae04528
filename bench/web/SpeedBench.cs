using System.Diagnostics;
using Microsoft.Playwright;

namespace Mainstay.Web.Bench;

/// <summary>How quickly the pages show and follow 1,000 resources, by the browser's clock.</summary>
internal sealed class SpeedBench(IBrowser browser, DemoCluster cluster)
{
    private const int Rounds = 5;
    private readonly List<(string Name, double Milliseconds)> _figures = [];

    public async Task RunAsync()
    {
        await cluster.StartAsync(groups: 250);
        for (var round = 0; round < Rounds; round++)
        {
            var page = await Visit.SignInAsync(browser, cluster);
            await RecordViewAsync(page, "overview, from signing in");
            await RecordUpdatesAsync(page, "overview");
            await page.GotoAsync(cluster.Address + "resources");
            await RecordViewAsync(page, "resources, reloaded");
            await RecordUpdatesAsync(page, "resources");

            // Who comes back after a while finds the interface ended, and the session alive.
            await page.GotoAsync("about:blank");
            await EndInterfaceAsync();
            await page.GotoAsync(cluster.Address);
            await RecordViewAsync(page, "overview, with the start of the interface's process");
            await page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAsync();
            await page.WaitForURLAsync("**/sign-in");
            await page.Context.CloseAsync();
            await EndWorkersAsync();
        }

        Console.WriteLine("| what | median | worst | n |\n|---|---|---|---|");
        foreach (var row in _figures.GroupBy(figure => figure.Name, figure => figure.Milliseconds, StringComparer.Ordinal))
        {
            Console.WriteLine($"| {row.Key} | {row.Order().ElementAt(row.Count() / 2):0} ms | {row.Max():0} ms | {row.Count()} |");
        }
    }

    private async Task EndInterfaceAsync()
    {
        using var web = Process.GetProcessById(cluster.Processes().First(process => process.Name == "mainstay-web").Id);
        web.Kill();
        await web.WaitForExitAsync();
        await EndWorkersAsync();
    }

    // A first view must not find the state ready in the worker of an earlier one.
    private async Task EndWorkersAsync()
    {
        foreach (var worker in Workers())
        {
            using var kill = Process.Start("kill", [$"{worker.Id}"]);
            await kill.WaitForExitAsync();
        }

        while (Workers().Count > 0) await Task.Delay(TimeSpan.FromMilliseconds(200));
    }

    private List<NodeProcess> Workers() => cluster.Processes().FindAll(process => process.Arguments is ["api", "serve"]);

    private async Task RecordViewAsync(IPage page, string name)
    {
        await page.Locator("[data-live]").WaitForAsync();
        _figures.Add(($"{name}: painted", await page.EvaluateAsync<double>("probe.painted")));
        _figures.Add(($"{name}: answers to clicks", await page.EvaluateAsync<double>("probe.live")));
    }

    private async Task RecordUpdatesAsync(IPage page, string name)
    {
        foreach (var role in new[] { "Stopped", "Started" })
        {
            await page.EvaluateAsync("probe.arm()");
            await cluster.RunAsync("crm_resource", "--resource", "g1", "--meta", "--set-parameter", "target-role", "--parameter-value", role);
            var written = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
            var painted = await page.EvaluateAsync<double>("probe.updated");
            _figures.Add(($"{name}, a group is stopped or started: from the command's end to the paint", painted - written));
            await cluster.SettleAsync();

            // The overview shows a healthy service only as "running" in its node's column.
            var pattern = role == "Started" ? "started|running" : "disabled";
            await page.WaitForFunctionAsync("pattern => new RegExp(pattern).test(probe.stateOfFirstGroup())", pattern);
        }
    }
}
