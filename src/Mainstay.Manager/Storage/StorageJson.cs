using System.Text.Json.Serialization;
using Mainstay.Manager.Core.Records;

namespace Mainstay.Manager.Storage;

/// <summary>The part of a stored JSON file that all its formats have.</summary>
internal sealed record FormatHeader(int Format);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(FormatHeader))]
[JsonSerializable(typeof(ForkFile))]
[JsonSerializable(typeof(PromiseFile))]
[JsonSerializable(typeof(RecordFile))]
[JsonSerializable(typeof(RecordMessage))]
internal sealed partial class StorageJson : JsonSerializerContext;
