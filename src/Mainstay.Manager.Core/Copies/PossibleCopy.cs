using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>What the cluster is to do with a copy.</summary>
internal enum CopyFate
{
    /// <summary>The configuration has its resource.</summary>
    Configured,

    /// <summary>Its resource was deleted, and the cluster is to stop it.</summary>
    Deleted,

    /// <summary>Its resource was deleted while the cluster could not stop it, so the service may be meant to run on.</summary>
    LeftAlone,
}

/// <summary>A resource that may be active on a node.</summary>
/// <param name="Resource">The resource, by its id in the history.</param>
/// <param name="NodeId">The node.</param>
internal sealed record PossibleCopy(string Resource, uint NodeId)
{
    public string? Class { get; init; }

    public string? Provider { get; init; }

    public string? Type { get; init; }

    /// <summary>The parameters with which it runs; null if they are not known. They outlast the resource's deletion.</summary>
    public SmallMap<string>? Parameters { get; init; }

    /// <summary>Whether it may be promoted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsPromoted { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public CopyFate Fate { get; init; }

    /// <summary>The resources that replaced it with the same agent and parameters; null for none. They are the same service.</summary>
    public List<string>? RenamedTo { get; init; }
}

/// <summary>The copies that a joining member knows of on its own node and on its remote nodes.</summary>
/// <param name="Copies">The copies. Their fate applies only if the cluster's configuration lacks the resource.</param>
/// <param name="NewestChange">The last change of the configuration that the member has seen; null if it is not known.</param>
internal sealed record CopyClaims(List<PossibleCopy> Copies, ChangeMark? NewestChange);
