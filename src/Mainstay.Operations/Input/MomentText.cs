using System.Globalization;
using System.Text.RegularExpressions;

namespace Mainstay.Operations.Input;

/// <summary>Moments of the past as people type them, or paste them from logs.</summary>
public static partial class MomentText
{
    private const RegexOptions Relaxed = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace;

    /// <summary>
    /// A date and time, a time of today such as <c>14:00</c> or <c>2pm</c>, or a time ago such as <c>30M</c>, <c>12H</c>, <c>3d</c>.
    /// A date without a year means the latest such day.
    /// </summary>
    /// <exception cref="CommandFailure">It is none of these.</exception>
    public static DateTimeOffset Parse(string text, DateTimeOffset now) => TryParse(text, now) ?? throw CommandFailure.Of(
        "moment-invalid",
        $"'{text:value}' is not a valid time: give 'YYYY-MM-DD hh:mm', hh:mm for today, or 30M, 12H, 3d for that long ago");

    /// <summary>Like <see cref="Parse"/>, but returns null for a text that is no time.</summary>
    /// <remarks>A log from another time zone can have tomorrow's date.</remarks>
    public static DateTimeOffset? TryParse(string text, DateTimeOffset now) => Read(text, now, lastDay: now.Date.AddDays(1));

    /// <summary>Reads the end of a period. A date without a year lies in the future if it would otherwise precede the beginning.</summary>
    /// <exception cref="CommandFailure">The text is no time.</exception>
    public static DateTimeOffset ParseEnd(string text, DateTimeOffset? beginning, DateTimeOffset now)
    {
        var end = Parse(text, now);
        return end < beginning ? Read(text, now, lastDay: now.Date.AddMonths(6)) ?? end : end;
    }

    /// <summary>A form that every tool reads back.</summary>
    public static string Print(DateTimeOffset moment) => $"{moment.UtcDateTime:s}Z";

    // The runtime takes the day for the hour in 'Aug 23 12:00', so it only gets a whole date followed by the time of day.
    private static DateTimeOffset? Read(string text, DateTimeOffset now, DateTime lastDay)
    {
        if (text.TrimStart('-') is [.. var digits, ('M' or 'H' or 'h' or 'd') and var unit] && ushort.TryParse(digits, out var count))
        {
            return now.AddMinutes(-count * (unit == 'M' ? 1 : unit == 'd' ? 24 * 60 : 60));
        }

        if (text == "now") return now;
        var clock = Clock().Match(text);
        var date = text.Remove(clock.Index, clock.Length).Trim(' ', '\t', ',');
        if (date.Length == 0 && clock.Success)
        {
            date = IsoDate(now.Date);
        }
        else if (YearlessDate.TryParse(date) is { } yearless)
        {
            if (yearless.LatestUntil(lastDay) is not { } day) return null;
            date = IsoDate(day);
        }
        else if (!clock.Success && !FourDigits().IsMatch(date) && date.Contains(':', StringComparison.Ordinal))
        {
            return null;
        }

        var whole = $"{date} {clock.Value.Replace("UTC", "GMT", StringComparison.OrdinalIgnoreCase)}";
        return DateTimeOffset.TryParse(whole, CultureInfo.InvariantCulture, DateTimeStyles.AssumeLocal, out var moment) ? moment : null;
    }

    private static string IsoDate(DateTime day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    [GeneratedRegex(
        """
        (?<=^|[\s,])
        (\d\d?(:\d\d?){1,2}([.,]\d+)?(\s?[ap]m)? | \d\d?\s?[ap]m)
        (\s?(Z|UTC|GMT|[+-]\d\d?(:?\d\d)?))?
        (?=$|[\s,])
        """,
        Relaxed,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex Clock();

    [GeneratedRegex(@"\b\d{4}\b", RegexOptions.None, matchTimeoutMilliseconds: -1)]
    private static partial Regex FourDigits();
}
