using System.Text;
using Mainstay.Agents;

namespace Mainstay.Remote.Watchdog;

/// <summary>
/// The resources that may be running on this host. A host without any need not be reset. The list is kept in the run directory, so it
/// outlasts a restart of the daemon and ends with the host.
/// </summary>
internal sealed class ActiveResources(string file)
{
    private readonly HashSet<string> _active = new(File.Exists(file) ? File.ReadAllLines(file) : [], StringComparer.Ordinal);

    /// <summary>How many actions that may start a resource have no result yet, by resource.</summary>
    private readonly Dictionary<string, int> _beginning = new(StringComparer.Ordinal);

    public bool IsEmpty => _active.Count == 0;

    /// <summary>Whether an action may leave its resource running.</summary>
    public static bool Begins(ResourceAction action) => action.Name is "start" or "promote" or "migrate_from" or "migrate_to";

    /// <summary>Notes an action that <see cref="Begins"/>, before its agent runs.</summary>
    /// <exception cref="IOException">The list cannot be written.</exception>
    public void Begin(ResourceAction action)
    {
        if (_active.Add(action.ResourceId)) Save();
        _beginning[action.ResourceId] = _beginning.GetValueOrDefault(action.ResourceId) + 1;
    }

    /// <summary>Records an action's result. A resource counts as running unless it is known to be stopped.</summary>
    /// <exception cref="IOException">The list cannot be written.</exception>
    public void End(ActionResult result)
    {
        var action = result.Action;
        var waiting = _beginning.GetValueOrDefault(action.ResourceId) - (Begins(action) ? 1 : 0);
        if (waiting > 0) _beginning[action.ResourceId] = waiting;
        else _beginning.Remove(action.ResourceId);
        if (action.IsRecurring || action.Name is not ("monitor" or "stop") || result.Status == ExecutionStatus.Cancelled) return;

        var isStopped = action.Name == "stop"
            ? result is { ExitCode: OcfExitCode.Success, Status: ExecutionStatus.Done }
            : result.ExitCode is OcfExitCode.NotRunning or OcfExitCode.NotInstalled;
        var isChanged = isStopped && waiting <= 0 ? _active.Remove(action.ResourceId) : _active.Add(action.ResourceId);
        if (isChanged) Save();
    }

    private void Save()
    {
        var lines = string.Concat(_active.Select(resource => resource + "\n"));
        DurableFile.Write(file, Encoding.UTF8.GetBytes(lines), FileWriteOptions.Unflushed);
    }
}
