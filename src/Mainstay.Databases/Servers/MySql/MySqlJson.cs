using System.Text.Json.Serialization;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>The JSON of the files that only the keepers of MariaDB and MySQL have.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(EventNote))]
internal sealed partial class MySqlJson : JsonSerializerContext;
