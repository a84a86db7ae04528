using System.Text.Json.Serialization;

namespace Mainstay.Volumes.Local;

/// <summary>The parameters of the resource, which the agent sends to the keeper with each question.</summary>
internal sealed record VolumeQuestion(VolumeSettings Settings, string Secret)
{
    private const int SecretLengthMax = 63;

    /// <summary>Why these parameters must not reach DRBD, or null.</summary>
    public Message? Mistake { get; init; }

    /// <summary>Whether the secret can stand in DRBD's file as it is.</summary>
    [JsonIgnore]
    public bool HasValidSecret =>
        Secret.Length is > 0 and <= SecretLengthMax && Secret.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_');

    /// <summary>Reads the environment of an agent, which its keeper inherits.</summary>
    public static VolumeQuestion OfAgent()
    {
        var parameters = new VolumeParameters(AgentVariables.Parameter);
        var layout = parameters.ReadLayout();
        var mistake = parameters.Problems is [var first, ..] ? first : null;
        var question = new VolumeQuestion(parameters.ReadPolicy(layout), AgentVariables.Parameter(VolumeParameters.Secret) ?? "");
        var badSecret = Message.Of("volume-secret-invalid", $"the secret needs 1 to {SecretLengthMax:limit} letters and digits");
        return question with { Mistake = mistake ?? (question.HasValidSecret ? null : badSecret) };
    }

    /// <summary>Leaves out the secret.</summary>
    public override string ToString() => Settings.Id;
}

/// <summary>The state of a keeper after a cycle that began after the question.</summary>
/// <param name="Report">Its report.</param>
/// <param name="Program">Tells its program from the one that an upgrade puts in its place.</param>
internal sealed record VolumeAnswer(VolumeReport Report, string Program)
{
    /// <summary>Whether the cluster has the report.</summary>
    public bool IsPublished { get; init; }

    /// <summary>Whether the keeper has found nothing to do.</summary>
    public bool IsCalm { get; init; }

    /// <summary>Whether the node is the primary of a volume with a file system.</summary>
    public bool MayMount { get; init; }

    /// <summary>Whether a promotion has no prospect.</summary>
    public bool RefusesPromotion { get; init; }
}

/// <summary>The JSON between the agent and the keeper. A keeper outlives an upgrade, so it must stay compatible.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(VolumeQuestion))]
[JsonSerializable(typeof(VolumeAnswer))]
internal sealed partial class VolumeSocketJson : JsonSerializerContext;
