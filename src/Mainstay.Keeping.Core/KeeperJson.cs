using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Mainstay.Keeping.Core;

/// <summary>Reads the JSON of records, reports and requests, which another release may have written.</summary>
public static class KeeperJson
{
    /// <summary>Reads a value. Returns null if it is missing or malformed.</summary>
    public static T? TryRead<T>(string? text, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return text is null ? null : JsonSerializer.Deserialize(text, type);
        }
        catch (Exception error) when (error is JsonException or FormatException or NotSupportedException)
        {
            return null;
        }
    }
}
