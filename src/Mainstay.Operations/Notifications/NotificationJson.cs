using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Mainstay.Operations.Notifications;

/// <summary>The JSON in which destinations and ledgers are stored and exchanged.</summary>
public static class NotificationJson
{
    /// <summary>The version of those forms. A node ignores what has another.</summary>
    public const int Format = 1;

    /// <summary>A value in one line.</summary>
    public static string Write<T>(T value) => JsonSerializer.Serialize(value, InfoOf<T>());

    /// <summary>Reads a value. A text that is missing or damaged gives null.</summary>
    public static T? TryRead<T>(string? text)
        where T : class
    {
        try
        {
            return text is null ? null : JsonSerializer.Deserialize(text, InfoOf<T>());
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static JsonTypeInfo<T> InfoOf<T>() => (JsonTypeInfo<T>)NotificationJsonContext.Default.GetTypeInfo(typeof(T))!;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(Destination))]
[JsonSerializable(typeof(NotifierState))]
[JsonSerializable(typeof(List<TestOutcome>))]
internal sealed partial class NotificationJsonContext : JsonSerializerContext;
