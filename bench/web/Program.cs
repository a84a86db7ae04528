// How quickly the web interface shows and follows 1,000 resources on 32 nodes, by the browser's clock.
// Usage: dotnet run --project bench/web -- FOLDER   (the programs: artifacts/bin after eng/native.sh; needs chromium)
using System.Diagnostics;
using Mainstay.Web.Bench;
using Microsoft.Playwright;

if (args is not [var programs])
{
    await Console.Error.WriteLineAsync("usage: dotnet run --project bench/web -- artifacts/bin");
    return 64;
}

const int Rounds = 10;
var folder = Directory.CreateTempSubdirectory("bench-web-").FullName;
var tool = Path.GetFullPath(Path.Combine(programs, "mainstay"));
await using var manager = await LargeCluster.StartAsync(folder, words => Run(tool, words));
var token = Run(tool, ["api", "token", "create", "bench", "admin"]).Trim();
using var agent = Start(tool + "-node", []);
try
{
    var address = $"https://127.0.0.1:{(await agent.StandardError.ReadLineAsync())!.Split(' ')[3]}/ui/";
    using var playwright = await Playwright.CreateAsync();
    await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = "/usr/bin/chromium" });
    var figures = new List<(string Name, double Milliseconds)>();
    for (var round = 0; round < Rounds; round++)
    {
        // Each round is a new browser that signs in while nobody else looks; the first also has a new process of the interface.
        await using var context = await browser.NewContextAsync(new() { IgnoreHTTPSErrors = true });
        await context.AddInitScriptAsync(Probe.Script);
        var page = await context.NewPageAsync();
        await page.GotoAsync(address + "sign-in#token=" + token);
        await page.Locator("#token").PressAsync("Enter");
        await ViewAsync(round == 0 ? "overview, first since the agent's start" : "overview, from signing in");
        await UpdateAsync("overview");
        await page.GotoAsync(address + "resources");
        await ViewAsync("resources, loaded anew");
        await UpdateAsync("resources");
        if (round % 2 == 1)
        {
            // Who comes back after a while finds the interface ended, and the session alive.
            await page.GotoAsync("about:blank");
            var children = Directory.GetDirectories($"/proc/{agent.Id}/task").SelectMany(task => File.ReadAllText(task + "/children").Split(' '));
            using var web = Process.GetProcessById(int.Parse(children.First(id => id != "" && File.ReadAllText($"/proc/{id}/comm") == "mainstay-web\n")));
            web.Kill();
            await manager.UntilUnwatchedAsync();
            await page.GotoAsync(address);
            await ViewAsync("overview, with the start of the interface's process");
        }

        await page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAsync();
        await page.WaitForURLAsync("**/sign-in");
        await manager.UntilUnwatchedAsync();

        async Task ViewAsync(string name)
        {
            await page.Locator("[data-live]").WaitForAsync();
            figures.Add(($"{name}: painted", await page.EvaluateAsync<double>("probe.painted")));
            figures.Add(($"{name}: answers to clicks", await page.EvaluateAsync<double>("probe.live")));
        }

        async Task UpdateAsync(string name)
        {
            for (var update = 0; update < 2; update++)
            {
                await page.EvaluateAsync("probe.arm()");
                var told = await manager.ChangeAsync();
                var times = await page.EvaluateAsync<double[]>("probe.updated");
                figures.Add(($"{name}, a node's resources move: from the message to the paint", times[0]));
                figures.Add(($"{name}, a node's resources move: from the manager's event to the paint", times[1] - told));
            }
        }
    }

    Console.WriteLine("| what | median | worst | n |\n|---|---|---|---|");
    foreach (var row in figures.GroupBy(one => one.Name, one => one.Milliseconds))
    {
        Console.WriteLine($"| {row.Key} | {row.Order().ElementAt(row.Count() / 2):0} ms | {row.Max():0} ms | {row.Count()} |");
    }

    return 0;
}
finally
{
    agent.Kill(entireProcessTree: true);
    Directory.Delete(folder, recursive: true);
}

Process Start(string program, string[] words)
{
    var start = new ProcessStartInfo(program, words) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true };
    (start.Environment["MAINSTAY_STATE_DIR"], start.Environment["MAINSTAY_RUN_DIR"]) = (folder, folder);
    start.Environment["MAINSTAY_COROSYNC_CONF"] = Path.Combine(folder, "corosync.conf");
    (start.Environment["PCSD_BIND_ADDR"], start.Environment["PCSD_PORT"]) = ("127.0.0.1", "0");
    return Process.Start(start)!;
}

string Run(string program, string[] words)
{
    using var process = Start(program, words);
    var output = process.StandardOutput.ReadToEnd();
    process.WaitForExit();
    return process.ExitCode == 0 ? output : throw new InvalidOperationException(process.StandardError.ReadToEnd());
}
