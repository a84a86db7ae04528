using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>Dates that no calendar has, and ranges of time in which no instant lies.</summary>
public static class ImpossibleDates
{
    /// <summary>What is impossible in a <c>date_expression</c>, whatever the time is.</summary>
    /// <param name="expression">The element.</param>
    public static IEnumerable<CibProblem> Find(XElement expression)
    {
        var (start, end) = (expression.Value("start"), expression.Value("end"));
        foreach (var date in new[] { start, end }.Where(date => date is not null && !TryRead(date, out _)))
        {
            yield return CibProblem.Error(expression, $"'{date}' is not an ISO 8601 date", "write it as 2026-12-31 or 2026-12-31 18:00");
        }

        if (expression.Value("operation") is null or "in_range"
            && TryRead(start, out var first) && TryRead(end, out var last) && first.EpochSeconds > last.EpochSeconds)
        {
            yield return CibProblem.Error(expression, $"the start '{start}' is later than the end '{end}'", "exchange them");
        }

        foreach (var part in expression.Elements("date_spec").Attributes())
        {
            if (Advice(part.Name.LocalName, part.Value) is not { } advice) continue;
            yield return CibProblem.Error(expression, $"invalid {part.Name.LocalName} '{part.Value}' in 'date-spec'", advice);
        }
    }

    /// <summary>Reads a date; a time alone is taken to be of any day.</summary>
    internal static bool TryRead(string? text, out CibDateTime value) => CibDateTime.TryParse(text, new CibDateTime(0, 0), out value);

    private static string? Advice(string name, string text)
    {
        var (least, most) = name switch
        {
            "seconds" or "minutes" => (0, 59),
            "hours" => (0, 23),
            "weekdays" => (1, 7),
            "monthdays" => (1, 31),
            "yeardays" => (1, 366),
            "weeks" => (1, 53),
            "months" => (1, 12),
            "years" or "weekyears" => (1, 9999),
            _ => (0, 0),
        };
        if (most == 0) return null;
        if (!IntegerRange.TryParse(text, out var range) || !Fits(range.First) || !Fits(range.Last))
        {
            return $"use a number or a range within {least}-{most}{(name == "weekdays" ? "; Monday is 1, Sunday 7" : "")}";
        }

        return range.Last >= 0 && range.First > range.Last
            ? $"a range does not wrap around: join {range.First}-{most} and {least}-{range.Last} by 'or'"
            : null;

        bool Fits(long bound) => bound == -1 || (bound >= least && bound <= most);
    }
}
