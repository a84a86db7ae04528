using System.Collections.Frozen;
using System.Resources;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Localization;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Web.Language;

/// <summary>Renders messages in one language. The code selects the text, and the arguments fill it in.</summary>
public sealed partial class MessageTranslator
{
    private const string PlaceCode = "list-place-and-text";
    private const string AdviceCode = "list-text-and-advice";

    private static readonly ListStyle[] s_listStyles =
        [ListStyle.Commas, ListStyle.And, ListStyle.Or, ListStyle.Clauses, ListStyle.Sentences, ListStyle.Lines];

    private readonly FrozenDictionary<string, string> _templates;

    /// <summary>Reads the texts of all areas.</summary>
    public MessageTranslator(IEnumerable<IStringLocalizer> areas) => _templates = areas
        .SelectMany(area => area.GetAllStrings(includeParentCultures: true))
        .DistinctBy(text => text.Name, StringComparer.Ordinal)
        .ToFrozenDictionary(text => text.Name, text => text.Value, StringComparer.Ordinal);

    /// <summary>The translator for Simplified Chinese, made of <c>Language/Messages/*.zh.resx</c>.</summary>
    public static MessageTranslator Chinese => field ??= new MessageTranslator(AreasOf("zh"));

    /// <summary>The message in this language. A message without a translation stays English.</summary>
    public string Translate(Message message)
    {
        if (!_templates.TryGetValue(message.Code, out var template)) return message.Text;
        if (Array.Find(s_listStyles, style => style.Code == message.Code) is { } list) return Join(list, message);

        // A node of another version may send a message that lacks an argument which the translation names.
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var name in Placeholder().Matches(template).Select(match => match.Groups["name"].Value))
        {
            var argument = message.Arguments.FirstOrDefault(candidate => candidate.Name == name);
            if (argument is null) return message.Text;
            values[name] = Translate(argument);
        }

        // A mistake in a file keeps its code. Its place, such as "line 3", and the advice are further arguments.
        var text = Fill(template, values);
        var unused = message.Arguments.Where(argument => !values.ContainsKey(argument.Name)).ToList();
        if (unused.Find(argument => argument is { Name: "place", Message: not null }) is { } place)
        {
            text = Pair(PlaceCode, Translate(place), text);
        }

        var advice = unused.Find(argument => argument.Name == "advice");
        return advice is null ? text : Pair(AdviceCode, text, Translate(advice));
    }

    // The program runs without culture data, so it cannot name a culture or load a satellite assembly. Each file is
    // therefore a neutral resource of this assembly, and its name says the language.
    private static IEnumerable<IStringLocalizer> AreasOf(string language)
    {
        const string Extension = ".resources";
        var assembly = typeof(MessageTranslator).Assembly;
        var resourceNames = new ResourceNamesCache();
        return assembly.GetManifestResourceNames()
            .Where(name => name.EndsWith($".{language}{Extension}", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(name => name[..^Extension.Length])
            .Select(area => new ResourceManagerStringLocalizer(
                new ResourceManager(area, assembly), assembly, area, resourceNames, NullLogger.Instance));
    }

    // The template is read once from left to right, so braces inside a value stay text.
    private static string Fill(string template, Dictionary<string, string> values) =>
        Placeholder().Replace(template, match => values[match.Groups["name"].Value]);

    [GeneratedRegex(@"\{(?<name>\w+)\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Placeholder();

    private string Translate(MessageArgument argument) =>
        argument.Message is { } nested ? Translate(nested) : argument.Value;

    private string Join(ListStyle style, Message list)
    {
        var items = list.Arguments.Select(Translate).ToList();
        var earlierStyle = style.Separator == style.LastSeparator ? style : ListStyle.Commas;
        var joined = items.FirstOrDefault("");
        for (var index = 1; index < items.Count; index++)
        {
            var isLast = index == items.Count - 1;
            joined = Pair(isLast ? style.Code : earlierStyle.Code, joined, items[index]);
        }

        return joined;
    }

    private string Pair(string code, string first, string second)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal) { ["first"] = first, ["second"] = second };
        return Fill(_templates[code], values);
    }
}
