using System.Text.Json;
using System.Text.Json.Serialization;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Volumes.Core;

/// <summary>The JSON of the record, the reports and the requests to hosts.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(VolumeRecord))]
[JsonSerializable(typeof(VolumeReport))]
[JsonSerializable(typeof(VolumeSettings))]
[JsonSerializable(typeof(VolumeHostRequest))]
[JsonSerializable(typeof(VolumeHostAnswer))]
[JsonSerializable(typeof(FolderCopy))]
public sealed partial class VolumeJson : JsonSerializerContext
{
    /// <summary>The text of a record.</summary>
    public static string Write(VolumeRecord record) => JsonSerializer.Serialize(record, Default.VolumeRecord);

    /// <summary>The text of a report.</summary>
    public static string Write(VolumeReport report) => JsonSerializer.Serialize(report, Default.VolumeReport);

    /// <summary>Reads a record. Returns null if it is missing, malformed or of a later format.</summary>
    public static VolumeRecord? ReadRecord(string? text) =>
        KeeperJson.TryRead(text, Default.VolumeRecord) is { Format: Core.VolumeRecord.CurrentFormat } record ? record : null;

    /// <summary>Reads a report. Returns null if it is missing or malformed.</summary>
    public static VolumeReport? ReadReport(string? text) => KeeperJson.TryRead(text, Default.VolumeReport);
}
