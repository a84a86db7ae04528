using System.Diagnostics;
using Microsoft.Playwright;

namespace Mainstay.Web.Bench;

/// <summary>The memory of a node with 40 resources, while three browsers walk through all pages and services move.</summary>
internal sealed class MemoryBench(IBrowser browser, DemoCluster cluster)
{
    private const int Browsers = 3;
    private List<NodeProcess> _peak = [];

    public async Task RunAsync(TimeSpan duration)
    {
        await cluster.StartAsync(groups: 10);

        // The demo's web server is a service that the node runs, and no part of the node's own memory.
        await cluster.RunAsync("constraint", "location", "web", "avoids", "node3");
        await cluster.SettleAsync();
        Console.WriteLine("| moment | PSS | RSS | PSS of each program, in MB |\n|---|---|---|---|");
        Print("no browser", cluster.Processes());
        var pages = new List<IPage>();
        while (pages.Count < Browsers) pages.Add(await Visit.SignInAsync(browser, cluster));

        using var end = new CancellationTokenSource();
        var sampling = SampleAsync(end.Token);
        var clock = Stopwatch.StartNew();
        for (var round = 0; clock.Elapsed < duration; round++)
        {
            await cluster.RunAsync("node", round % 2 == 0 ? "standby" : "unstandby", "node2");
            await Task.WhenAll(pages.Select(WalkAsync));
        }

        await end.CancelAsync();
        await sampling;
        Print("three browsers, at the highest reading", _peak);
        await Task.Delay(TimeSpan.FromSeconds(3));
        Print("three browsers, on the overview afterwards", cluster.Processes());
    }

    private static async Task WalkAsync(IPage page)
    {
        var links = await page.Locator("nav a").AllAsync();
        foreach (var link in links.Append(links[0]))
        {
            // Most links are in groups of the menu that start closed.
            await link.EvaluateAsync("link => link.closest('details')?.setAttribute('open', '')");
            await link.ClickAsync();
            await Task.Delay(TimeSpan.FromSeconds(1.5));
        }
    }

    private static void Print(string moment, List<NodeProcess> processes)
    {
        var parts = processes.GroupBy(process => process.Name, StringComparer.Ordinal)
            .OrderBy(group => group.Key, StringComparer.Ordinal)
            .Select(group => $"{group.Key} {group.Sum(process => process.Pss):0}");
        var pss = processes.Sum(process => process.Pss);
        var rss = processes.Sum(process => process.Rss);
        Console.WriteLine($"| {moment} | {pss:0} MB | {rss:0} MB | {string.Join(", ", parts)} |");
    }

    private async Task SampleAsync(CancellationToken end)
    {
        while (!end.IsCancellationRequested)
        {
            var processes = cluster.Processes();
            if (processes.Sum(process => process.Pss) > _peak.Sum(process => process.Pss)) _peak = processes;
            await Task.Delay(TimeSpan.FromMilliseconds(250), CancellationToken.None);
        }
    }
}
