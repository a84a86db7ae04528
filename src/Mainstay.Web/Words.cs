using System.Globalization;
using System.Text.Json;

namespace Mainstay.Web;

/// <summary>The words of the interface in a language. The English text is the key; <c>{0}</c> and <c>{name}</c> stand for values.</summary>
public sealed class Words(string language)
{
    private static readonly Lazy<Dictionary<string, string>> s_chinese =
        new(() => JsonSerializer.Deserialize<Dictionary<string, string>>(typeof(Words).Assembly.GetManifestResourceStream("zh")!)!);

    /// <summary>The language that somebody has chosen, else the browser's first.</summary>
    public static string LanguageOf(HttpRequest request) =>
        (request.Cookies["mainstay-language"] ?? request.Headers.AcceptLanguage.ToString()).StartsWith("zh", StringComparison.Ordinal)
            ? "zh"
            : "en";

    public string T(string text, params object?[] values)
    {
        var pattern = Translated(text) ?? text;
        return values.Length == 0 ? pattern : string.Format(CultureInfo.InvariantCulture, pattern, values);
    }

    /// <summary>A report by its code and parameters, where the language has words for it; else its message.</summary>
    public string Of(ApiReport report) => Translated("code:" + report.Code) is { } pattern
        && pattern.Split('{', '}') is var parts && parts.Where((_, index) => index % 2 == 1).All(report.Parameters.ContainsKey)
        ? string.Concat(parts.Select((part, index) => index % 2 == 1 ? report.Parameters[part] : part))
        : report.Message;

    private string? Translated(string text) => language == "zh" ? s_chinese.Value.GetValueOrDefault(text) : null;
}
