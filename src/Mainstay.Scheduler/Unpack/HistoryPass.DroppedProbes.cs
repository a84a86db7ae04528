namespace Mainstay.Scheduler;

/// <content>
/// Probes that got no answer because the connection to their node ended (<see cref="ManagerDeviations.IgnoresDroppedProbes"/>).
/// </content>
internal sealed partial class HistoryPass
{
    private readonly List<(ClusterResource Resource, SortedHistory History)> _droppedProbes = [];

    /// <summary>
    /// Counts a dropped probe as a failed copy, unless the resource is known to run elsewhere. The resource is then unknown on
    /// that node, as if the connection had ended just before the probe.
    /// </summary>
    public void UnpackDroppedProbes()
    {
        var possibleCopies = _droppedProbes.FindAll(probe => !RunsSoundly(probe.Resource));
        foreach (var probe in possibleCopies) UnpackResource(probe.History);
    }

    private static bool RunsSoundly(ClusterResource resource)
    {
        if (resource is not { IsFailed: false, Active.Count: > 0 }) return false;
        if (!resource.Active.All(node => node.IsOnlineAndClean)) return false;
        if (resource.MigrationTarget is null) return resource.Active.Count == 1;
        return resource.Active.All(node => node == resource.MigrationSource || node == resource.MigrationTarget);
    }

    /// <summary>Puts off a history that has only a dropped probe, until those of all other nodes are read.</summary>
    private bool TryDeferDroppedProbe(SortedHistory history)
    {
        if (!state.Deviations.IgnoresDroppedProbes || history.Node.Connection is not { IsManaged: true } connection) return false;
        if (history.Entries.Length == 0 || !Array.TrueForAll(history.Entries, IsDroppedProbe)) return false;

        // An instance of a clone on another node does not show that this node has none.
        if (!state.ResourcesById.TryGetValue(history.Id, out var resource)) return false;
        if (resource is not { IsPrimitive: true, IsRemoved: false } || resource.Top is { IsClone: true, IsUnique: false }) return false;

        connection.IsFailed = true;
        connection.StopIfFailed = true;
        _droppedProbes.Add((resource, history));
        return true;
    }

    private static bool IsDroppedProbe(HistoryEntry entry) => entry is { IsProbe: true, Status: RecordedStatus.NotConnected };
}
