using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;

namespace Mainstay.Web.Language;

/// <summary>The words of the interface in a language. The English text is the key; <c>{0}</c> and <c>{name}</c> stand for values.</summary>
public sealed class Words(string language)
{
    private const int RememberedMax = 5000;
    private static readonly Lazy<Dictionary<string, string>> s_chinese =
        new(() => JsonSerializer.Deserialize<Dictionary<string, string>>(typeof(Words).Assembly.GetManifestResourceStream("zh")!)!);
    private readonly ConcurrentDictionary<(string Text, string Section), string> _said = new();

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

    /// <summary>What the cluster has said, line by line in this language where the phrase book has it.</summary>
    public string Said(string text, string section = PhraseBook.Said)
    {
        if (language != "zh") return text;

        // A table of events is drawn again at every change.
        if (_said.Count > RememberedMax) _said.Clear();
        return _said.GetOrAdd((text, section), _ =>
            string.Join('\n', text.Split('\n').Select(line => PhraseBook.Chinese.Translate(line, section) ?? line)));
    }

    /// <summary>A message in this language.</summary>
    public string Of(Message message) => language == "zh" ? MessageTranslator.Chinese.Translate(message) : message.Text;

    /// <summary>An event in this language.</summary>
    public string Of(EventView entry) => entry.Detail is { } detail ? Of(detail) : Said(entry.Text);

    /// <summary>A report in this language.</summary>
    public string Of(ApiReport report) =>
        report.Detail is { } detail && Of(detail) is var text && text != detail.Text ? text : BySentence(report);

    private string BySentence(ApiReport report) => Said(report.Message) is var said && said != report.Message ? said
        : Translated("code:" + report.Code)?.Split('{', '}') is { } parts
            && parts.Where((_, index) => index % 2 == 1).All(report.Parameters.ContainsKey)
        ? string.Concat(parts.Select((part, index) => index % 2 == 0 ? part
            : part == "reason" ? Said(report.Parameters[part]) : report.Parameters[part]))
        : report.Message;

    private string? Translated(string text) => language == "zh" ? s_chinese.Value.GetValueOrDefault(text) : null;
}
