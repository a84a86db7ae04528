using Mainstay.Hosts;

namespace Mainstay.Node;

/// <summary>Runs <c>mainstay cluster rolling rescue</c> while this node is in standby and another one is down.</summary>
internal sealed class RoutineUpkeep(LocalHost host, TimeProvider clock, TextWriter log)
{
    private static readonly TimeSpan s_tick = TimeSpan.FromSeconds(30);

    private string? _lastOutput;

    public async Task RunAsync()
    {
        using var ticks = new PeriodicTimer(s_tick, clock);
        while (await ticks.WaitForNextTickAsync()) await Background.RunAsync(() => NodeUpkeep.Try(Look, log));
    }

    private void Look()
    {
        if (host.Status() is not { } status) return;
        var isInStandby = status.Nodes.Any(node => node.Name == status.Node && node.Standby);
        var hasLostNode = status.Nodes.Any(node => node is { Online: false, Unclean: false });
        if (!isInStandby || !hasLostNode) return;
        var result = host.Tool("cluster", "rolling", "rescue");

        // The answer can stay the same for days, as during the standby of an administrator, so it is logged once.
        var text = result.Error.TrimEnd();
        if (text.Length > 0 && text != _lastOutput) log.WriteLine(text);
        _lastOutput = text;
    }
}
