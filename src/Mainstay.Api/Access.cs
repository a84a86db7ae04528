using System.ComponentModel;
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
public sealed record SignInRequest(
    [property: Description("'password' or 'token'.")] string Method,
    [property: Description("The user's name, for the method 'password'.")] string? User = null,
    [property: Description("The user's password.")] string? Password = null,
    [property: Description("The secret of an API token, for the method 'token'.")] string? Token = null);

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
public sealed record SessionView(
    [property: Description("The name of the user or the token.")] string Name,
    [property: Description("The user to whom access control lists apply.")] string User,
    [property: Description("'viewer', 'operator' or 'admin'.")] string Role,
    [property: Description("The scopes that the caller has now.")] IReadOnlyList<string> Scopes,
    [property: Description("The end, in milliseconds since 1970; null for none.")] long? Expires,
    [property: Description("The bearer token. Only the answer to a sign-in has it.")] string? Secret = null);

/// <summary>A token to be made. Without scopes it has those of its role; without a lifetime it does not expire.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record TokenRequest(
    [property: Description("A name that no other token has.")] string Name,
    [property: Description("'viewer', 'operator' or 'admin'.")] string Role,
    [property: Description("Some scopes of the role. The default is all of them.")]
    IReadOnlyList<string>? Scopes = null,
    [property: Description("The days until the token expires; null for never.")] int? LifetimeDays = null);

/// <summary>A token. Its secret is shown once, when it is made.</summary>
public sealed record TokenView(
    [property: Description("The name of the token.")] string Name,
    [property: Description("The user as whom the token acts.")] string User,
    [property: Description("'viewer', 'operator' or 'admin'.")] string Role,
    [property: Description("The most that the token may do.")] IReadOnlyList<string> Scopes,
    [property: Description("The end, in milliseconds since 1970; null for none.")] long? Expires,
    [property: Description("The bearer token. Only the answer to its creation has it.")] string? Secret = null);

/// <summary>The role of <c>user:NAME</c>, <c>group:NAME</c> or <c>openid:GROUP</c>.</summary>
public sealed record RoleView(
    [property: Description("'user:NAME', 'group:NAME' or 'openid:GROUP'.")] string Holder,
    [property: Description("'viewer', 'operator' or 'admin'.")] string Role);

/// <summary>Something that all nodes keep was changed. Reports name the nodes that will learn of it later.</summary>
public sealed record SharedChange(
    [property: Description("A warning for each node that will get the change later.")]
    IReadOnlyList<ApiReport> Reports,
    [property: Description("The token, if the request has created one.")] TokenView? Token = null);

/// <summary>A line of the audit log.</summary>
public sealed record AuditEntry(
    [property: Description("The time, in milliseconds since 1970.")] long Time,
    [property: Description("The node that took the request.")] string Node,
    [property: Description("The name of the user or the token.")] string Caller,
    [property: Description("The address from which the request came.")] string Source,
    [property: Description("The request or the command, without secrets.")] string Action,
    [property: Description("The state of the task, or the code of the refusal.")] string Outcome);

/// <summary>Another cluster: the addresses of its nodes, the certificates that they may show, and a token that reads.</summary>
public sealed record ClusterLink(
    [property: Description("The name under which the cluster is listed.")] string Name,
    [property: Description("The https addresses of 1 to 8 of its nodes.")] IReadOnlyList<string> Addresses,
    [property: Description("The fingerprints of those nodes' certificates.")] IReadOnlyList<string> Fingerprints,
    [property: Description("A token of that cluster with the role 'viewer'.")] string Token);

/// <summary>A cluster in a few figures. This one has no address; the condition of one that does not answer is <c>unreachable</c>.</summary>
public sealed record ClusterSummary(
    [property: Description("The name of the cluster.")] string Name,
    [property: Description("The address of one of its nodes; null for this cluster.")] string? Address,
    [property: Description("The condition as in the state, or 'unreachable'.")] string Condition,
    [property: Description("The number of nodes.")] int Nodes,
    [property: Description("The number of nodes that are online.")] int NodesOnline,
    [property: Description("The number of resources.")] int Resources,
    [property: Description("The number of resources that are started.")] int ResourcesStarted,
    [property: Description("What is wrong, the gravest first.")] IReadOnlyList<ApiReport> Problems)
{
    /// <summary>The verdict of its health check. It is null if the cluster is down or of an earlier release.</summary>
    [Description("The verdict of its health check. It is null if the cluster is down or of an earlier release.")]
    public HealthSeverity? Verdict { get; init; }

    /// <summary>Whether all its services would survive the loss of a node. It is null if it has none, or does not say.</summary>
    [Description("Whether all its services would survive the loss of a node. It is null if it has none, or does not say.")]
    public VerdictAnswer? Survives { get; init; }
}
