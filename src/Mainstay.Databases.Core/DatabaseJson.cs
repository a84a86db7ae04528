using System.Text.Json;
using System.Text.Json.Serialization;
using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Databases.Core;

/// <summary>The JSON of the record, the reports and the requests to hosts.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(DatabaseRecord))]
[JsonSerializable(typeof(KeeperReport))]
[JsonSerializable(typeof(DatabaseHostRequest))]
[JsonSerializable(typeof(DatabaseHostAnswer))]
public sealed partial class DatabaseJson : JsonSerializerContext
{
    /// <summary>The text of a record.</summary>
    public static string Write(DatabaseRecord record) => JsonSerializer.Serialize(record, Default.DatabaseRecord);

    /// <summary>The text of a report.</summary>
    public static string Write(KeeperReport report) => JsonSerializer.Serialize(report, Default.KeeperReport);

    /// <summary>Reads a record. Returns null if it is missing, malformed or of a later format.</summary>
    public static DatabaseRecord? ReadRecord(string? text) =>
        KeeperJson.TryRead(text, Default.DatabaseRecord) is { Format: Core.DatabaseRecord.CurrentFormat } record ? record : null;
}
