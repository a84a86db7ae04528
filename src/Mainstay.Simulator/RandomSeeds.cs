using System.Security.Cryptography;

namespace Mainstay.Simulator;

/// <summary>Draws the first seed of a campaign from a range so large that its seeds have almost certainly never run.</summary>
internal static class RandomSeeds
{
    /// <summary>The seeds that people choose lie below this one.</summary>
    public const ulong Least = 1UL << 32;

    /// <summary>Many readers of JSON round integers above 2^53.</summary>
    private const ulong Range = 1UL << 52;

    public static ulong Draw() => Least + (BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) % Range);
}
