using System.Globalization;
using System.Text.Json;

namespace Mainstay.Web.Language;

/// <summary>The texts of the pages and the messages of the cluster in the visitor's language.</summary>
public sealed class Words(string language)
{
    private const string Chinese = "zh";
    private const string English = "en";

    private static readonly Lazy<Dictionary<string, string>> s_chinesePageTexts = new(ReadChinesePageTexts);

    /// <summary>The language that the visitor has chosen, or else the first language of the browser.</summary>
    public static string LanguageOf(HttpRequest request)
    {
        var wanted = request.Cookies["mainstay-language"] ?? request.Headers.AcceptLanguage.ToString();
        return wanted.StartsWith(Chinese, StringComparison.Ordinal) ? Chinese : English;
    }

    /// <summary>A text of a page. The English text is the key, and <c>{0}</c> stands for the first value.</summary>
    public string T(string text, params object?[] values)
    {
        var pattern = language == Chinese ? s_chinesePageTexts.Value.GetValueOrDefault(text, text) : text;
        return values.Length == 0 ? pattern : string.Format(CultureInfo.InvariantCulture, pattern, values);
    }

    /// <summary>A few names as a part of a sentence. Of a long list, only the first names and their number remain.</summary>
    public string Names(IEnumerable<string> names, int shownMax = 4)
    {
        var all = names.Distinct(StringComparer.Ordinal).ToList();
        if (all.Count > shownMax) all = [.. all[..(shownMax - 1)], T("{0} more", all.Count - shownMax + 1)];
        return Of(Message.Join(ListStyle.And, all));
    }

    /// <summary>A duration in the unit that suits it.</summary>
    public string Duration(long milliseconds) => Of(IncidentStory.Duration(milliseconds));

    /// <summary>A size such as <c>1.5 GiB</c>. It is rounded down, as in the commands.</summary>
    public static string Size(long bytes)
    {
        string[] units = ["KiB", "MiB", "GiB", "TiB", "PiB"];
        var power = Math.Clamp((int)long.Log2(bytes) / 10, 1, units.Length);
        var count = Math.Floor((decimal)bytes * 100 / (1L << (10 * power))) / 100;
        return string.Create(CultureInfo.InvariantCulture, $"{count:0.##} {units[power - 1]}");
    }

    /// <summary>A message in this language.</summary>
    public string Of(Message message) =>
        language == Chinese ? MessageTranslator.Chinese.Translate(message) : InEnglish(message);

    /// <summary>An event in this language.</summary>
    public string Of(EventView entry) => entry.Detail is { } detail ? Of(detail) : entry.Text;

    /// <summary>A report in this language.</summary>
    public string Of(ApiReport report)
    {
        if (report.Detail is not { } detail) return report.Message;

        if (detail.Code == "create-two-nodes")
        {
            return T("Two nodes need a fence device, and both must be up for a start. You can add an arbiter under Network and quorum.");
        }

        // The message would add the command line's option that overrides it, for which a page has its own control.
        return Of(detail);
    }

    // The command line's text for a timeout advises an option, which a page does not have.
    private static string InEnglish(Message message)
    {
        if (message.Code == "host-call-timed-out") return $"no answer in {message.ValueOf("seconds")} s";
        var text = message.Text;
        foreach (var inner in message.Arguments.Select(argument => argument.Message).OfType<Message>())
        {
            var reworded = InEnglish(inner);
            if (reworded != inner.Text) text = text.Replace(inner.Text, reworded, StringComparison.Ordinal);
        }

        return text;
    }

    private static Dictionary<string, string> ReadChinesePageTexts()
    {
        using var file = typeof(Words).Assembly.GetManifestResourceStream(Chinese)!;
        return JsonSerializer.Deserialize<Dictionary<string, string>>(file)!;
    }
}
