using System.Globalization;

namespace Mainstay.Volumes.Core.Storage;

/// <summary>Reads and writes sizes, and accounts for DRBD's meta-data at the end of the storage.</summary>
public static class VolumeSize
{
    /// <summary>The largest device of DRBD.</summary>
    public const long Most = 1L << 50;

    private const long Mebibyte = 1 << 20;
    private const string Units = "KMGTP";

    /// <summary>The smallest volume on which a file system can be made.</summary>
    public static long LeastFor(string fileSystem) => (fileSystem == "xfs" ? 300 : 16) * Mebibyte;

    /// <summary>Reads a size such as <c>10G</c> or <c>1.5TiB</c>. All units are powers of 1024. Returns null without a unit.</summary>
    public static long? Parse(string text)
    {
        var number = new string([.. text.TakeWhile(letter => char.IsAsciiDigit(letter) || letter == '.')]);
        var unit = text[number.Length..].TrimStart(' ').ToUpperInvariant();
        if (unit is not ([_] or [_, 'B'] or [_, 'I', 'B'])) return null;
        var power = Units.IndexOf(unit[0], StringComparison.Ordinal) + 1;
        if (power == 0 || !decimal.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count))
        {
            return null;
        }

        var factor = 1L << (10 * power);
        return count > long.MaxValue / 2 / factor ? long.MaxValue / 2 : (long)Math.Ceiling(count * factor);
    }

    /// <summary>A size for people, such as <c>1.5 GiB</c>. It is rounded down.</summary>
    public static string Format(long bytes)
    {
        var power = 1;
        while (power < Units.Length && bytes >= 1L << (10 * (power + 1))) power++;
        var count = Math.Floor((decimal)bytes * 100 / (1L << (10 * power))) / 100;
        return string.Create(CultureInfo.InvariantCulture, $"{count:0.##} {Units[power - 1]}iB");
    }

    /// <summary>What remains of some storage. The meta-data takes 36 KiB, and 4 KiB for each 128 MiB.</summary>
    public static long UsableOf(long storageBytes) =>
        Math.Max(0, (storageBytes / 4096 * 4096) - (36 << 10) - (RoundUp(storageBytes, 128 * Mebibyte) >> 15));

    /// <summary>The storage that a volume needs, in whole mebibytes.</summary>
    public static long StorageFor(long usableBytes)
    {
        var bytes = RoundUp(usableBytes, Mebibyte);
        while (UsableOf(bytes) < usableBytes) bytes = RoundUp(bytes + usableBytes - UsableOf(bytes), Mebibyte);
        return bytes;
    }

    /// <summary>The next multiple of a unit.</summary>
    public static long RoundUp(long bytes, long unit) => (bytes + unit - 1) / unit * unit;

    /// <summary>Why a volume cannot have a size, or null.</summary>
    public static Message? Problem(long usableBytes, string fileSystem)
    {
        var least = LeastFor(fileSystem);
        if (usableBytes >= least && usableBytes <= UsableOf(Most)) return null;
        return Message.Of(
            "volume-size-limits",
            $"a volume with {fileSystem:type} must have at least {Format(least):least} and less than {Format(Most):most}, "
            + $"but this one would have {Format(usableBytes):size}");
    }
}
