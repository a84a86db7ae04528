using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>How a fence device behaves.</summary>
internal enum DeviceMood
{
    /// <summary>It does what it is told and says so.</summary>
    Works,

    /// <summary>It refuses.</summary>
    Fails,

    /// <summary>It does not answer.</summary>
    Hangs,

    /// <summary>It takes nearly all the time it has.</summary>
    Slow,

    /// <summary>It does what it is told and says that it failed.</summary>
    DeniesSuccess,

    /// <summary>It says that it is done and has done nothing. Nobody can keep a promise on such a device.</summary>
    Lies,

    /// <summary>It acts at once and says so when its time is nearly over: the host is back before that.</summary>
    AnswersLate,
}

/// <summary>Fence devices and the power they switch.</summary>
internal sealed class SimDevices(SimCluster cluster)
{
    /// <summary>How all devices behave now.</summary>
    public DeviceMood Mood { get; set; }

    /// <summary>The devices that fail only when a certain node uses them.</summary>
    public HashSet<(string Node, string Device)> Unreachable { get; } = [];

    /// <summary>If this is set, its devices write poison pills instead of switching the power.</summary>
    public SimSbd? Sbd { get; set; }

    /// <summary>Time from power to a manager, least and most.</summary>
    public (int Least, int Most) BootMs { get; set; } = (200, 599);

    /// <summary>Time from the ring daemon to the manager on a host that a device has started.</summary>
    public int ManagerStartMs { get; set; }

    /// <summary>Whether a host boots when a device switches it on. A broken host does not.</summary>
    public bool RevivesHosts { get; set; } = true;

    private readonly Dictionary<(uint Node, int Run, string Device), long> _busyUntil = [];
    private readonly HashSet<string> _operations = new(StringComparer.Ordinal);
    private int _failures;

    /// <summary>Devices at work.</summary>
    public int Running { get; private set; }

    public void Find(SimNode node, FindDevices find)
    {
        if (_operations.Add(find.FenceId) && find.Action != "on" && cluster.FindHost(find.Target) is { } target)
        {
            cluster.Notify(checker => checker.FencingOrdered(target));
        }

        if (cluster.Mutation == ManagerMutation.FencingGivesUp && _failures >= 10) return;
        List<DeviceOffer> offers = [.. node.Devices
            .Where(device => device.Parameters.GetValueOrDefault("pcmk_host_list", find.Target).Split(',').Contains(find.Target))
            .Where(_ => find.AllowSelf || find.Target != node.Name || find.Action == "on")
            .Select(device => new DeviceOffer(
                device.Id,
                IsVerified: true,
                device.Parameters.GetValueOrDefault("provides") == "unfencing",
                find.TimeoutMs,
                0,
                IsFabric(device) ? ["off", "on"] : ["off", "reboot", "on"]))];
        var run = node.Run;
        cluster.At(node.FencingQueryMs, () => node.Input(run, new FenceOffersInput(find.FenceId, offers)));
    }

    public void Fence(SimNode node, RunFence fence)
    {
        var isUnreachable = node.IsFencingBroken || Unreachable.Contains((node.Name, fence.Device));
        var mood = isUnreachable ? DeviceMood.Fails : Mood;
        if (mood == DeviceMood.Slow && cluster.Random.Below(2) == 0) mood = DeviceMood.AnswersLate;
        var isFabric = node.Devices.Any(device => device.Id == fence.Device && IsFabric(device));
        var timeout = Math.Max(100, fence.TimeoutMs);
        var duration = mood switch
        {
            DeviceMood.Hangs => timeout,
            DeviceMood.Slow => cluster.Random.Between(timeout / 2, timeout - 1),
            _ => cluster.Random.Between(20, 59),
        };
        var run = node.Run;
        if (fence.DelayMs > 0)
        {
            // A node that is shot while it waits does not shoot back.
            cluster.At(fence.DelayMs, () =>
            {
                if (node.IsRunning && node.Run == run) Fence(node, fence with { DelayMs = 0 });
            });
            return;
        }

        if (Sbd is not null && (Sbd.Device ?? fence.Device) == fence.Device)
        {
            if (!IsCancelled(node, fence)) Sbd.Fence(node, fence);
            return;
        }

        // A manager runs one action of a device at a time (pcmk_action_limit), so a request can be stale when its turn comes.
        var queue = (node.Id, run, fence.Device);
        if (_busyUntil.GetValueOrDefault(queue) > cluster.Now)
        {
            cluster.At(_busyUntil[queue] - cluster.Now, () =>
            {
                if (node.IsRunning && node.Run == run) Fence(node, fence);
            });
            return;
        }

        if (IsCancelled(node, fence)) return;
        var isLate = mood == DeviceMood.AnswersLate;
        var replyMs = isLate ? cluster.Random.Between(timeout / 4, timeout / 2) : node.FencingReplyMs;
        _busyUntil[queue] = cluster.Now + duration + replyMs;
        Running++;
        cluster.Notify(checker => checker.FencingBegun(node, fence));
        cluster.At(duration, () =>
        {
            // The order has left the node: the device acts even if the node that sent it is gone.
            Running--;
            cluster.Note($"{(mood == DeviceMood.Fails ? "REFUSED" : "DEVICE")} {fence.Device} {fence.Action} {fence.Target}: {mood}");
            var target = cluster.FindHost(fence.Target);
            var isActing = mood is DeviceMood.Works or DeviceMood.Slow or DeviceMood.DeniesSuccess || isLate;
            if (target is not null && isActing && !isFabric) Switch(target, fence.Action);
            var outcome = mood switch
            {
                DeviceMood.Works or DeviceMood.Slow or DeviceMood.Lies => new DeviceOutcome(IsSuccess: true, ""),
                DeviceMood.AnswersLate => new DeviceOutcome(IsSuccess: true, ""),
                DeviceMood.Hangs => new DeviceOutcome(IsSuccess: false, "timed out"),
                _ => new DeviceOutcome(IsSuccess: false, "login denied"),
            };
            _failures = outcome.IsSuccess ? 0 : _failures + 1;
            if (target is not null) cluster.Notify(checker => checker.Fenced(node, target, fence.Action, mood, outcome.IsSuccess));
            cluster.At(replyMs, () =>
            {
                cluster.Notify(checker => checker.FencingAnswered(node, fence));
                node.Input(run, new FenceResultInput(fence.FenceId, fence.Attempt, outcome));
            });
        });
    }

    /// <summary>Like the manager's daemon, this checks after the delay and the queue that the call is still wanted.</summary>
    private bool IsCancelled(SimNode node, RunFence fence)
    {
        // This second check would hide the deliberate bugs in the first.
        if (cluster.Mutation is ManagerMutation.UnfencedBeforeJoining or ManagerMutation.FencingUnderWayIgnored) return false;
        if (node.Core.IsFencingStillWanted(fence.FenceId)) return false;
        var run = node.Run;
        var outcome = new DeviceOutcome(IsSuccess: false, "no longer needed") { IsCancelled = true };
        var result = new FenceResultInput(fence.FenceId, fence.Attempt, outcome);
        cluster.At(0, () => node.Input(run, result));
        return true;
    }

    /// <summary>A device of the storage network: it leaves the node's power alone.</summary>
    private static bool IsFabric(DeviceConfiguration device) => device.Agent == "fence_fabric";

    private void Switch(SimHost target, string action)
    {
        var isBooting = (action == "on" && RevivesHosts) || (action == "reboot" && target.RestartsAfterFencing);
        var boot = cluster.Random.Between(BootMs.Least, BootMs.Most);
        if (action != "on" && target.IsPowered) cluster.Notify(checker => checker.Switching(target));
        if (action != "on") target.PowerOff(isMissed: !isBooting || boot > SimRing.NoticeMs);
        if (isBooting) cluster.At(boot, () => target.PowerOn(ManagerStartMs));
    }
}
