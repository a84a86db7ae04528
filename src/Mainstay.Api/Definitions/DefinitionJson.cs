using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>The JSON of the objects of the configuration. It leaves out the members that are not set.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(IReadOnlyList<AlertDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<CloneDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<ColocationDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<FenceDeviceDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<FenceLevelDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<GroupDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<LocationDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<OrderDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<ResourceDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<SettingDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<TagDefinition>))]
[JsonSerializable(typeof(IReadOnlyList<TicketDependencyDefinition>))]
internal sealed partial class DefinitionJson : JsonSerializerContext
{
    /// <summary>
    /// The same for requests, which refuses unknown and repeated members. Clients skip unknown members, because a
    /// later release may add some.
    /// </summary>
    public static DefinitionJson Strict => field ??= new(new JsonSerializerOptions(Default.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowDuplicateProperties = false,
    });
}
