using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>The OpenID Connect provider at which people may sign in to the web interface.</summary>
/// <param name="Issuer">The provider's https address, exactly as its tokens name it.</param>
/// <param name="ClientId">The name under which the provider knows this cluster.</param>
/// <param name="ClientSecret">The secret of that client. An answer masks it, and the mask keeps it in a request.</param>
/// <param name="Scopes">The scopes to ask for, separated by blanks. The default is <c>openid profile</c>.</param>
/// <param name="UserClaim">The claim with the user's name. The default is <c>preferred_username</c>.</param>
/// <param name="GroupsClaim">The claim with the user's groups. The default is <c>groups</c>.</param>
/// <param name="Authority">Certificates in PEM that vouch for the provider, in place of the host's authorities.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record OpenIdProvider(
    string Issuer,
    string ClientId,
    string? ClientSecret = null,
    string? Scopes = null,
    string? UserClaim = null,
    string? GroupsClaim = null,
    string? Authority = null)
{
    /// <summary>What the names of the provider's users and groups begin with.</summary>
    public const string Prefix = "openid:";

    /// <summary>The page that sends the browser to the provider.</summary>
    public const string BeginPath = "/ui/sign-in/openid";

    /// <summary>The page to which the provider sends the browser back.</summary>
    public const string ReturnPath = "/ui/sign-in/return";

    /// <summary>The header by which the node agent tells the sign-in page that there is a provider.</summary>
    public const string OfferHeader = "Mainstay-OpenId";
}
