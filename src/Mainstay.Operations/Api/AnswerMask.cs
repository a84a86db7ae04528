using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Api;

/// <summary>
/// Writes the answers to one request as JSON, and masks the secrets in all their texts. A new view therefore needs no
/// masking of its own.
/// </summary>
public sealed class AnswerMask(ApiSession session, WorkOrder order)
{
    private const int PlainWordLengthMax = 14;
    private readonly SecretMask _known = new();
    private Masks? _masks;
    private string? _version;

    /// <summary>An answer in one line.</summary>
    public string Write<T>(T answer)
    {
        var json = ContractJson.Write(answer);
        if (IsExempt(answer)) return json;

        // A stream of events outlives changes of the configuration.
        if (answer is ClusterView state && state.Version != _version)
        {
            _version = state.Version;
            _masks = null;
        }

        _masks ??= Learn();
        using var document = JsonDocument.Parse(json);
        var buffer = new ArrayBufferWriter<byte>(json.Length);
        using var writer = new Utf8JsonWriter(buffer);
        Copy(document.RootElement, writer, HiderOf(document.RootElement, _masks));
        writer.Flush();
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    /// <summary>Masks the texts that are made from some answers, as the API would mask those answers.</summary>
    internal static Func<string, string> ForTextsFrom(XDocument cib, IEnumerable<string> answersAsJson)
    {
        var known = new SecretMask();
        known.Learn(cib);
        using var document = JsonDocument.Parse($"[{string.Join(',', answersAsJson)}]");
        return HiderOf(document.RootElement, MasksOf(known, cib));
    }

    private static Func<string, string> HiderOf(JsonElement answer, Masks masks)
    {
        // A sentence around a quote may drop its full stop.
        var quotes = QuotesIn(answer).SelectMany(quote => new[] { quote, quote.TrimEnd('.') }).Distinct(StringComparer.Ordinal)
            .Select(quote => (Original: quote, Shown: masks.ForQuotes.ApplyToReason(quote)))
            .Where(quote => quote.Shown != quote.Original)
            .OrderByDescending(quote => quote.Original.Length)
            .ToList();
        return text =>
        {
            foreach (var (original, shown) in quotes) text = text.Replace(original, shown, StringComparison.Ordinal);
            return masks.ForAllTexts.Apply(text);
        };
    }

    private static Masks MasksOf(SecretMask known, XDocument? cib)
    {
        // A password such as 'node1' or 'started' is also a name or a state. A mask would spoil those, and betray it.
        var naming = cib?.Descendants().Attributes().Where(part => part.Name.LocalName is "id" or "uname" or "type");
        var names = string.Join('\n', naming?.Select(attribute => attribute.Value) ?? []);
        var unique = known.Only(value => !IsPlainWordOrNumber(value) && !names.Contains(value, StringComparison.Ordinal));
        return new Masks(ForQuotes: known, ForAllTexts: unique);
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

    private static void Copy(JsonElement element, Utf8JsonWriter writer, Func<string, string> hide)
    {
        switch (element.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                foreach (var member in element.EnumerateObject())
                {
                    writer.WritePropertyName(member.Name);
                    Copy(member.Value, writer, hide);
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var item in element.EnumerateArray()) Copy(item, writer, hide);
                writer.WriteEndArray();
                break;
            case JsonValueKind.String:
                writer.WriteStringValue(hide(element.GetString()!));
                break;
            default:
                element.WriteTo(writer);
                break;
        }
    }

    private static bool IsPlainWordOrNumber(string value)
    {
        var isWord = value.Skip(1).All(letter => char.IsAsciiLetterLower(letter) || letter is '-' or '_');
        var isNumber = value.All(letter => char.IsAsciiDigit(letter) || letter == '.');
        return value.Length <= PlainWordLengthMax && (isWord || isNumber || value.All(char.IsAsciiLetterUpper));
    }

    private bool IsExempt(object? answer) => answer switch
    {
        // Clients write definitions back. Those are made from a masked CIB, and only its masks can be restored.
        ConfigurationView or ConfigurationExport or ObjectDefinition or IEnumerable<ObjectDefinition> => true,

        // An archive is masked before it is packed, and help texts say nothing about this cluster.
        ArchiveView or AgentView or IEnumerable<CommandView> or bool => true,

        // An administrator's commands print what they would print on the node, as 'cluster cib' must.
        TaskView or ChangePreview or WriteResult or ApiProblem or ApiReport => session.SeesSecrets,
        _ => false,
    };

    private Masks Learn()
    {
        // The copy on the disk is complete under access control lists, and can be read while the manager hangs.
        var cib = session.Source is CibFileSource file ? file.Load().Document?.Xml : session.Stored?.Xml;
        if (cib is not null) _known.Learn(cib);

        // An answer may repeat words of the request. A mask there would confirm a guessed password.
        var request = ContractJson.Write(order with { User = "", Scopes = [] });
        var unnamed = _known.Only(
            value => !request.Contains(JsonEncodedText.Encode(value).Value, StringComparison.Ordinal));
        return MasksOf(unnamed, cib);
    }

    private sealed record Masks(SecretMask ForQuotes, SecretMask ForAllTexts);
}
