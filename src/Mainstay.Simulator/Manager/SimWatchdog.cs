using Mainstay.Manager.Core;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Simulator.Manager;

/// <summary>The daemon's part in self-fencing on a simulated host: it looks at the device, feeds it, and stores the promises.</summary>
internal sealed class SimWatchdog(SimCluster cluster, SimNode node)
{
    private const int FeedingMs = 250;

    /// <summary>The last order. It outlives the manager, as the daemon's permit file does.</summary>
    private FeedWatchdog? _permit;

    /// <summary>The promises that the disk has refused. They last until the next boot.</summary>
    private StoredPromises? _unstored;
    private bool _isOpen;
    private bool _hasFailed;

    /// <summary>The holder runs, and shares the open device.</summary>
    private bool _isHeld;

    /// <summary>A process of its own feeds a device that cannot be stopped.</summary>
    private bool _hasFeeder;
    private int _feeding;

    public SimWatchdogDevice Device { get; } = new(cluster, node);

    /// <summary>The file of promises; null if there is none.</summary>
    public StoredPromises? Disk { get; set; }

    /// <summary>An sbd feeds the device, whatever becomes of the manager.</summary>
    public bool IsForeign { get; set; }

    /// <summary>Whether the manager starts a holder. One of release 0.4.0 does not.</summary>
    public bool UsesHolder { get; set; } = true;

    /// <summary>The timeouts that the manager learns instead of the ring's own; null for those.</summary>
    public RingTimings? ReportedTimings { get; set; }

    /// <summary>Whether the permit lets the device be fed by a lease.</summary>
    public bool HasLease => _permit?.Lease is not null;

    /// <summary>A manager has started: the daemon reports what it finds.</summary>
    public void ManagerStarted()
    {
        if (StoredPromises() is { } stored) node.Input(node.Run, new PromisesLoadedInput(stored));
        ReportTimings();
        if (Device.TimeoutMs == 0) return;
        _hasFailed = false;
        if (_permit is not { } left)
        {
            node.Input(node.Run, new WatchdogInput(Facts()));
            return;
        }

        var heldForMs = left.UntilMs - node.Time.MonotonicMs;
        if (left.IsIdle || Permits(left)) Open();
        node.Input(node.Run, new WatchdogInput(Facts() with { HeldForMs = heldForMs, WasIdle = left.IsIdle }));
    }

    /// <summary>The manager's process has ended, and with it the descriptor.</summary>
    public void ManagerGone()
    {
        if (_isOpen && !_isHeld) Device.Close(isMagic: false);
        _isOpen = false;
    }

    public void PowerOff()
    {
        Device.Stop();
        _permit = null;
        _unstored = null;
        _hasFeeder = false;
        _isHeld = false;
    }

    /// <summary>Tells the manager the ring's timeouts as they are now.</summary>
    public void ReportTimings()
    {
        if ((ReportedTimings ?? cluster.Ring.Timings) is not { } timings) return;
        if (cluster.Mutation == ManagerMutation.QuorumDeviceTimesIgnored) timings = new RingTimings(timings.TokenMs, timings.ConsensusMs);
        node.Input(node.Run, new RingTimingsInput(timings));
    }

    public void Order(FeedWatchdog order)
    {
        if (!_isOpen && Permits(order))
        {
            var before = Facts();
            Open();
            if (Facts() != before) node.Input(node.Run, new WatchdogInput(Facts()));
        }

        if (_isOpen || _isHeld) _permit = order;
    }

    public void Release()
    {
        _permit = null;
        if (!_isOpen && !_isHeld) return;
        _isOpen = false;
        _isHeld = false;
        Device.Close(isMagic: true);
        _hasFeeder = Device.IsCounting && cluster.Mutation != ManagerMutation.NoWayOutLeftUnfed;
        node.Input(node.Run, new WatchdogInput(Facts()));
    }

    /// <summary>The manager has ended by its own decision.</summary>
    public void ManagerEnded()
    {
        if (_permit is not null) _permit = _permit with { Lease = null };
        if (cluster.Mutation != ManagerMutation.PromiseOutlivesStop) return;
        foreach (var other in cluster.Nodes.Where(other => other.IsRunning)) other.Watchdog.RevivePromiseOf(node);
    }

    /// <summary>A full disk takes no new file, but lets the old one be removed.</summary>
    public void Store(StorePromises store)
    {
        var run = node.Run;
        cluster.At(node.DiskDelayMs, () =>
        {
            if (!node.IsRunning || node.Run != run) return;
            Disk = node.IsDiskFull ? null : store.Promises;
            _unstored = node.IsDiskFull ? store.Promises : null;
            node.Input(run, new PromisesStoredInput(store.Ticket, Error: null) { IsRemoved = Disk is null });
        });
    }

    private void RevivePromiseOf(SimNode stopped)
    {
        var own = Disk?.Nodes.FirstOrDefault(promise => promise.NodeId == node.Id);
        var ended = Disk?.Nodes.FirstOrDefault(promise => promise.NodeId == stopped.Id);
        if (Disk is null || own is null || ended is not { IsWithdrawn: true }) return;
        var revived = own with { NodeId = stopped.Id, Node = stopped.Name, Generation = ended.Generation + 1 };
        node.Input(node.Run, new PromisesLoadedInput(Disk with { Nodes = [revived] }));
    }

    private StoredPromises? StoredPromises()
    {
        var own = Disk?.Nodes.FirstOrDefault(promise => promise.NodeId == node.Id);
        if (cluster.Mutation != ManagerMutation.UnheardNodesLikeOthers || Disk is null || own is null) return Disk ?? _unstored;
        var generation = Disk.Nodes.Max(promise => promise.Generation) + 1;
        var copies = cluster.Nodes.Select(other => own with { NodeId = other.Id, Node = other.Name, Generation = generation });
        return Disk with { Nodes = [.. copies] };
    }

    private WatchdogFacts Facts()
    {
        var timeoutMs = Device.TimeoutMs;
        var isBelieved = cluster.Mutation == ManagerMutation.EveryDeviceBelieved;
        if (Device.Driver == SimDriver.Null && !isBelieved) return WatchdogFacts.None;
        var isVerified = isBelieved || Device.Driver == SimDriver.TestedTco || WatchdogDrivers.IsKnownToReset(Device.Identity);
        var latestResetMs = cluster.Mutation switch
        {
            ManagerMutation.EveryDriverResetsOnTime => timeoutMs / 2,
            _ => WatchdogDrivers.LatestResetMs(Device.Identity, timeoutMs),
        };
        return new WatchdogFacts(State(), timeoutMs)
        {
            LatestResetMs = latestResetMs,
            IsUnverified = !isVerified,
            Holding = UsesHolder ? WatchdogHolding.Held : WatchdogHolding.None,
        };
    }

    private WatchdogState State()
    {
        if (IsForeign) return WatchdogState.Foreign;
        if (_isOpen) return WatchdogState.Armed;
        return _hasFailed ? WatchdogState.Failed : WatchdogState.Available;
    }

    private bool Permits(FeedWatchdog permit)
    {
        var nowMs = node.Time.MonotonicMs;
        if (permit.UntilMs > nowMs) return true;
        if (permit.Lease is not { } lease || cluster.Mutation == ManagerMutation.LeaseIgnored) return false;
        if (cluster.Mutation == ManagerMutation.LeaseFromOneVoter) lease = lease with { Needed = 1 };
        return lease.EndMs(cluster.Ring.Leases.RenewalsOf(node)) > nowMs;
    }

    private void Open()
    {
        _hasFailed = Device.IsBusy && !Device.IsCounting;
        if (_hasFailed) return;
        _isOpen = true;
        _isHeld = UsesHolder && cluster.Mutation != ManagerMutation.HolderMissing;
        _hasFeeder = false;
        Device.Open();
        var feeding = ++_feeding;
        cluster.At(FeedingMs, () => Feed(feeding));
    }

    private void Feed(int feeding)
    {
        if (feeding != _feeding || !(_isOpen || _isHeld || _hasFeeder)) return;
        var isPermitted = (_isHeld || (_isOpen && !node.IsHung)) && _permit is { } permit && Permits(permit);
        if (!node.IsPaused && (isPermitted || _hasFeeder)) Device.Feed();
        cluster.At(FeedingMs, () => Feed(feeding));
    }
}
