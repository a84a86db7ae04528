using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>The JSON in which hosts exchange and store what they know of services' files.</summary>
public static class FileJson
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
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private static JsonTypeInfo<T> InfoOf<T>() => (JsonTypeInfo<T>)FileJsonContext.Default.GetTypeInfo(typeof(T))!;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(FileRequest))]
[JsonSerializable(typeof(FileCacheContent))]
[JsonSerializable(typeof(StoredFiles))]
[JsonSerializable(typeof(FileAnswer<List<FileAnswer<FileReport>>>))]
[JsonSerializable(typeof(FileAnswer<List<FileChange>>))]
[JsonSerializable(typeof(FileAnswer<List<string?>>))]
[JsonSerializable(typeof(FileAnswer<SyncedFiles>))]
[JsonSerializable(typeof(FileAnswer<byte[]>))]
[JsonSerializable(typeof(FileAnswer<string>))]
internal sealed partial class FileJsonContext : JsonSerializerContext;
