using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;

namespace Mainstay.Operations.Health;

/// <summary>The JSON in which hosts exchange and remember inspections.</summary>
public static class HealthJson
{
    /// <summary>A value in one line.</summary>
    public static string Write<T>(T value) => JsonSerializer.Serialize(value, InfoOf<T>());

    /// <summary>Reads a value. A text that is missing, damaged or of another release gives null.</summary>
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

    private static JsonTypeInfo<T> InfoOf<T>() => (JsonTypeInfo<T>)HealthJsonContext.Default.GetTypeInfo(typeof(T))!;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(HealthMemory))]
[JsonSerializable(typeof(ReadinessRequest))]
[JsonSerializable(typeof(ReadinessAnswer))]
[JsonSerializable(typeof(AcceptedFinding))]
[JsonSerializable(typeof(List<DeviceCheck>))]
internal sealed partial class HealthJsonContext : JsonSerializerContext;
