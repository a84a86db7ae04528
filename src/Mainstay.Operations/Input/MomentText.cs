using System.Globalization;

namespace Mainstay.Operations.Input;

/// <summary>Moments of the past as people type them.</summary>
public static class MomentText
{
    /// <summary>
    /// A date and time, a time of today such as <c>14:00</c> or <c>2pm</c>, or a time ago such as <c>30M</c>, <c>12H</c>, <c>3d</c>.
    /// </summary>
    /// <exception cref="CommandFailure">It is none of these.</exception>
    public static DateTimeOffset Parse(string text, DateTimeOffset now)
    {
        if (text.TrimStart('-') is [.. var digits, ('M' or 'H' or 'h' or 'd') and var unit] && ushort.TryParse(digits, out var count))
        {
            return now.AddMinutes(-count * (unit == 'M' ? 1 : unit == 'd' ? 24 * 60 : 60));
        }

        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeLocal, out var moment)
            ? moment
            : throw CommandFailure.Of(
                "moment-invalid",
                $"'{text:value}' is not a valid time: give 'YYYY-MM-DD hh:mm', hh:mm for today, or 30M, 12H, 3d for that long ago");
    }

    /// <summary>A form that every tool reads back.</summary>
    public static string Print(DateTimeOffset moment) => $"{moment.UtcDateTime:s}Z";
}
