using System.Text.Json;
using System.Xml.Linq;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Local;

/// <summary>Masks the secrets in the texts that leave the node, as answers of the API or as notifications.</summary>
/// <param name="ForQuotes">The mask for the sentences from outside Mainstay.</param>
/// <param name="ForAllTexts">The mask without the secrets that are also names or plain words.</param>
internal sealed record TextMasks(SecretMask ForQuotes, SecretMask ForAllTexts)
{
    private const int PlainWordLengthMax = 14;

    /// <summary>Masks the texts that are made from some answers, as the API would mask those answers.</summary>
    public static Func<string, string> ForTextsFrom(XDocument cib, IEnumerable<string> answersAsJson)
    {
        var known = new SecretMask();
        known.Learn(cib);
        using var document = JsonDocument.Parse($"[{string.Join(',', answersAsJson)}]");
        return Of(known, cib).HiderOf(document.RootElement);
    }

    /// <summary>Masks a text of an answer.</summary>
    public Func<string, string> HiderOf(JsonElement answer)
    {
        // A sentence around a quote may drop its full stop.
        var quotes = QuotesIn(answer).SelectMany(quote => new[] { quote, quote.TrimEnd('.') }).Distinct(StringComparer.Ordinal)
            .Select(quote => (Original: quote, Shown: ForQuotes.ApplyToReason(quote)))
            .Where(quote => quote.Shown != quote.Original)
            .OrderByDescending(quote => quote.Original.Length)
            .ToList();
        return text =>
        {
            foreach (var (original, shown) in quotes) text = text.Replace(original, shown, StringComparison.Ordinal);
            return ForAllTexts.Apply(text);
        };
    }

    /// <summary>The masks for the known secrets of a CIB.</summary>
    public static TextMasks Of(SecretMask known, XDocument? cib)
    {
        // A password such as 'node1' or 'started' is also a name or a state. A mask would spoil those, and betray it.
        var naming = cib?.Descendants().Attributes().Where(part => part.Name.LocalName is "id" or "uname" or "type");
        var names = string.Join('\n', naming?.Select(attribute => attribute.Value) ?? []);
        var unique = known.Only(value => !IsPlainWordOrNumber(value) && !names.Contains(value, StringComparison.Ordinal));
        return new TextMasks(ForQuotes: known, ForAllTexts: unique);
    }

    /// <summary>The sentences from outside Mainstay in an answer's messages. A single word is a name.</summary>
    private static IEnumerable<string> QuotesIn(JsonElement element)
    {
        if (element.ValueKind == JsonValueKind.Array) return element.EnumerateArray().SelectMany(QuotesIn);
        if (element.ValueKind != JsonValueKind.Object) return [];
        if (TextOf(element, "code") == Message.VerbatimCode && TextOf(element, "text") is { } text)
        {
            return text.Contains(' ', StringComparison.Ordinal) ? [text] : [];
        }

        return element.EnumerateObject().SelectMany(member => QuotesIn(member.Value));
    }

    private static string? TextOf(JsonElement element, string member) =>
        element.TryGetProperty(member, out var value) ? value.ToString() : null;

    private static bool IsPlainWordOrNumber(string value)
    {
        var isWord = value.Skip(1).All(letter => char.IsAsciiLetterLower(letter) || letter is '-' or '_');
        var isNumber = value.All(letter => char.IsAsciiDigit(letter) || letter == '.');
        return value.Length <= PlainWordLengthMax && (isWord || isNumber || value.All(char.IsAsciiLetterUpper));
    }
}
