namespace Mainstay.Configuration.Checks;

/// <summary>Names in messages.</summary>
public static class OptionNames
{
    /// <summary>The error about unknown option names.</summary>
    public static Report Invalid(IReadOnlyList<string> bad, IReadOnlyCollection<string> allowed, string what)
    {
        var sorted = bad.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList();
        var others = string.Concat(sorted.Skip(1).Select(name => $", '{name}'"));
        var plural = bad.Count > 1 ? "s:" : "";
        var hint = bad.Count == 1 ? Suggestion.For(bad[0], allowed) : null;
        return Report.Error(
            "options-not-allowed",
            $"invalid {what:_}option{plural:_} '{sorted[0]:option}'{others:others}, "
            + $"allowed options are: {Quoted(allowed):allowed}{hint:hint}",
            ReportCategory.OptionUnknown);
    }

    /// <summary>Words in quotes, sorted, separated by commas.</summary>
    public static string Quoted(IEnumerable<string> words) =>
        string.Join(", ", words.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).Select(w => $"'{w}'"));
}
