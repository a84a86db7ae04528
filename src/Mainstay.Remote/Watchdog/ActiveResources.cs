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

    /// <summary>Whether the file lacks an active resource, which lasts if a write fails.</summary>
    private bool _isFileIncomplete;

    public bool IsEmpty => _active.Count == 0;

    /// <summary>Whether an action may leave its resource running.</summary>
    public static bool Begins(ResourceAction action) => action.Name is "start" or "promote" or "migrate_from" or "migrate_to";

    /// <summary>Notes an action that <see cref="Begins"/>, before its agent runs.</summary>
    /// <exception cref="IOException">The list cannot be written.</exception>
    public void Begin(ResourceAction action)
    {
        _beginning[action.ResourceId] = _beginning.GetValueOrDefault(action.ResourceId) + 1;
        Add(action.ResourceId);
    }

    /// <summary>Stops waiting for the result of an action that was passed to <see cref="Begin"/>.</summary>
    public void Forget(ResourceAction action)
    {
        var waiting = _beginning.GetValueOrDefault(action.ResourceId) - 1;
        if (waiting > 0) _beginning[action.ResourceId] = waiting;
        else _beginning.Remove(action.ResourceId);
    }

    /// <summary>Writes the file if it lacks an active resource.</summary>
    /// <exception cref="IOException">The list cannot be written.</exception>
    public void CompleteFile()
    {
        if (_isFileIncomplete) Save();
    }

    /// <summary>Records an action's result. A resource counts as running unless it is known to be stopped.</summary>
    /// <exception cref="IOException">The list cannot be written.</exception>
    public void End(ActionResult result)
    {
        var action = result.Action;
        if (Begins(action)) Forget(action);
        if (action.IsRecurring || action.Name is not ("monitor" or "stop") || result.Status == ExecutionStatus.Cancelled) return;

        var isStopped = action.Name == "stop"
            ? result is { ExitCode: OcfExitCode.Success, Status: ExecutionStatus.Done }
            : result.ExitCode is OcfExitCode.NotRunning or OcfExitCode.NotInstalled;
        if (!isStopped || _beginning.ContainsKey(action.ResourceId)) Add(action.ResourceId);
        else if (_active.Remove(action.ResourceId)) Save();
    }

    private void Add(string resource)
    {
        if (_active.Add(resource)) _isFileIncomplete = true;
        CompleteFile();
    }

    private void Save()
    {
        var lines = string.Concat(_active.Select(resource => resource + "\n"));
        DurableFile.Write(file, Encoding.UTF8.GetBytes(lines), FileWriteOptions.Unflushed);
        _isFileIncomplete = false;
    }
}
