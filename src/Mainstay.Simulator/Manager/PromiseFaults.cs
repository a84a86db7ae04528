using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>The events that take away a node's means of keeping its watchdog promise.</summary>
internal sealed class PromiseFaults(SimCluster cluster, SimOperator people, SelfFencingSetup setup, Prng random)
{
    /// <summary>Its wait still fits into the time that a recovery may take.</summary>
    private const int SlowTimeoutMs = 40_000;

    private int _episode;

    public static IReadOnlyList<ManagerFault> Kinds { get; } = [ManagerFault.StopInMaintenance, ManagerFault.WatchdogSlower];

    public void Make(ManagerFault kind, SimNode node)
    {
        if (kind == ManagerFault.StopInMaintenance) StopInMaintenance(node);
        else RebootWithSlowerWatchdog(node);
    }

    /// <summary>All trouble is over, so the steps that were still to come are dropped.</summary>
    public void Heal() => _episode++;

    private void StopInMaintenance(SimNode drawn)
    {
        if (people.Unmanage() is not { } setting) return;
        var busy = cluster.Nodes.FindAll(node => node.Agents.Services.Any(service => service.Life == ServiceLife.Up));
        var target = busy.Count > 0 ? busy[random.Below(busy.Count)] : drawn;
        var stopped = random.Below(3) == 0 ? cluster.Nodes : [target];
        var stopsRings = stopped.Count == 1 && random.Below(2) == 0;
        foreach (var node in stopped)
        {
            Later(random.Between(1, 3000), () => Stop(node));
            if (stopsRings) Later(10_000, () => StopRingWithoutManager(node));
            if (node != target) Later(random.Between(10_000, 20_000), node.StartManager);
        }

        Later(random.Between(1000, 40_000), () => people.Restore(setting));
    }

    private void Stop(SimNode node)
    {
        if (node is not { IsRunning: true, IsHung: false, IsPaused: false }) return;
        cluster.Note($"SHUT DOWN {node.Name}");
        node.Ask(id => new ShutDown(id), _ => cluster.Disturb());
    }

    private static void StopRingWithoutManager(SimNode node)
    {
        if (node is { IsRunning: false, IsPaused: false }) node.StopRing();
    }

    /// <summary>A host that has the slow watchdog already gets the usual one back, so that it can become worse again.</summary>
    private void RebootWithSlowerWatchdog(SimNode node)
    {
        if (node.IsPaused) return;
        var device = node.Watchdog.Device;
        node.PowerOff();
        device.TimeoutMs = device.TimeoutMs == SlowTimeoutMs ? setup.TimeoutMs : SlowTimeoutMs;
        cluster.Note($"WATCHDOG of {node.Name} has a timeout of {device.TimeoutMs} after a reboot");
        cluster.At(random.Between(500, 5000), node.PowerOn);
    }

    private void Later(long ms, Action step)
    {
        var episode = _episode;
        cluster.At(ms, () =>
        {
            if (episode == _episode) step();
        });
    }
}
