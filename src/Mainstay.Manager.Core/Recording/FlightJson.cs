using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>Source-generated metadata of recordings. Named members: a later version may add some that an older one ignores.</summary>
[JsonSourceGenerationOptions(DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, IncludeFields = true)]
[JsonSerializable(typeof(FlightStart))]
[JsonSerializable(typeof(CoreInput))]
[JsonSerializable(typeof(CoreOutput))]
internal sealed partial class FlightJsonContext : JsonSerializerContext;

/// <summary>How the parts of a recording are written as JSON.</summary>
internal static class FlightJson
{
    /// <summary>Configurations are full of characters that are escaped for web pages only.</summary>
    public static FlightJsonContext Plain { get; } = new(new JsonSerializerOptions(FlightJsonContext.Default.Options)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    });
}
