using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>
/// Source-generated JSON metadata for recordings. A later version may add properties, which an older version ignores.
/// </summary>
[JsonSourceGenerationOptions(
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    IncludeFields = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(FlightStart))]
[JsonSerializable(typeof(CoreInput))]
[JsonSerializable(typeof(CoreOutput))]
internal sealed partial class FlightJsonContext : JsonSerializerContext;

/// <summary>How the parts of a recording are written as JSON.</summary>
internal static class FlightJson
{
    /// <summary>
    /// Uses relaxed escaping, because configurations are full of characters that only HTML needs escaped.
    /// </summary>
    public static FlightJsonContext Plain { get; } = new(new JsonSerializerOptions(FlightJsonContext.Default.Options)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    });
}
