using System.Text.Json.Serialization;

namespace Mainstay.Manager.Secrets;

/// <summary>
/// A message between managers about CIB secrets. These messages use a separate process group and never reach the core,
/// so neither the replicated state nor a flight recording contains a secret.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "t")]
[JsonDerivedType(typeof(HaveSecrets), "have")]
[JsonDerivedType(typeof(WantSecrets), "want")]
[JsonDerivedType(typeof(PutSecrets), "put")]
[JsonDerivedType(typeof(TookSecrets), "took")]
internal abstract record SecretMessage;

/// <summary>Lists the sender's secrets. It is sent whenever the group changes.</summary>
internal sealed record HaveSecrets(List<SecretVersion> Secrets) : SecretMessage;

/// <summary>Requests secrets from a node.</summary>
internal sealed record WantSecrets(uint From, List<SecretName> Names) : SecretMessage;

/// <summary>Carries secrets. Each node stores them if its own copy is older or missing.</summary>
/// <param name="Secrets">The secrets with their values.</param>
/// <param name="Request">The request id that every node acknowledges, or null if no acknowledgement is needed.</param>
internal sealed record PutSecrets(List<SecretChange> Secrets, string? Request = null) : SecretMessage;

/// <summary>The sender has carried out a request, or says why it cannot.</summary>
internal sealed record TookSecrets(string Request, string? Problem) : SecretMessage;

/// <summary>A resource's parameter.</summary>
internal readonly record struct SecretName(string Resource, string Parameter)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Resource}/{Parameter}";
}

/// <summary>A change of a secret. A null value means deletion.</summary>
internal sealed record SecretChange(SecretName Name, long Time, string? Value)
{
    /// <summary>Describes the change without revealing the value.</summary>
    public override string ToString() => $"{Name} of {Time}";
}

/// <summary>The version of a secret, without its value. The newest version wins on all nodes.</summary>
/// <param name="Name">The resource and the parameter.</param>
/// <param name="Time">When it was set or deleted (seconds since 1970).</param>
/// <param name="Hash">The value's hash, or null if the secret was deleted.</param>
internal sealed record SecretVersion(SecretName Name, long Time, string? Hash)
{
    public bool IsNewerThan(SecretVersion? other) => other is null
        || Time > other.Time
        || (Time == other.Time && string.CompareOrdinal(Hash, other.Hash) > 0);
}

[JsonSourceGenerationOptions(DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(SecretMessage))]
internal sealed partial class SecretJson : JsonSerializerContext;
