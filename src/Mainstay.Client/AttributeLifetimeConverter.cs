using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Client;

/// <summary>
/// The names of the lifetimes, as the general converter of enumerations writes them. That one is compiled at each start of a program, and
/// agents start the tools many times a second.
/// </summary>
internal sealed class AttributeLifetimeConverter : JsonConverter<AttributeLifetime>
{
    private static readonly AttributeLifetime[] All = [AttributeLifetime.Transient, AttributeLifetime.Permanent, AttributeLifetime.Private];

    /// <inheritdoc/>
    public override AttributeLifetime Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType == JsonTokenType.Number)
        {
            return reader.TryGetInt32(out var number) && number >= 0 && number < All.Length
                ? All[number]
                : throw new JsonException("there is no such lifetime of an attribute");
        }

        var text = reader.TokenType == JsonTokenType.String ? reader.GetString() : null;
        foreach (var lifetime in All)
        {
            if (string.Equals(Name(lifetime), text, StringComparison.OrdinalIgnoreCase)) return lifetime;
        }

        throw new JsonException($"'{text}' is not a valid attribute lifetime");
    }

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, AttributeLifetime value, JsonSerializerOptions options) =>
        writer.WriteStringValue(Name(value));

    private static string Name(AttributeLifetime lifetime) => lifetime switch
    {
        AttributeLifetime.Permanent => nameof(AttributeLifetime.Permanent),
        AttributeLifetime.Private => nameof(AttributeLifetime.Private),
        _ => nameof(AttributeLifetime.Transient),
    };
}
