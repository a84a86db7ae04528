namespace Mainstay.Scheduler;

/// <summary>Options for formatting resources. The option letters are those of crm_mon.</summary>
public record ResourceTextOptions
{
    /// <summary>Inactive resources too (<c>-r</c>).</summary>
    public bool ShowInactive { get; init; }

    /// <summary>Numbers instead of names (<c>-b</c>).</summary>
    public bool Brief { get; init; }

    /// <summary>Node ids, instances of clones, replicas (<c>-R</c>).</summary>
    public bool ShowDetail { get; init; }

    /// <summary>Resources without their nodes.</summary>
    public bool HideNodes { get; init; }

    /// <summary>Descriptions of resources (<c>--show-description</c>, <c>-R</c>).</summary>
    public bool ShowDescription { get; init; }

    /// <summary>Actions in flight.</summary>
    public bool ShowPending { get; init; } = true;
}
