using System.Text.Json;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts;

/// <summary>Reading of JSON that others have written: what is missing or of another type is absent, not an exception.</summary>
public static class JsonReading
{
    /// <summary>What stands at a path of member names.</summary>
    public static JsonNode? At(this JsonNode? node, params string[] path) =>
        path.Aggregate(node, (inner, name) => (inner as JsonObject)?[name]);

    /// <summary>A string or a number, as text.</summary>
    public static string? TextAt(this JsonNode? node, params string[] path) => (node.At(path) as JsonValue)?.ToString();

    /// <summary>A whole number, or 0.</summary>
    public static long NumberAt(this JsonNode? node, params string[] path) => long.TryParse(node.TextAt(path), out var number) ? number : 0;

    /// <summary>Whether there stands <c>true</c>.</summary>
    public static bool IsTrueAt(this JsonNode? node, params string[] path) => node.TextAt(path) == "true";

    /// <summary>An object's members.</summary>
    public static JsonObject MembersAt(this JsonNode? node, params string[] path) => node.At(path) as JsonObject ?? [];

    /// <summary>An array's items.</summary>
    public static JsonArray ItemsAt(this JsonNode? node, params string[] path) => node.At(path) as JsonArray ?? [];

    /// <summary>An array's strings.</summary>
    public static IReadOnlyList<string> TextsAt(this JsonNode? node, params string[] path) =>
        [.. node.ItemsAt(path).Select(item => item.TextAt()).OfType<string>()];

    /// <summary>An array of strings.</summary>
    public static JsonArray ToJson(this IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode)text)]);

    /// <summary>An object with a member for each item.</summary>
    public static JsonObject ToJson<T>(this IEnumerable<T> items, Func<T, string> name, Func<T, JsonNode?> value) =>
        new(items.DistinctBy(name, StringComparer.Ordinal).Select(item => KeyValuePair.Create(name(item), value(item))));

    /// <summary>Parses a text that a caller has sent, within the <see cref="JsonBound"/>.</summary>
    /// <param name="text">The text.</param>
    /// <param name="what">What it is, for the message.</param>
    public static JsonNode? ParseRequest(string text, string what) =>
        JsonBound.Check(text) is { } excess ? throw new HostException(excess) : Parse(text, what);

    /// <summary>Parses a text.</summary>
    /// <param name="text">The text.</param>
    /// <param name="what">What it is, for the message.</param>
    public static JsonNode? Parse(string text, string what)
    {
        try
        {
            return JsonNode.Parse(text, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false });
        }
        catch (JsonException)
        {
            throw new HostException(Message.Of(
                "host-json-malformed", $"Invalid format of {what:what}: it is not JSON"));
        }
    }
}
