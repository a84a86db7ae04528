using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>Says in the terms of JSON why a text was refused. The serializer's errors name types of .NET.</summary>
internal static class JsonMistake
{
    /// <summary>The first mistake in a text that the serializer has refused at a path.</summary>
    public static Message Describe(string text, JsonTypeInfo expected, string path)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            return Find(document.RootElement, expected, "$").FirstOrDefault() ?? Invalid(path);
        }
        catch (JsonException error)
        {
            var line = (error.LineNumber ?? 0) + 1;
            var position = (error.BytePositionInLine ?? 0) + 1;
            return Message.Of("json-syntax", $"the syntax is wrong in line {line:line} at byte {position:position}");
        }
        catch (InvalidOperationException)
        {
            // The reader throws this for a string with half of a surrogate pair.
            return Invalid(path);
        }
    }

    private static Message Invalid(string path) =>
        Message.Of("json-value-invalid", $"the value of {path:path} is not allowed there");

    private static IEnumerable<Message> Find(JsonElement value, JsonTypeInfo expected, string path)
    {
        var type = Nullable.GetUnderlyingType(expected.Type) ?? expected.Type;
        var wanted = KindOf(type, expected.Kind);
        var given = value.ValueKind is JsonValueKind.True or JsonValueKind.False
            ? "boolean"
            : value.ValueKind.ToString().ToLowerInvariant();
        if (given != wanted)
        {
            return [Message.Of("json-type", $"{path:path} must have the type {wanted:wanted}, not {given:given}")];
        }

        if (type.IsEnum) return FindInChoice(value.GetString()!, type, path);
        if (expected.Kind == JsonTypeInfoKind.Object) return FindInObject(value, expected, path);
        if (expected.Kind == JsonTypeInfoKind.None) return [];
        var item = expected.Options.GetTypeInfo(expected.ElementType!);
        return expected.Kind == JsonTypeInfoKind.Enumerable
            ? value.EnumerateArray().SelectMany((element, index) => Find(element, item, $"{path}[{index}]"))
            : value.EnumerateObject().SelectMany(member => Find(member.Value, item, $"{path}.{member.Name}"))
                .Concat(FindRepeated(value, path));
    }

    private static string KindOf(Type type, JsonTypeInfoKind kind)
    {
        if (type == typeof(string) || type.IsEnum) return "string";
        if (type == typeof(bool)) return "boolean";
        if (kind == JsonTypeInfoKind.Enumerable) return "array";
        return kind == JsonTypeInfoKind.None && type != typeof(JsonObject) ? "number" : "object";
    }

    private static IEnumerable<Message> FindInChoice(string value, Type type, string path)
    {
        var names = Enum.GetNames(type).Select(JsonNamingPolicy.KebabCaseLower.ConvertName).ToList();
        if (names.Contains(value, StringComparer.Ordinal)) yield break;
        var allowed = Message.Join(ListStyle.Commas, names);
        yield return Message.Of("json-choice", $"{path:path} is '{value:value}', but must be one of {allowed:allowed}");
    }

    private static IEnumerable<Message> FindRepeated(JsonElement value, string path) =>
        from count in value.EnumerateObject().CountBy(member => member.Name, StringComparer.Ordinal)
        where count.Value > 1
        select Message.Of("json-member-repeated", $"{path:path} has the member '{count.Key:name}' more than once");

    private static IEnumerable<Message> FindInObject(JsonElement value, JsonTypeInfo expected, string path)
    {
        var properties = expected.Properties.ToDictionary(property => property.Name, StringComparer.Ordinal);
        var unknown = expected.UnmappedMemberHandling ?? expected.Options.UnmappedMemberHandling;
        foreach (var member in value.EnumerateObject())
        {
            if (properties.TryGetValue(member.Name, out var property))
            {
                if (member.Value.ValueKind == JsonValueKind.Null && property.IsSetNullable) continue;
                var inner = expected.Options.GetTypeInfo(property.PropertyType);
                foreach (var mistake in Find(member.Value, inner, $"{path}.{member.Name}")) yield return mistake;
            }
            else if (unknown == JsonUnmappedMemberHandling.Disallow)
            {
                var hint = Suggestion.For(member.Name, properties.Keys);
                yield return Message.Of(
                    "json-member-unknown", $"{path:path} cannot have the member '{member.Name:name}'{hint:hint}");
            }
        }

        foreach (var (name, property) in properties)
        {
            if (!property.IsRequired || value.TryGetProperty(name, out _)) continue;
            yield return Message.Of("json-member-missing", $"{path:path} needs the member '{name:name}'");
        }

        foreach (var mistake in FindRepeated(value, path)) yield return mistake;
    }
}
