using System.Text.Json.Serialization;

namespace Mainstay.Operations.Records;

/// <summary>The stored form of a routine.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RoutineRecord))]
internal sealed partial class RoutineJson : JsonSerializerContext;
