using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Interruptions;

/// <summary>Why the cluster may rightly wait for an administrator.</summary>
internal enum RightWait
{
    /// <summary>No running member has quorum.</summary>
    NoQuorum,

    /// <summary>A node has stopped in order with services running, and no device can fence it.</summary>
    StoppedWithServices,

    /// <summary>A node has stopped in order with services running, and a refresh of that node has erased the reason to fence it.</summary>
    UnconfirmedCopy,

    /// <summary>Every host on which the service may run has had a fault.</summary>
    NoHostLeft,

    /// <summary>The remote target of a migration has never answered, and only a watchdog can fence it.</summary>
    UnguardedTarget,
}

/// <summary>Something that is not as it should be at the end.</summary>
internal sealed record SceneFlaw(string Rule, string Text);

/// <summary>Compares what really runs with what the administrator has asked for.</summary>
internal sealed class SceneJudge(SceneCluster stage, SceneAdministrator administrator, SceneHostFaults faults)
{
    private const string Service = SceneCluster.Service;

    private readonly SimCluster _cluster = stage.Cluster;

    public bool IsDisabled { get; set; }

    /// <summary>Where the service, or its promoted role, belongs while all hosts work; null if it may stay anywhere.</summary>
    public SimHost? Home { get; set; }

    /// <summary>No agent, device or manager is at work.</summary>
    public bool IsQuiet =>
        administrator.IsContent
        && _cluster.Devices.Running == 0
        && !_cluster.Hosts.Any(host => host.Agents.IsBusy)
        && _cluster.Nodes.TrueForAll(node => !node.IsInGroup || (node.Core.IsIdle && !node.Core.AwaitsFencingRetry));

    /// <summary>What is wrong while hosts may still be down; null if nothing is.</summary>
    public SceneFlaw? FindFlaw()
    {
        var hosts = _cluster.Hosts.Where(host => host.Agents.Find(Service) is { Life: not ServiceLife.Down }).ToList();
        var runsOn = hosts.Find(host => !IsLeftAlone(host))?.Name;
        if (administrator.HasDeleted && runsOn is not null) return new SceneFlaw("DEL-1", $"{Service} is deleted, but runs on {runsOn}");
        if (IsDisabled && runsOn is not null) return Late($"{Service} is disabled, but runs on {runsOn}");
        if (IsWanted && FindLack(Service) is { } lack) return lack;
        var hasPrimary = hosts.Exists(host => host.Agents.IsPromoted(Service));
        if (IsWanted && stage.IsPromotable && !hasPrimary) return Late($"{Service} has no primary");
        if (FindLack(SceneCluster.Bystander) is { } other) return other;
        if (_cluster.Hosts.FirstOrDefault(faults.Stopping.Contains) is { } stopping) return Late($"{stopping.Name} does not stop");
        if (!administrator.IsContent) return Late("a change is not acknowledged");
        return IsQuiet ? null : Late("the cluster is not idle");
    }

    /// <summary>What is wrong although all hosts could work; null if nothing is.</summary>
    public SceneFlaw? FindLastFlaw()
    {
        if (FindFlaw() is { } flaw) return flaw;
        if (_cluster.Hosts.FirstOrDefault(host => !IsServed(host)) is { } absent) return Late($"{absent.Name} is not in the cluster");
        if (!IsWanted) return null;
        if (stage.IsPromotable && _cluster.Where(Service).Count != 2) return Late($"{Service} lacks an instance");
        var isAtHome = Home is null || (stage.IsPromotable ? Home.Agents.IsPromoted(Service) : Home.Agents.IsActive(Service));
        return isAtHome ? null : Late($"{Service} is not on {Home!.Name}, which it prefers");
    }

    /// <summary>The reason for which the cluster cannot go on by itself; null if it has none.</summary>
    public RightWait? FindWait()
    {
        if (!_cluster.Nodes.Exists(node => node.IsInGroup && _cluster.Ring.IsQuorate(node))) return RightWait.NoQuorum;
        var isUnfenceable = faults.Stopped.Any(MayHoldServices) || faults.LostAfterStop.Count > 0;
        if (stage.Scene.Fencing == SceneFencing.Watchdog && isUnfenceable) return RightWait.StoppedWithServices;
        if (faults.Stopped.Any(host => IsStranded(host) && host.Name == administrator.RefreshedHost)) return RightWait.UnconfirmedCopy;
        var isDown = IsWanted && _cluster.Where(Service).Count == 0;
        if (isDown && stage.Scene.Fencing == SceneFencing.Watchdog && MayHaveReachedLostRemote()) return RightWait.UnguardedTarget;
        return isDown && stage.AllowedHosts.All(IsHarmed) ? RightWait.NoHostLeft : null;
    }

    /// <summary>Whether the deleted service runs on, as the manual allows.</summary>
    public bool HasHandedBack => _cluster.Hosts.Any(host => IsLeftAlone(host) && host.Agents.IsActive(Service));

    private bool IsWanted => !IsDisabled && !administrator.HasDeleted;

    private static SceneFlaw Late(string text) => new("LIVE-1", text);

    private static bool IsServed(SimHost host) => host switch
    {
        SimNode member => member.IsInGroup,
        SimRemoteHost remote => remote is { IsListening: true, Owners: [var owner] } && !remote.IsCutFrom(owner),
        _ => false,
    };

    /// <summary>A guest is fenced by a stop of its machine, so it needs no device.</summary>
    private bool IsStranded(SimHost host) =>
        host is not SimRemoteHost { Machine: not null }
        && stage.Plans.Services.Exists(service => host.Agents.Find(service.Id) is { Life: not ServiceLife.Down });

    /// <summary>Nobody can tell a remote target that was off from one that has booted, and has received the service unguarded.</summary>
    private bool MayHaveReachedLostRemote() =>
        _cluster.Hosts.Any(host => host.Agents.History.Contains($"migrate_to {Service}"))
        && _cluster.Nodes.Exists(node => node.IsRunning && node.Core.State?.Migrations is [{ Arrival: not { Status: 0 } }])
        && Home is SimRemoteHost { Machine: null } target
        && IsHarmed(target);

    /// <summary>An agent may move its service only in the second half of a migration, so the source counts until then.</summary>
    private bool MayHoldServices(SimHost host) =>
        IsStranded(host)
        || (host.Agents.History.FindLast(call => call is $"migrate_to {Service}" or $"stop {Service}") == $"migrate_to {Service}"
            && !_cluster.Hosts.Any(other => other.Agents.History.Contains($"migrate_from {Service}")));

    /// <summary>
    /// The cluster hands back a service that was deleted in a window, once its history is gone (docs/concepts/resources.md).
    /// A new manager has no history, and a new connection erases that of a remote node.
    /// </summary>
    private bool IsLeftAlone(SimHost host) =>
        administrator.HasDeletedInWindow && (faults.Harmed.Contains(host) || (host is SimRemoteHost && faults.Harmed.Count > 0));

    private bool IsHarmed(SimHost host) => faults.Harmed.Contains(host) && !IsServed(host);

    /// <summary>A copy that nobody monitors has been forgotten, although it runs.</summary>
    private SceneFlaw? FindLack(string service)
    {
        var hosts = _cluster.Hosts.Where(host => host.Agents.IsActive(service)).ToList();
        if (hosts.Count == 0) return Late($"{service} runs nowhere");
        var unwatched = hosts.Find(host => !IsServed(host) || !host.Agents.Watches(host.Agents.Service(service)));
        return unwatched is null ? null : Late($"{service} runs on {unwatched.Name} without a monitor");
    }
}
