namespace Mainstay.Operations.Resources;

/// <summary>Selects the failures or the history to forget. A property that is null selects all.</summary>
public sealed record CleanupScope
{
    /// <summary>The id of the resource.</summary>
    public string? Resource { get; init; }

    /// <summary>The name of the node.</summary>
    public string? Node { get; init; }

    /// <summary>The operation that has failed. A refresh ignores it.</summary>
    public string? Operation { get; init; }

    /// <summary>The interval of that operation. A refresh ignores it.</summary>
    public long? IntervalMs { get; init; }

    /// <summary>Whether the whole history is forgotten instead of the failures, so that the cluster probes.</summary>
    public bool IsRefresh { get; init; }

    /// <summary>Whether the administrator confirms that the resources do not run on the node. This needs a refresh and a node.</summary>
    public bool ConfirmsStopped { get; init; }
}
