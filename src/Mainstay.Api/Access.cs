using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>What a caller may do; a role is a set of scopes.</summary>
public static class ApiScopes
{
    /// <summary>State, configuration without secrets, history, reasons.</summary>
    public const string Read = "read";

    /// <summary>Starting, stopping and moving what is configured.</summary>
    public const string Operate = "operate";

    /// <summary>Reading and changing the whole configuration.</summary>
    public const string Configure = "configure";

    /// <summary>Fencing and its tests.</summary>
    public const string Fence = "fence";

    /// <summary>What needs root on the nodes: set-up, members, links, keys.</summary>
    public const string Hosts = "hosts";

    /// <summary>Tokens, roles, other clusters, the audit log.</summary>
    public const string Access = "access";

    /// <summary>The roles, the least first.</summary>
    public static IReadOnlyList<string> Roles { get; } = ["viewer", "operator", "admin"];

    /// <summary>All scopes.</summary>
    public static IReadOnlyList<string> All { get; } = [Read, Operate, Configure, Fence, Hosts, Access];

    /// <summary>The scopes of a role.</summary>
    /// <exception cref="ApiException">There is no such role.</exception>
    public static IReadOnlyList<string> Of(string role) => role switch
    {
        "viewer" => [Read],
        "operator" => [Read, Operate],
        "admin" => All,
        _ => throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "api-role-unknown", $"'{role:role}' is not a role: use {Message.Join(ListStyle.Commas, Roles):roles}")),
    };

    /// <summary>Refuses who lacks a scope.</summary>
    public static void Demand(IReadOnlyList<string> held, string scope, string what) =>
        Demand(held, scope, Message.Verbatim(what));

    /// <inheritdoc cref="Demand(IReadOnlyList{string}, string, string)"/>
    public static void Demand(IReadOnlyList<string> held, string scope, Message what)
    {
        if (!held.Contains(scope, StringComparer.Ordinal)) throw new ApiException([Missing(scope, what)]);
    }

    /// <summary>The refusal of a caller who lacks a scope.</summary>
    public static ApiReport Missing(string scope, string what) => Missing(scope, Message.Verbatim(what));

    /// <inheritdoc cref="Missing(string, string)"/>
    public static ApiReport Missing(string scope, Message what) =>
        ApiReport.Of("error", ApiCodes.ScopeMissing, Message.Of(
        "api-scope-missing",
        $"{what:what} requires the scope '{scope:scope}': ask an administrator for another role or token"));
}

/// <summary>A user with a password, or a token. The method is <c>password</c> or <c>token</c>; others may follow.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record SignInRequest(string Method, string? User = null, string? Password = null, string? Token = null);

/// <summary>The parameter <c>reason</c> of a refused sign-in whose password was right.</summary>
public static class SignInReasons
{
    /// <summary>The password must be changed first.</summary>
    public const string PasswordExpired = "password-expired";

    /// <summary>The account has expired, or a rule of PAM keeps it out.</summary>
    public const string AccountRefused = "account-refused";

    /// <summary>The OpenID Connect provider knows the user, but none of the user's groups has a role.</summary>
    public const string NoRole = "no-role";

    /// <summary>The OpenID Connect provider has refused, or its answer cannot be trusted.</summary>
    public const string ProviderFailed = "provider-failed";
}

/// <summary>Who calls, and as which user of the access control lists. The secret is only in the answer to signing in.</summary>
public sealed record SessionView(string Name, string User, string Role, IReadOnlyList<string> Scopes, long? Expires, string? Secret = null);

/// <summary>A token to be made. Without scopes it has those of its role; without a lifetime it does not expire.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record TokenRequest(string Name, string Role, IReadOnlyList<string>? Scopes = null, int? LifetimeDays = null);

/// <summary>A token. Its secret is shown once, when it is made.</summary>
public sealed record TokenView(string Name, string User, string Role, IReadOnlyList<string> Scopes, long? Expires, string? Secret = null);

/// <summary>The role of <c>user:NAME</c>, <c>group:NAME</c> or <c>openid:GROUP</c>.</summary>
public sealed record RoleView(string Holder, string Role);

/// <summary>Something that all nodes keep was changed. Reports name the nodes that will learn of it later.</summary>
public sealed record SharedChange(IReadOnlyList<ApiReport> Reports, TokenView? Token = null);

/// <summary>A line of the audit log.</summary>
public sealed record AuditEntry(long Time, string Node, string Caller, string Source, string Action, string Outcome);

/// <summary>Another cluster: the addresses of its nodes, the certificates that they may show, and a token that reads.</summary>
public sealed record ClusterLink(string Name, IReadOnlyList<string> Addresses, IReadOnlyList<string> Fingerprints, string Token);

/// <summary>A cluster in a few figures. This one has no address; the condition of one that does not answer is <c>unreachable</c>.</summary>
public sealed record ClusterSummary(
    string Name, string? Address, string Condition, int Nodes, int NodesOnline, int Resources, int ResourcesStarted,
    IReadOnlyList<ApiReport> Problems)
{
    /// <summary>The verdict of its health check. It is null if the cluster is down or of an earlier release.</summary>
    public HealthSeverity? Verdict { get; init; }
}
