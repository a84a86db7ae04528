using System.Globalization;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Converts between the values of option files and those of variables.</summary>
internal static class SettingValue
{
    /// <summary>Whether a name can stand in a statement.</summary>
    public static bool IsName(string name) =>
        name.Length > 0 && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '.');

    public static bool AreEqual(string first, string second) => Normal(first) == Normal(second);

    /// <summary>A numeric variable refuses a quoted number, and a size such as 16M.</summary>
    public static string Literal(string value) => Number(value)?.ToString(CultureInfo.InvariantCulture) ?? MySqlDialect.Quote(value);

    private static string Normal(string value) => value.ToUpperInvariant() switch
    {
        "ON" or "TRUE" or "YES" => "1",
        "OFF" or "FALSE" or "NO" => "0",
        _ when Number(value) is { } number => number.ToString("0.######", CultureInfo.InvariantCulture),
        var text => string.Join(',', text.TrimEnd('/').Split(',', StringSplitOptions.TrimEntries).Order(StringComparer.Ordinal)),
    };

    private static decimal? Number(string value)
    {
        const int DigitsMax = 20;
        var power = value.Length < 2 ? 0 : "KMGT".IndexOf(char.ToUpperInvariant(value[^1]), StringComparison.Ordinal) + 1;
        var digits = power > 0 ? value[..^1] : value;
        var style = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        var isNumber = decimal.TryParse(digits, style, CultureInfo.InvariantCulture, out var number);
        return isNumber && digits.Length + (4 * power) <= DigitsMax ? number * (1L << (10 * power)) : null;
    }
}
