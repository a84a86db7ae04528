using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>A caller who has proved an identity, with the rights of this moment.</summary>
/// <param name="Name">The user's name, or the name of an API token.</param>
/// <param name="Scopes">What the role allows.</param>
/// <param name="Rights">What pcsd's permissions allow.</param>
public sealed record Principal(string Name, IReadOnlyList<string> Scopes, HostRights Rights)
{
    /// <summary>The user who may do everything. The tool serves its own host as this user.</summary>
    public static Principal Superuser { get; } = new(HostPermissions.Superuser, ApiScopes.All, HostRights.Full);

    /// <summary>The holder of the metrics token.</summary>
    public static Principal Scraper { get; } = new("metrics", [], HostRights.None) { Kind = RouteAudience.Scraper };

    /// <summary>Whether the caller may read passwords.</summary>
    public bool SeesSecrets => Scopes.Contains(ApiScopes.Configure, StringComparer.Ordinal);

    /// <summary>The kind of caller.</summary>
    public RouteAudience Kind { get; init; } = RouteAudience.User;

    /// <summary>The user as whom the CIB is read and changed; null for one whom no ACL can limit.</summary>
    public string? CibUser { get; init; }

    /// <summary>Whether ACLs limit the caller now. Few routes ask, and the answer costs a reading of the CIB.</summary>
    public Lazy<bool> IsUnderAcls { get; init; } = new(false);
}
