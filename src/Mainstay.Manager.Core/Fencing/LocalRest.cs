namespace Mainstay.Manager.Core;

/// <summary>Whether anything runs on this node that another node must not run too.</summary>
internal static class LocalRest
{
    private const int NotRunning = 7;
    private const int NotInstalled = 5;

    /// <summary>The action may leave a resource running.</summary>
    public static bool Begins(string task) => task is "start" or "promote" or "migrate_from" or "migrate_to" or "reload" or "reload-agent";

    /// <summary>
    /// Whether no resource is running or starting. A resource counts as running unless it is known to have stopped.
    /// </summary>
    public static bool IsAtRest(LocalExecutor executor) =>
        !RunsServices(executor.History.Values)
        && !executor.Pending.Any(action => action.Class != "stonith" && Begins(action.Task));

    /// <summary>Whether a resource other than a fence device may run, according to the histories of one node.</summary>
    public static bool RunsServices(IEnumerable<ResourceHistory> histories) =>
        histories.Any(history => history.Class != "stonith" && !IsStopped(history));

    /// <summary>Whether a resource may run on when its manager has ended. The connection to a remote node ends with the manager.</summary>
    public static bool OutlivesManager(ResourceHistory history) =>
        history is { Class: not "stonith", IsConnection: false } && !IsStopped(history);

    /// <summary>Whether the action may begin a resource that runs on when its manager has ended.</summary>
    public static bool OutlivesManager(InFlightAction action) =>
        action is { Class: not "stonith", IsConnection: false } && Begins(action.Task);

    /// <summary>Whether the last action of a resource is a failed stop or demotion.</summary>
    public static bool HasFailedToStop(ResourceHistory history)
    {
        var actions = history.Entries.Values.Where(record => record.IntervalMs == 0 && record.Operation != "notify");
        return actions.MaxBy(record => record.CallId) is { Operation: "stop" or "demote" } and not { ExitCode: 0, Status: 0 };
    }

    /// <summary>The last action of a resource has stopped it, or has found it stopped.</summary>
    public static bool IsStopped(ResourceHistory history)
    {
        OperationRecord? last = null;
        for (var index = 0; index < history.Entries.Count; index++)
        {
            var record = history.Entries.GetValueAtIndex(index);
            if (record.IntervalMs == 0 && record.Operation != "notify" && record.CallId > (last?.CallId ?? -1)) last = record;
        }

        return last switch
        {
            null => true,
            { Operation: "stop", ExitCode: 0, Status: 0 } => true,
            { Operation: "monitor", ExitCode: NotRunning or NotInstalled } => true,
            _ => false,
        };
    }
}
