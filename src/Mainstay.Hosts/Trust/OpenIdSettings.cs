using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>The cluster's OpenID Connect provider in the <see cref="AccessBook"/>.</summary>
public sealed class OpenIdSettings(HostPaths paths, TimeProvider clock)
{
    private const string Key = "openid/provider";
    private const string Mask = "******";
    private readonly AccessBook _book = new(paths, clock);

    /// <summary>The provider with its secret; null if there is none.</summary>
    public OpenIdProvider? Provider =>
        _book.All(Key).Select(entry => ContractJson.Read<OpenIdProvider>(entry.Value.ToJsonString())).FirstOrDefault();

    /// <summary>The provider as an answer shows it.</summary>
    public IReadOnlyList<OpenIdProvider> Masked => Provider is { } provider
        ? [provider with { ClientSecret = provider.ClientSecret is null ? null : Mask }]
        : [];

    /// <summary>A request in which the stored secret has taken the place of the mask.</summary>
    /// <exception cref="ApiException">The secret belongs to another provider.</exception>
    public OpenIdProvider Unmask(OpenIdProvider wanted)
    {
        if (wanted.ClientSecret != Mask) return wanted;
        if (Provider is { } present && present.Issuer == wanted.Issuer) return wanted with { ClientSecret = present.ClientSecret };
        throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "openid-secret-needed", "the stored client secret is not sent to another provider: enter the secret"));
    }

    /// <summary>Stores the provider on this host; null removes it.</summary>
    public void Set(OpenIdProvider? provider) => _book.Set(Key, provider is null ? null : JsonNode.Parse(ContractJson.Write(provider)));
}
