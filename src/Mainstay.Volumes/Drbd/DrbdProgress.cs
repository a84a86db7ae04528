using System.Globalization;

namespace Mainstay.Volumes.Drbd;

/// <summary>Reads the percentage of a resync or a comparison, which the events lack. Work that has just ended counts as done.</summary>
internal static class DrbdProgress
{
    private const double Done = 100;

    /// <summary>DRBD 8.4 has the progress of a comparison only in <c>/proc/drbd</c>.</summary>
    public static double OfProcFile(string text, string minor)
    {
        var lines = text.Split('\n')
            .SkipWhile(line => !line.TrimStart().StartsWith($"{minor}: cs:", StringComparison.Ordinal))
            .Skip(1)
            .TakeWhile(line => !line.Contains(": cs:", StringComparison.Ordinal));
        var bar = lines.FirstOrDefault(line => line.Contains('%', StringComparison.Ordinal));
        return PercentOf(bar?.Split('%')[0].Split(':')[^1]);
    }

    public static double OfStatus(string text) =>
        PercentOf(text.Split([' ', '\n']).FirstOrDefault(word => word.StartsWith("done:", StringComparison.Ordinal))?.Split(':')[1]);

    private static double PercentOf(string? text) => double.TryParse(text, CultureInfo.InvariantCulture, out var percent) ? percent : Done;
}
