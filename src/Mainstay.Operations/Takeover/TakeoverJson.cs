using System.Text.Json.Serialization;

namespace Mainstay.Operations.Takeover;

/// <summary>The stored form of a takeover.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(TakeoverRecord))]
internal sealed partial class TakeoverJson : JsonSerializerContext;
