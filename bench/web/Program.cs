// Measures the web interface on the three real nodes of the demo. It needs Debian's chromium.
using System.Globalization;
using Mainstay.Web.Bench;
using Microsoft.Playwright;

var minutes = 0;
var isMemory = args is [_, "memory", var text] && int.TryParse(text, CultureInfo.InvariantCulture, out minutes);
if (!isMemory && args is not [_, "speed"])
{
    await Console.Error.WriteLineAsync("usage: dotnet run --project bench/web -- PROGRAMS speed | PROGRAMS memory MINUTES");
    return 64;
}

await using var cluster = new DemoCluster(args[0]);
using var playwright = await Playwright.CreateAsync();
await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = "/usr/bin/chromium" });
if (isMemory) await new MemoryBench(browser, cluster).RunAsync(TimeSpan.FromMinutes(minutes));
else await new SpeedBench(browser, cluster).RunAsync();
return 0;
