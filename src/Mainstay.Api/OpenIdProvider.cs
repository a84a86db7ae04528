using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>The OpenID Connect provider at which people may sign in to the web interface.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record OpenIdProvider(
    [property: Description("The provider's https address, exactly as its tokens name it.")] string Issuer,
    [property: Description("The name under which the provider knows this cluster.")] string ClientId,
    [property: Description("The secret of that client. An answer masks it, and the mask keeps it in a request.")]
    string? ClientSecret = null,
    [property: Description("The scopes to ask for, separated by blanks. The default is 'openid profile'.")]
    string? Scopes = null,
    [property: Description("The claim with the user's name. The default is 'preferred_username'.")]
    string? UserClaim = null,
    [property: Description("The claim with the user's groups. The default is 'groups'.")] string? GroupsClaim = null,
    [property: Description("Certificates in PEM that vouch for the provider, in place of the host's authorities.")]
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
