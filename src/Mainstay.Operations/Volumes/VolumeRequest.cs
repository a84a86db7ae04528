using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Volumes;

/// <summary>The choices for a new volume.</summary>
/// <param name="Name">Its name in the cluster.</param>
public sealed record VolumeRequest(string Name)
{
    /// <summary>The usable size. A device needs none, and is always used in full.</summary>
    public long? Bytes { get; init; }

    /// <summary>The storage; null for the one volume group with room, or else a file.</summary>
    public StorageRequest? Storage { get; init; }

    /// <summary>The nodes of the two copies. The list may be empty if the cluster has two nodes, or another choice names them.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The node that becomes the first primary; null for the first of the nodes.</summary>
    public string? Source { get; init; }

    /// <summary>The link of the ring that also carries replication; null for the first one.</summary>
    public int? Link { get; init; }

    /// <summary>The addresses of the nodes on a link of its own. They replace <see cref="Link"/>.</summary>
    public IReadOnlyDictionary<string, string> Addresses { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>ext4 or xfs.</summary>
    public string FileSystem { get; init; } = "ext4";

    /// <summary>Where the primary mounts the volume.</summary>
    public string Mount { get; init; } = VolumeNames.UsualMount(Name);
}

/// <summary>The storage that an administrator has named.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Everywhere">The device, the volume group or the folder on all nodes; null if each node has its own.</param>
/// <param name="ByNode">The places of single nodes.</param>
public sealed record StorageRequest(BackingKind Kind, string? Everywhere, IReadOnlyDictionary<string, string> ByNode)
{
    /// <summary>The devices whose content may be destroyed, each as <c>NODE:DEVICE</c>.</summary>
    public IReadOnlyList<string> Overwritten { get; init; } = [];

    /// <summary>The storage of a node.</summary>
    /// <exception cref="CommandFailure">None was named for it, or its name is malformed.</exception>
    public VolumeBacking On(string node)
    {
        var place = Everywhere ?? ByNode.GetValueOrDefault(node) ?? throw CommandFailure.Of(
            "volume-storage-unnamed", $"the storage of {node:node} is missing: name it as {node:_}=PLACE");
        return VolumeBacking.Parse($"{new VolumeBacking(Kind, place)}") ?? throw CommandFailure.Of(
            "volume-place-invalid", $"'{place:value}' is not valid: --device and --file-in take an absolute path, and --vg a group's name");
    }

    /// <summary>Whether the content of a node's device may be destroyed.</summary>
    public bool Overwrites(string node) => Overwritten.Contains($"{node}:{On(node).Place}", StringComparer.Ordinal);
}
