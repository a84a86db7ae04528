using System.Text.Json.Nodes;
using Mainstay.Hosts;

namespace Mainstay.Node;

/// <summary>Reads the claims of an OpenID Connect provider.</summary>
internal static class OpenIdClaims
{
    /// <summary>
    /// The claim of a name, or of a path such as <c>realm_access.roles</c>. A name may contain dots itself, as a URL
    /// does.
    /// </summary>
    public static JsonNode? Find(JsonObject claims, string path)
    {
        var nested =
            from claim in claims
            where path.StartsWith(claim.Key + ".", StringComparison.Ordinal)
            select Find(claim.Value.MembersAt(), path[(claim.Key.Length + 1)..]);
        return claims[path] ?? nested.FirstOrDefault(found => found is not null);
    }

    /// <summary>Whether the provider refers to another source, as Entra ID does for a user with many groups.</summary>
    public static bool IsElsewhere(JsonObject claims, string name) => claims.At("_claim_names", name) is not null;
}
