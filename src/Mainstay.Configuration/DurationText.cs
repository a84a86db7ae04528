namespace Mainstay.Configuration;

/// <summary>Time values of the command line.</summary>
public static class DurationText
{
    /// <summary>Milliseconds of <c>30</c>, <c>30s</c>, <c>5min</c>, <c>100ms</c>; <see langword="null"/> where the text is none.</summary>
    public static long? Milliseconds(string text)
    {
        var digits = text.TakeWhile(char.IsAsciiDigit).Count();
        if (digits == 0 || digits > 12)
        {
            return null;
        }

        var number = long.Parse(text[..digits]);
        return text[digits..].Trim() switch
        {
            "" or "s" or "sec" => number * 1000,
            "ms" or "msec" => number,
            "us" or "usec" => number / 1000,
            "m" or "min" => number * 60_000,
            "h" or "hr" => number * 3_600_000,
            _ => null,
        };
    }
}
