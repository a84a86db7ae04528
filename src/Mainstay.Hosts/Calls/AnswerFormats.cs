using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Api;
using Mainstay.Hosts.Backups;
using Mainstay.Hosts.Setup;

namespace Mainstay.Hosts.Calls;

/// <summary>The bodies in which the answers of <see cref="OwnCalls"/> travel.</summary>
internal static class AnswerFormats
{
    public static AnswerFormat<NoData> None => new(_ => "", _ => NoData.Value);

    public static AnswerFormat<string> Text => new(text => text, body => body);

    public static AnswerFormat<byte[]> Bytes => Checked<byte[]>(bytes => Convert.ToBase64String(bytes), Convert.FromBase64String);

    public static AnswerFormat<HostImage> Image => new(image => image.ToJson(), HostImage.Parse);

    public static AnswerFormat<HostProgram> Program => new(
        result => Json<ShellAnswer>().Write(new ShellAnswer(result.Output, result.Error, result.Code)),
        body =>
        {
            var answer = Json<ShellAnswer>().Read(body);
            return new HostProgram(answer.Code, answer.Stdout, answer.Stderr);
        });

    /// <summary>For the types of <see cref="OwnCallJson"/>.</summary>
    public static AnswerFormat<T> Json<T>()
        where T : class =>
        Checked<T>(value => JsonSerializer.SerializeToNode(value, InfoOf<T>())!, body => JsonSerializer.Deserialize(body, InfoOf<T>()));

    /// <summary>For the types that the API has too.</summary>
    public static AnswerFormat<T> Contract<T>()
        where T : class => Checked<T>(value => ContractJson.Write(value), ContractJson.Read<T>);

    private static JsonTypeInfo<T> InfoOf<T>() => (JsonTypeInfo<T>)OwnCallJson.Default.GetTypeInfo(typeof(T))!;

    private static AnswerFormat<T> Checked<T>(Func<T, JsonNode> write, Func<string, T?> read)
        where T : class => new(write, body => Read(body, read));

    private static T Read<T>(string body, Func<string, T?> read)
        where T : class
    {
        try
        {
            return read(body) ?? throw new JsonException();
        }
        catch (Exception error) when (error is JsonException or FormatException or ApiException)
        {
            // The parser's own message could quote a secret.
            throw new HostException(Message.Of(
                "host-answer-unreadable", "its answer is unreadable: check the release and the log of its node agent"));
        }
    }
}

internal sealed record ShellAnswer(string Stdout, string Stderr, int Code);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(AccessOffer))]
[JsonSerializable(typeof(HostDescription))]
[JsonSerializable(typeof(ImageGaps))]
[JsonSerializable(typeof(LedgerOffer))]
[JsonSerializable(typeof(LedgerAnswer))]
[JsonSerializable(typeof(RingSummary))]
[JsonSerializable(typeof(ShellAnswer))]
[JsonSerializable(typeof(MachineSurvey))]
[JsonSerializable(typeof(ServiceSurveyRequest))]
[JsonSerializable(typeof(ServiceSurvey))]
[JsonSerializable(typeof(UrlCheck))]
[JsonSerializable(typeof(CommandCheck))]
[JsonSerializable(typeof(UrlVerdict))]
[JsonSerializable(typeof(UnitChangeRequest))]
[JsonSerializable(typeof(IReadOnlyList<string>))]
internal sealed partial class OwnCallJson : JsonSerializerContext;
