using System.Globalization;

namespace Mainstay.Operations.Input;

/// <summary>A date such as <c>Aug 23</c>, <c>Sun 23 August</c>, <c>8/23</c> or <c>Sun 23</c>.</summary>
internal sealed record YearlessDate(int Day, int? Month, DayOfWeek? Weekday)
{
    // Two leap days are at most eight years apart.
    private const int SearchedDays = 8 * 366;

    /// <summary>Returns null if the text has another form. The date itself may be impossible.</summary>
    public static YearlessDate? TryParse(string text)
    {
        var words = text.Split([' ', '\t', ',', '/', '-', '.'], StringSplitOptions.RemoveEmptyEntries);
        var weekday = words.Length > 0 ? (DayOfWeek?)IndexOf(DateTimeFormatInfo.InvariantInfo.DayNames, words[0]) : null;
        return (weekday is null ? words : words[1..]) switch
        {
            [var only] when weekday is not null && Number(only) is { } day => new(day, Month: null, weekday),
            [var first, var second] when Number(first) is { } day && NamedMonth(second) is { } month => new(day, month, Weekday: null),
            [var first, var second] when (NamedMonth(first) ?? Number(first)) is { } month && Number(second) is { } day =>
                new(day, month, Weekday: null),
            _ => null,
        };
    }

    /// <summary>The latest such day, or null if the calendar has none.</summary>
    public DateTime? LatestUntil(DateTime lastDay)
    {
        for (var daysAgo = 0; daysAgo < SearchedDays; daysAgo++)
        {
            var date = lastDay.AddDays(-daysAgo);
            if (date.Day == Day && (date.Month == Month || date.DayOfWeek == Weekday)) return date;
        }

        return null;
    }

    private static int? Number(string word) =>
        word.Length <= 2 && int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static int? NamedMonth(string word) => IndexOf(DateTimeFormatInfo.InvariantInfo.MonthNames, word) + 1;

    private static int? IndexOf(string[] names, string word)
    {
        var index = Array.FindIndex(names, name => name.StartsWith(word, StringComparison.OrdinalIgnoreCase));
        return word.Length >= 3 && index >= 0 ? index : null;
    }
}
