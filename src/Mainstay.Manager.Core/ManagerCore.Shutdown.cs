namespace Mainstay.Manager.Core;

/// <summary>How far this node is with stopping its resources.</summary>
/// <param name="IsPermitted">Whether the cluster has done all that it can, and lets the node leave.</param>
/// <param name="Active">The resources that this manager does not know to be stopped.</param>
/// <param name="HasFailedStop">Whether the last action of one of them is a failed stop or demotion.</param>
public sealed record ShutdownProgress(bool IsPermitted, IReadOnlyList<string> Active, bool HasFailedStop);

/// <content>Reports the resources that are still active during a shutdown.</content>
public sealed partial class ManagerCore
{
    /// <inheritdoc/>
    public ShutdownProgress GetShutdownProgress()
    {
        var running = _executor.History.Where(entry => entry.Value.Class != "stonith" && !LocalRest.IsStopped(entry.Value)).ToList();
        var starting = _executor.Pending.Where(action => action.Class != "stonith" && LocalRest.Begins(action.Task));
        var active = running.Select(entry => entry.Key).Union(starting.Select(action => action.ResourceId), StringComparer.Ordinal);
        return new ShutdownProgress(
            IsPermitted: _state?.FindNode(_identity.NodeName) is { IsExpectedDown: true, IsFenced: false, IsShuttingDown: true },
            Active: [.. active],
            HasFailedStop: running.Exists(entry => LocalRest.HasFailedToStop(entry.Value)));
    }
}
