using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>The cluster's OpenID Connect provider in the <see cref="AccessBook"/>.</summary>
public sealed class OpenIdSettings(HostPaths paths, TimeProvider clock)
{
    private const string Key = "openid/provider";
    private const string Bindings = "openid/name/";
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

    /// <summary>
    /// Binds a name to the first subject that signs in with it. Access control lists and the audit log go by the name,
    /// but a provider may give the same name to another person.
    /// </summary>
    /// <returns>False if the name belongs to another subject.</returns>
    public bool TryBind(VouchedUser user)
    {
        // A provider may give each client its own subjects, so a binding holds for one issuer and one client.
        var client = Provider?.ClientId;
        var bound = BindingOf(user.Name);
        if (bound.TextAt("issuer") == user.Issuer && bound.TextAt("client") == client)
        {
            return bound.TextAt("subject") == user.Subject;
        }

        // A full disk must not keep anybody from signing in.
        var binding = new JsonObject { ["issuer"] = user.Issuer, ["client"] = client, ["subject"] = user.Subject };
        _book.SetTransient(Bindings + user.Name, binding, end: null);
        return true;
    }

    /// <summary>Frees a name for the next subject that signs in with it.</summary>
    /// <exception cref="ApiException">The name is not bound.</exception>
    public void Unbind(string name)
    {
        if (BindingOf(name) is null)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "openid-name-not-bound",
                $"nobody has signed in as '{name:id}' by OpenID Connect: give the name without 'openid:'"));
        }

        _book.Set(Bindings + name, value: null);
    }

    /// <summary>Stores the provider on this host; null removes it.</summary>
    public void Set(OpenIdProvider? provider) => _book.Set(Key, provider is null ? null : JsonNode.Parse(ContractJson.Write(provider)));

    private JsonNode? BindingOf(string name) => _book.All(Bindings).FirstOrDefault(entry => entry.Name == name).Value;
}
