using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// The daemons of sbd on all hosts, and their disks. A daemon resets its host when it reads a poison pill. It feeds the
/// watchdog while it can read the disks, or else while the manager has recently vouched for the node.
/// </summary>
internal sealed class SimSbd(SimCluster cluster)
{
    public const int WatchdogMs = 5000;

    /// <summary>A pill counts as delivered after this time.</summary>
    public const int MessageWaitMs = 2 * WatchdogMs;

    /// <summary>The manual demands that the watchdog outlasts the wait for an arbiter's vote.</summary>
    public const int DeviceSyncTimeoutMs = WatchdogMs * 3 / 4;

    private const int LoopMs = 500;

    private readonly HashSet<SimNode> _pills = [];

    /// <summary>The fence device that writes pills; null if all do.</summary>
    public string? Device { get; init; }

    /// <summary>The hosts that can neither read nor write the disks.</summary>
    public HashSet<SimNode> WithoutDisks { get; } = [];

    /// <summary>What a manager that answers tells its sbd.</summary>
    public Func<IManagerViews, bool> Verdict { get; set; } = static views => views.IsUndisputedMember;

    /// <summary>How often a daemon or its watchdog has reset a host.</summary>
    public int Resets { get; private set; }

    /// <summary>Starts a daemon on each host, now and at every boot.</summary>
    public void Start()
    {
        foreach (var node in cluster.Nodes)
        {
            node.Watchdog.IsForeign = true;
            Watch(node, new Daemon(Boot: -1, FedAtMs: 0, VouchedUntilMs: 0));
        }
    }

    /// <summary>Writes a pill. Like <c>fence_sbd</c>, this reports success without knowing that the target has read it.</summary>
    public void Fence(SimNode node, RunFence fence)
    {
        var run = node.Run;
        var target = cluster.Nodes.Single(other => other.Name == fence.Target);
        var isWritten = !WithoutDisks.Contains(node);
        cluster.Note($"PILL from {node.Name} for {target.Name}: {(isWritten ? "written" : "not written")}");
        if (isWritten) _pills.Add(target);
        cluster.At(isWritten ? MessageWaitMs : LoopMs, () =>
        {
            cluster.Notify(checker => checker.Fenced(node, target, fence.Action, DeviceMood.Works, isWritten));
            var outcome = new DeviceOutcome(isWritten, isWritten ? "" : "the disk cannot be written");
            node.Input(run, new FenceResultInput(fence.FenceId, fence.Attempt, outcome));
        });
    }

    private void Watch(SimNode node, Daemon before)
    {
        var after = node.IsPowered ? Step(node, before) : before;
        cluster.At(LoopMs, () => Watch(node, after));
    }

    private Daemon Step(SimNode node, Daemon daemon)
    {
        var now = cluster.Now;
        var hasDisks = !WithoutDisks.Contains(node) && !node.IsPaused;
        if (daemon.Boot != node.Boot)
        {
            _pills.Remove(node);
            daemon = new Daemon(node.Boot, now, VouchedUntilMs: 0);
        }

        if (node is { IsRunning: true, IsHung: false, IsPaused: false })
        {
            daemon = daemon with { VouchedUntilMs = Verdict(node.Core) ? now + WatchdogMs : 0 };
        }

        // Whether a host may run on without the disks also depends on its manager's progress, which no fault announces.
        if (!hasDisks) cluster.Notify(static checker => checker.ConditionChanged());
        var hasPill = hasDisks && _pills.Contains(node);
        if (hasPill || now - daemon.FedAtMs >= WatchdogMs)
        {
            cluster.Note($"SBD resets {node.Name}");
            Resets++;
            node.Reset(isOrdered: hasPill);
        }

        var isVouchedFor = now < daemon.VouchedUntilMs && !node.IsPaused;
        return hasDisks || isVouchedFor ? daemon with { FedAtMs = now } : daemon;
    }

    private readonly record struct Daemon(int Boot, long FedAtMs, long VouchedUntilMs);
}
