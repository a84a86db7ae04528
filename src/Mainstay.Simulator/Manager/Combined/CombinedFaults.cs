using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>Makes the trouble that only the profile <c>combined</c> has, and ends it.</summary>
internal sealed class CombinedFaults(SimCluster cluster, SimOperator people, Prng random)
{
    private static readonly long[] s_clockErrorsMs = [0, 2000, 90_000, 3_600_000, 400 * 86_400_000L];

    /// <summary>The disks of each member at the times when the cluster was at rest.</summary>
    private readonly List<Dictionary<SimNode, Snapshot>> _snapshots = [];

    public static IReadOnlyList<ManagerFault> Kinds { get; } =
    [
        ManagerFault.SbdDiskLoss, ManagerFault.DeviceUnreachable, ManagerFault.AgentReload, ManagerFault.ClockStep,
        ManagerFault.DiskHang, ManagerFault.DiskDamage, ManagerFault.DiskRollback, ManagerFault.ManagersStop,
        ManagerFault.ChangesInSplit, ManagerFault.Deletion, ManagerFault.DeletionAtRestart,
    ];

    public void Make(ManagerFault kind, SimNode node)
    {
        switch (kind)
        {
            case ManagerFault.SbdDiskLoss: LoseSbdDisks(node); break;
            case ManagerFault.DeviceUnreachable: CutOffDevice(node); break;
            case ManagerFault.AgentReload: people.ChangeSetting(SimAgentType.ReloadableParameter); break;
            case ManagerFault.ClockStep: StepClock(); break;
            case ManagerFault.DiskHang: HangDisks(node); break;
            case ManagerFault.DiskDamage: SetDisksBack([node], isDamage: true); break;
            case ManagerFault.DiskRollback: SetDisksBack(random.Below(3) == 0 ? Others(node) : [node], isDamage: false); break;
            case ManagerFault.Deletion: Delete(restarting: []); break;
            case ManagerFault.DeletionAtRestart: Delete(OneOrAll(node)); break;
            default: StopManagers(random.Below(3) == 0 ? cluster.Nodes : Others(node)); break;
        }
    }

    /// <summary>All trouble is over. The clocks stay wrong, because the cluster must recover without them.</summary>
    public void Heal()
    {
        cluster.Devices.Sbd?.WithoutDisks.Clear();
        cluster.Devices.Unreachable.Clear();
    }

    /// <summary>
    /// Cleans up if a failed start or stop still bans a resource, and returns whether it did. Such a ban would be a reason
    /// for interruptions in the next episode.
    /// </summary>
    public bool LiftBans()
    {
        var isBanned = cluster[1].Core.GetAttributes().Any(attribute =>
            attribute.Name.StartsWith("fail-count-", StringComparison.Ordinal) && attribute.Value is "INFINITY" or "1000000");
        if (isBanned) people.CleanUp(isRefresh: false);
        return isBanned;
    }

    public void TakeSnapshots() =>
        _snapshots.Add(cluster.Nodes.ToDictionary(node => node, node => new Snapshot(node.Disk!, node.Watchdog.Disk)));

    private static string Names(List<SimNode> nodes) => string.Join(' ', nodes.Select(node => node.Name));

    private List<SimNode> Others(SimNode node) => cluster.Nodes.FindAll(other => other != node);

    private List<SimNode> OneOrAll(SimNode node) => random.Below(2) == 0 ? cluster.Nodes : [node];

    private void Delete(List<SimNode> restarting)
    {
        people.ChangeSetting(Settings.ExtraId);
        cluster.RunFor(random.Between(1, 2000));
        cluster.At(random.Between(0, restarting.Count > 0 ? 150 : 20), () => people.Delete(Settings.ExtraId));
        cluster.RunFor(10);
        if (restarting.Count == 0 && random.Below(2) == 0) people.CleanUp(isRefresh: true);
        foreach (var node in restarting.Where(node => !node.IsPaused))
        {
            node.KillManager();
            cluster.At(random.Between(50, 100), node.StartManager);
        }
    }

    private void LoseSbdDisks(SimNode node)
    {
        var nodes = OneOrAll(node);
        cluster.Note($"SBD DISKS lost for {Names(nodes)}");
        cluster.Devices.Sbd?.WithoutDisks.UnionWith(nodes);
        cluster.Notify(static checker => checker.ConditionChanged());
    }

    private void CutOffDevice(SimNode node)
    {
        var devices = node.Devices.Where(device => device.Id == "fence" || random.Below(4) == 0).ToList();
        foreach (var device in devices)
        {
            var nodes = OneOrAll(node);
            cluster.Note($"UNREACHABLE {device.Id} from {Names(nodes)}");
            cluster.Devices.Unreachable.UnionWith(nodes.Select(other => (other.Name, device.Id)));
        }
    }

    private void StepClock()
    {
        var hosts = cluster.Hosts.ToList();
        var host = hosts[random.Below(hosts.Count)];
        var errorMs = s_clockErrorsMs[random.Below(s_clockErrorsMs.Length)];
        host.ClockAheadMs = random.Below(2) == 0 ? errorMs : -errorMs;
        cluster.Note($"CLOCK of {host.Name} is {host.ClockAheadMs} ms ahead");
    }

    private void HangDisks(SimNode node)
    {
        var nodes = OneOrAll(node);
        cluster.Note($"DISK HANGS on {Names(nodes)}");
        foreach (var other in nodes) other.DiskDelayMs = (int)random.Between(10_000, 40_000);
        people.ChangeSetting(Settings.FirstToken);
    }

    /// <summary>The hosts reboot with older disks, just after a change. A manager notices damage, but not a snapshot.</summary>
    private void SetDisksBack(List<SimNode> nodes, bool isDamage)
    {
        people.ChangeSetting(Settings.FirstToken);
        cluster.RunFor(random.Between(1, 200));
        var snapshots = _snapshots[random.Below(_snapshots.Count)];
        var stopped = nodes.Count > 1 ? cluster.Nodes : nodes;
        foreach (var node in stopped)
        {
            node.PowerOff();
            cluster.At(random.Between(500, 20_000), node.PowerOn);
        }

        cluster.Note($"DISK {(isDamage ? "DAMAGED" : "ROLLED BACK")} on {Names(nodes)}");
        foreach (var node in nodes)
        {
            node.Disk = snapshots[node].Configuration with { HasLostRevisions = isDamage };
            node.Watchdog.Disk = isDamage ? null : snapshots[node].Promises;
        }

        people.NoteLostRevisions();
    }

    /// <summary>The ring daemons go on voting, so the managers that remain have quorum however few they are.</summary>
    private void StopManagers(List<SimNode> nodes)
    {
        foreach (var node in nodes.Where(node => node is { IsRunning: true, IsHung: false, IsPaused: false }))
        {
            cluster.Note($"SHUT DOWN {node.Name}");
            node.Ask(id => new ShutDown(id), _ => cluster.Disturb(node.Name));
            cluster.At(random.Between(5000, 60_000), node.StartManager);
            cluster.RunFor(random.Between(0, 500));
        }

        people.ChangeSetting(Settings.FirstToken);
    }

    private sealed record Snapshot(StoredConfiguration Configuration, StoredPromises? Promises);
}
