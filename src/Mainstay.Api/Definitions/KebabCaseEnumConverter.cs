using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>
/// An enum as a name like <c>not-defined</c>. The framework's converter would also read "block, stop", and combine
/// the two into a third member.
/// </summary>
public sealed class KebabCaseEnumConverter<T> : JsonConverter<T>
    where T : struct, Enum
{
    /// <inheritdoc/>
    public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var text = reader.TokenType == JsonTokenType.String ? reader.GetString() : null;
        foreach (var member in Enum.GetValues<T>())
        {
            if (NameOf(member) == text) return member;
        }

        throw new JsonException($"'{text}' is not one of {string.Join(", ", Enum.GetValues<T>().Select(NameOf))}.");
    }

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        writer.WriteStringValue(NameOf(value));

    private static string NameOf(T member) => JsonNamingPolicy.KebabCaseLower.ConvertName(member.ToString());
}
