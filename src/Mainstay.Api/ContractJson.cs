using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Mainstay.Api;

/// <summary>
/// The JSON of the API, without reflection. Requests refuse unknown members: a misspelt limit must not be passed over in silence.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(bool))]
[JsonSerializable(typeof(AgentView))]
[JsonSerializable(typeof(ApiProblem))]
[JsonSerializable(typeof(ArchiveView))]
[JsonSerializable(typeof(BackupRequest))]
[JsonSerializable(typeof(ChangePreview))]
[JsonSerializable(typeof(ClusterLog))]
[JsonSerializable(typeof(ClusterLink))]
[JsonSerializable(typeof(ClusterView))]
[JsonSerializable(typeof(ConfigurationExport))]
[JsonSerializable(typeof(ConfigurationView))]
[JsonSerializable(typeof(DifferenceView))]
[JsonSerializable(typeof(HistoryView))]
[JsonSerializable(typeof(HostCheckRequest))]
[JsonSerializable(typeof(IncidentList))]
[JsonSerializable(typeof(NetworkView))]
[JsonSerializable(typeof(OptionsView))]
[JsonSerializable(typeof(PlacementHistory))]
[JsonSerializable(typeof(ResourceActivity))]
[JsonSerializable(typeof(SessionView))]
[JsonSerializable(typeof(SharedChange))]
[JsonSerializable(typeof(SignInRequest))]
[JsonSerializable(typeof(TaskAnswer))]
[JsonSerializable(typeof(TokenRequest))]
[JsonSerializable(typeof(WhyView))]
[JsonSerializable(typeof(WorkOrder))]
[JsonSerializable(typeof(WriteResult))]
[JsonSerializable(typeof(IReadOnlyList<AuditEntry>))]
[JsonSerializable(typeof(IReadOnlyList<ClusterSummary>))]
[JsonSerializable(typeof(IReadOnlyList<CommandView>))]
[JsonSerializable(typeof(IReadOnlyList<DestinationView>))]
[JsonSerializable(typeof(IReadOnlyList<HostCheckResult>))]
[JsonSerializable(typeof(IReadOnlyList<HostView>))]
[JsonSerializable(typeof(IReadOnlyList<IncidentAcknowledgement>))]
[JsonSerializable(typeof(IReadOnlyList<OpenIdProvider>))]
[JsonSerializable(typeof(IReadOnlyList<RevisionView>))]
[JsonSerializable(typeof(IReadOnlyList<RoutineProgress>))]
[JsonSerializable(typeof(IReadOnlyList<RoleView>))]
[JsonSerializable(typeof(IReadOnlyList<RuleMatch>))]
[JsonSerializable(typeof(IReadOnlyList<TaskView>))]
[JsonSerializable(typeof(IReadOnlyList<TokenView>))]
public sealed partial class ContractJson : JsonSerializerContext
{
    /// <summary>A value in one line.</summary>
    public static string Write<T>(T value) => JsonSerializer.Serialize(value, InfoOf<T>());

    /// <summary>A value from its text.</summary>
    /// <exception cref="ApiException">It is not of that shape.</exception>
    public static T Read<T>(string text) => Read(text, InfoOf<T>());

    /// <summary>The object in a request. An unknown or repeated member is refused.</summary>
    /// <exception cref="ApiException">It is not of that shape.</exception>
    public static T ReadDefinition<T>(string text)
        where T : ObjectDefinition => Read(text, (JsonTypeInfo<T>)DefinitionJson.Strict.GetTypeInfo(typeof(T))!);

    /// <summary>How a type of the API is written.</summary>
    internal static JsonTypeInfo InfoOf(Type type) =>
        Default.GetTypeInfo(type) ?? DefinitionJson.Default.GetTypeInfo(type)!;

    private static T Read<T>(string text, JsonTypeInfo<T> info)
    {
        text = text.TrimStart('\uFEFF');
        try
        {
            return JsonSerializer.Deserialize(text, info) ?? throw new JsonException("It is null.");
        }
        catch (JsonException error)
        {
            var cause = JsonMistake.Describe(text, info, error.Path ?? "$");

            // The generator gives this class a property for each type, which hides the names of the types.
            var message = Mainstay.Reports.Message.Of(
                "api-json-invalid", $"the JSON is not as /api/v1/openapi.json describes it: {cause:cause}");
            var report = Api.ApiReport.Of("error", ApiCodes.InvalidRequest, message);
            throw new ApiException([report.WithParameter("path", error.Path ?? "$")]);
        }
    }

    private static JsonTypeInfo<T> InfoOf<T>() => (JsonTypeInfo<T>)InfoOf(typeof(T));
}
