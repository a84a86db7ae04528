using System.Text;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Node;

/// <summary>Authenticates the caller of a pcsd route by its cookies (spec/pcsd-protocol.md section 4.1).</summary>
/// <param name="paths">The host.</param>
/// <param name="accounts">Its users.</param>
/// <param name="isUnderAcls">Whether access control lists limit a user now.</param>
/// <param name="clock">The time.</param>
internal sealed class PcsdCallers(
    HostPaths paths, Accounts accounts, Func<string, bool> isUnderAcls, TimeProvider clock)
{
    private readonly IssuedTokens _tokens = new(paths, clock);
    private readonly Credentials _credentials = new(paths, clock);

    /// <summary>
    /// Completes after the first synchronization with the other members. Before that, this node may not know a role
    /// that was assigned while it was down.
    /// </summary>
    public required Task CaughtUp { get; init; }

    /// <summary>
    /// Returns the caller, or null if it is not authenticated. Groups, roles and the account are looked up for every
    /// request.
    /// </summary>
    public async Task<Principal?> FindAsync(HttpContext context)
    {
        if (_tokens.UserOf(Cookie(context, "token")) is not { } owner) return null;

        // Members authenticate to each other as this user, regardless of the state of its password. Their requests must
        // not wait for the first synchronization, because they are part of it.
        var isDelegated = owner == HostPermissions.Superuser;
        var user = isDelegated ? Cookie(context, "CIB_user") ?? owner : owner;
        if (user == HostPermissions.Superuser) return Principal.Superuser;
        await CaughtUp;

        // A user in whose name a member asks need not exist on this host.
        var isLocal = !isDelegated || accounts.Exists(user);
        if (isLocal && !accounts.IsUsable(user, $"{NodeRoutes.Source(context)}")) return null;
        var groups = isDelegated ? DelegatedGroups(context) : accounts.GroupsOf(user);
        if (!isDelegated && !groups.Contains(HostPermissions.Group, StringComparer.Ordinal)) return null;
        var scopes = _credentials.RoleOf(user, groups) is { } role ? ApiScopes.Of(role) : ApiScopes.All;
        return new Principal(user, scopes, HostPermissions.Of(paths, user, groups))
        {
            CibUser = user,
            IsUnderAcls = new Lazy<bool>(() => isUnderAcls(user)),
        };
    }

    private static string[] DelegatedGroups(HttpContext context)
    {
        if (Cookie(context, "CIB_user_groups") is not { } text) return [];
        return Encoding.UTF8.GetString(HostCall.Decode(Uri.UnescapeDataString(text), "CIB_user_groups")).Split(' ');
    }

    // The framework's cookie parser is not used, because pcs sends unescaped base64 and pcsd repeats names.
    private static string? Cookie(HttpContext context, string name) =>
        string.Join(';', context.Request.Headers.Cookie.ToArray()).Split(';')
            .Select(part => part.Split('=', 2, StringSplitOptions.TrimEntries))
            .FirstOrDefault(pair => pair[0] == name && pair is [_, not ""])?[1];
}
