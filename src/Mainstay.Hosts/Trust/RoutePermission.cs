using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>Which kind of caller a route is for.</summary>
public enum RouteAudience
{
    /// <summary>A user with a session or a token.</summary>
    User,

    /// <summary>The holder of the metrics token.</summary>
    Scraper,

    /// <summary>Everybody, without signing in.</summary>
    Anybody,
}

/// <summary>What a route asks of its caller. <see cref="AccessDecision"/> checks all parts of it.</summary>
/// <param name="Audience">The kind of caller.</param>
/// <param name="Scope">The scope that the caller's role must have; null where any role will do.</param>
/// <param name="Rights">What pcsd's permissions must allow.</param>
public sealed record RoutePermission(RouteAudience Audience, string? Scope, HostRights Rights)
{
    /// <summary>Signing in, and what holds nothing of the cluster.</summary>
    public static RoutePermission Anybody { get; } = new(RouteAudience.Anybody, null, HostRights.None);

    /// <summary>Reading the metrics.</summary>
    public static RoutePermission Metrics { get; } = new(RouteAudience.Scraper, null, HostRights.None);

    /// <summary>Learning that a token is good.</summary>
    public static RoutePermission SignedIn { get; } = new(RouteAudience.User, null, HostRights.None);

    /// <summary>Reading status and configuration, without secrets.</summary>
    public static RoutePermission Read { get; } = new(RouteAudience.User, ApiScopes.Read, HostRights.Read);

    /// <summary>Starting and stopping the cluster.</summary>
    public static RoutePermission Operate { get; } = new(RouteAudience.User, ApiScopes.Operate, HostRights.Write);

    /// <summary>Changing the CIB. The route must act as the caller, so that the manager applies the ACLs.</summary>
    public static RoutePermission Configure { get; } = new(RouteAudience.User, ApiScopes.Configure, HostRights.Write);

    /// <summary>Enabling, reloading and switching the services of the host.</summary>
    public static RoutePermission Services { get; } = new(RouteAudience.User, ApiScopes.Hosts, HostRights.Write);

    /// <summary>Changing pcsd's permissions.</summary>
    public static RoutePermission Grant { get; } = new(RouteAudience.User, ApiScopes.Access, HostRights.Grant);

    /// <summary>Files, keys, tokens and commands: as much as root.</summary>
    public static RoutePermission Full { get; } = new(RouteAudience.User, ApiScopes.Hosts, HostRights.Full);

    /// <summary>
    /// A route of the API or the web interface. There, pcsd's permissions count by giving the scopes of a user who has
    /// no role.
    /// </summary>
    public static RoutePermission OfScope(string scope) => new(RouteAudience.User, scope, HostRights.None);
}
