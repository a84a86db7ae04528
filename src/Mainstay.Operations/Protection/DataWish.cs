using Mainstay.Operations.Volumes;

namespace Mainstay.Operations.Protection;

/// <summary>What <c>protect</c> is asked to do with the data of a service.</summary>
/// <param name="Folders">The folders that move into the volume.</param>
public sealed record DataWish(IReadOnlyList<string> Folders)
{
    /// <summary>The name of the volume; null for the one that the service has, or else for its name with <c>-data</c>.</summary>
    public string? Volume { get; init; }

    /// <summary>Gives the choices for a new volume of some name; null if the administrator has made none.</summary>
    public Func<string, VolumeRequest>? RequestFor { get; init; }

    /// <summary>The options that repeat this wish once the volume exists.</summary>
    internal IEnumerable<string> Options =>
        [.. Folders.SelectMany(folder => new[] { "--data", folder }), .. Volume is null ? [] : new[] { "--volume", Volume }];
}
