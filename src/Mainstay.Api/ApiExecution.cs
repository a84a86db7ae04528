namespace Mainstay.Api;

/// <summary>
/// Where an operation is carried out. Each kind of worker has its own slots, so that none blocks another.
/// </summary>
public enum ApiExecution
{
    /// <summary>The node agent answers by itself.</summary>
    Agent,

    /// <summary>A worker reads the present state or configuration.</summary>
    Read,

    /// <summary>A worker plans a change or replays the history, which can take long.</summary>
    Plan,

    /// <summary>A worker writes one object of the configuration.</summary>
    Write,

    /// <summary>A worker runs a task, which outlives the request.</summary>
    Task,

    /// <summary>A worker watches the cluster for all listeners of a user.</summary>
    Events,
}
