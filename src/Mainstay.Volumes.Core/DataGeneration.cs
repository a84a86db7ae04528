namespace Mainstay.Volumes.Core;

/// <summary>DRBD's generation identifiers of one copy, as 16 hexadecimal digits without the bit for the role.</summary>
/// <param name="Current">The present generation; null on a blank disk.</param>
/// <param name="Base">The generation from which the bitmap of changes counts, or null.</param>
/// <param name="Earlier">The older generations that DRBD still knows.</param>
public sealed record DataGeneration(string? Current, string? Base, IReadOnlyList<string> Earlier)
{
    /// <summary>Whether the data is of a generation, or has grown from it.</summary>
    public bool Includes(string? generation) =>
        generation is not null && (generation == Current || generation == Base || Earlier.Contains(generation, StringComparer.Ordinal));
}

/// <summary>The states of a disk in DRBD.</summary>
public enum DiskState
{
    /// <summary>The state is not known, as for the disk of a peer that is not connected.</summary>
    Unknown,

    /// <summary>No disk is attached, or it has failed.</summary>
    Diskless,

    /// <summary>The data is unusable, as during a resync.</summary>
    Inconsistent,

    /// <summary>The data is usable, and DRBD takes it for old.</summary>
    Outdated,

    /// <summary>The data is usable, and of unknown age.</summary>
    Consistent,

    /// <summary>DRBD takes the data for current, which alone proves nothing.</summary>
    UpToDate,
}
