using System.Xml;
using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Hosts;

namespace Mainstay.Node;

/// <summary>Runs <c>mainstay sync --catch-up</c> when this node has missed a sync of a service's files, or was cut off in one.</summary>
internal sealed class FileUpkeep(LocalHost host, TimeProvider clock, TextWriter log)
{
    private const int TicksPerMinute = 20;

    private static readonly TimeSpan s_tick = TimeSpan.FromSeconds(3);

    private string? _lastProblem;

    public async Task RunAsync()
    {
        using var ticks = new PeriodicTimer(s_tick, clock);
        var started = DateTime.MinValue;
        var ticksSinceStart = 0L;
        do
        {
            // A node misses a sync while its manager is away, so it looks often in the minute after the manager's start.
            var socketTime = File.GetLastWriteTimeUtc(host.Paths.ManagerSocket);
            ticksSinceStart = socketTime == started ? ticksSinceStart + 1 : 0;
            started = socketTime;
            var isDue = ticksSinceStart % TicksPerMinute == 0 || ticksSinceStart < TicksPerMinute;
            if (!isDue) continue;
            var services = SyncMarks.ServicesBehind(host.Paths.StateDir, await ReadAttributesAsync());
            if (services.Count > 0) await Background.RunAsync(() => NodeUpkeep.Try(() => CatchUp(services), log));
        }
        while (await ticks.WaitForNextTickAsync());
    }

    private async Task<IEnumerable<string?>> ReadAttributesAsync()
    {
        try
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(10), clock);
            var resources = await new ManagerClient(host.Paths.ManagerSocket).GetCibAsync("resources", limit.Token);
            if (!resources.Contains(SyncMarks.Attribute, StringComparison.Ordinal)) return [];
            var pairs = XElement.Parse(resources).Descendants("nvpair")
                .Where(pair => (string?)pair.Attribute("name") == SyncMarks.Attribute);
            return pairs.Select(pair => (string?)pair.Attribute("value"));
        }
        catch (Exception error) when (error is ManagerException or XmlException or OperationCanceledException)
        {
            return [];
        }
    }

    // A conflict lasts until an administrator decides, and 'health' reports it meanwhile.
    private void CatchUp(List<string> services)
    {
        var results = services.ConvertAll(service => host.Tool("sync", "--catch-up", "--", service));
        var text = string.Concat(results.Select(result => result.Output + result.Error)).TrimEnd();
        if (text.Length > 0 && text != _lastProblem) log.WriteLine(text);
        _lastProblem = results.Exists(result => result.Code != 0) ? text : null;
    }
}
