using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>A session or token. A session that was begun with a token has that token's digest, and ends with it.</summary>
public sealed record Credential(string Digest, TokenView Grant, bool IsSession, string? TokenDigest, string? Source)
{
    /// <summary>For a session from OpenID Connect: who has vouched for the user, and for which groups.</summary>
    public VouchedUser? Vouched { get; init; }
}

/// <summary>What an OpenID Connect provider has said of a user when the user signed in.</summary>
public sealed record VouchedUser(string Issuer, string Name, IReadOnlyList<string> Groups)
{
    /// <summary>The claim <c>sub</c>, which the provider never gives to another user. A session lacks it.</summary>
    public string Subject { get; init; } = "";

    /// <summary>Whether the provider has left the groups out, because they are too many for a token.</summary>
    public bool AreGroupsOmitted { get; init; }
}

/// <summary>The sessions, tokens and roles in the <see cref="AccessBook"/>. Of secrets only digests are stored.</summary>
public sealed class Credentials(HostPaths paths, TimeProvider clock)
{
    private const string Secrets = "secret/";
    private const string Given = "role/";
    private const int NameLengthMax = 64;
    private const int LifetimeDaysMax = 36_500;

    /// <summary>Where they are kept.</summary>
    public AccessBook Book { get; } = new(paths, clock);

    /// <summary>The tokens, by name.</summary>
    public IReadOnlyList<TokenView> Tokens =>
        [.. All().Where(one => !one.IsSession).Select(one => one.Grant).OrderBy(token => token.Name, StringComparer.Ordinal)];

    /// <summary>The roles that were given.</summary>
    public IReadOnlyList<RoleView> Roles =>
        [.. Book.All(Given).Select(one => new RoleView(one.Name, one.Value.TextAt()!)).OrderBy(one => one.Holder, StringComparer.Ordinal)];

    /// <summary>The open sessions.</summary>
    internal List<Credential> Sessions => [.. All().Where(one => one.IsSession)];

    /// <summary>Refuses a name that could not stand in an address or a log.</summary>
    public static void CheckName(string name)
    {
        if (name is [not ('.' or '-'), ..] && name.Length <= NameLengthMax
            && name.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_' or '.' or '@'))
        {
            return;
        }

        throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
            "access-name-invalid",
            $"'{name:name}' is not a valid name: use up to {NameLengthMax:limit} letters, digits and - _ . @"));
    }

    /// <summary>What a secret stands for; null for one that is unknown or has ended.</summary>
    public Credential? Find(string secret)
    {
        var (entries, digest) = (Book.All(Secrets).ToList(), IssuedTokens.Digest(secret));
        var found = entries.Where(entry => entry.Name == digest).Select(Read).FirstOrDefault();
        return found?.TokenDigest is not { } token || entries.Exists(entry => entry.Name == token) ? found : null;
    }

    /// <summary>Makes a token that acts as a user, and has no more than the scopes held.</summary>
    public TokenView AddToken(TokenRequest request, string user, IReadOnlyList<string> held)
    {
        CheckName(request.Name);
        if (user.StartsWith(OpenIdProvider.Prefix, StringComparison.Ordinal))
        {
            // The token would outlive the user's account at the provider.
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "token-of-openid-user", "a user of OpenID Connect cannot have tokens: run 'mainstay api token create' on a node"));
        }

        var allowed = ApiScopes.Of(request.Role);
        List<string> scopes = [.. (request.Scopes ?? allowed).Prepend(ApiScopes.Read).Distinct(StringComparer.Ordinal)];
        if (scopes.Except(allowed, StringComparer.Ordinal).ToList() is [var other, ..])
        {
            throw new ApiException(
                ApiCodes.InvalidRequest,
                Message.Of(
                    "scope-not-of-role",
                    $"'{other:scope}' is not a scope of the role {request.Role:role}: it has {string.Join(", ", allowed):scopes}"));
        }

        scopes.ForEach(scope => ApiScopes.Demand(held, scope, Message.Of(
            "token-with-scope", "a token with that scope")));
        if (request.LifetimeDays is < 1 or > LifetimeDaysMax)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "token-lifetime-invalid", $"the lifetime of a token must be 1 to {LifetimeDaysMax:limit} days, or unlimited"));
        }

        if (Tokens.Any(token => token.Name == request.Name))
        {
            throw new ApiException(ApiCodes.AlreadyExists, Message.Of(
                "token-exists", $"the token '{request.Name:id}' already exists: delete it first"));
        }

        long? end = request.LifetimeDays is { } days ? clock.GetUtcNow().AddDays(days).ToUnixTimeMilliseconds() : null;
        return Add(new TokenView(request.Name, user, request.Role, scopes, end), isSession: false, token: null, source: null);
    }

    /// <summary>Begins a session.</summary>
    public TokenView AddSession(TokenView grant, Credential? token, string source) => Add(grant, isSession: true, token?.Digest, source);

    /// <summary>Begins a session for a user of the OpenID Connect provider.</summary>
    public TokenView AddSession(TokenView grant, VouchedUser user, string source)
    {
        // A user of a directory can have hundreds of groups, and every request reads all sessions.
        var holders = Roles.Select(role => role.Holder).ToHashSet(StringComparer.Ordinal);
        var groups = user.Groups.Where(group => holders.Contains(OpenIdProvider.Prefix + group));
        return Add(grant, isSession: true, token: null, source, user with { Groups = [.. groups] });
    }

    /// <summary>The highest role that is now given to a group of the provider's user; null if there is none.</summary>
    public string? RoleOf(VouchedUser user)
    {
        if (new OpenIdSettings(paths, clock).Provider?.Issuer != user.Issuer) return null;
        var holders = user.Groups.Select(group => OpenIdProvider.Prefix + group);
        var given = Roles.IntersectBy(holders, role => role.Holder, StringComparer.Ordinal).ToList();
        return ApiScopes.Roles.LastOrDefault(role => given.Exists(entry => entry.Role == role));
    }

    /// <summary>Ends a session or token.</summary>
    public void Remove(Credential credential) =>
        Store(credential.Digest, value: null, credential.Grant.Expires, credential.IsSession);

    /// <summary>Ends all sessions from OpenID Connect.</summary>
    public void RemoveVouchedSessions() => All().Where(credential => credential.Vouched is not null).ToList().ForEach(Remove);

    /// <summary>Withdraws the token of a name; two nodes may each have made one.</summary>
    public void RemoveToken(string name)
    {
        var named = All().Where(one => !one.IsSession && one.Grant.Name == name).ToList();
        if (named.Count == 0)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "token-not-found", $"there is no token '{name:id}'"));
        }

        named.ForEach(Remove);
    }

    /// <summary>Gives a role; null takes it away.</summary>
    public void SetRole(string holder, string? role)
    {
        if (holder.Split(':', 2) is not [("user" or "group" or "openid") and var kind, not "" and var name]
            || holder.Any(char.IsControl))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "role-holder-invalid", $"'{holder:holder}' is not user:NAME, group:NAME or openid:GROUP"));
        }

        if (kind != "openid" && (role is not null || Roles.All(given => given.Holder != holder)))
        {
            holder = $"{kind}:{HostUsers.Spelling(kind, name)}";
        }

        if (holder == "user:" + HostPermissions.Superuser)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "superuser-is-admin", $"{HostPermissions.Superuser:user} is always an admin"));
        }

        if (role is not null) _ = ApiScopes.Of(role);
        else if (Roles.All(one => one.Holder != holder))
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "holder-has-no-role", $"'{holder:holder}' has no role"));
        }

        Book.Set(Given + holder, role);
    }

    /// <summary>
    /// The role and scopes of a user now: the role given to the user, else the highest of the groups, else what pcsd's permissions say.
    /// </summary>
    public (string Role, IReadOnlyList<string> Scopes)? RightsOf(string user, IReadOnlyCollection<string> groups)
    {
        if (user == HostPermissions.Superuser) return ("admin", ApiScopes.All);
        if (!groups.Contains(HostPermissions.Group, StringComparer.Ordinal)) return null;
        if (RoleOf(user, groups) is { } given) return (given, ApiScopes.Of(given));
        var rights = HostPermissions.Of(paths, user, groups);
        return rights == HostRights.Full ? ("admin", ApiScopes.All)
            : rights.HasFlag(HostRights.Write) ? ("admin", [ApiScopes.Read, ApiScopes.Operate, ApiScopes.Configure, ApiScopes.Fence])
            : rights.HasFlag(HostRights.Read) ? ("viewer", [ApiScopes.Read])
            : null;
    }

    /// <summary>
    /// The role given to a user, else the highest given to one of the groups; null where there is none.
    /// </summary>
    public string? RoleOf(string user, IReadOnlyCollection<string> groups)
    {
        var roles = Roles.ToDictionary(given => given.Holder, given => given.Role, StringComparer.Ordinal);
        return roles.GetValueOrDefault("user:" + user)
            ?? ApiScopes.Roles.LastOrDefault(role =>
                groups.Any(group => roles.GetValueOrDefault("group:" + group) == role));
    }

    private static Credential Read((string Name, JsonNode Value) entry) => new(
        entry.Name, ContractJson.Read<TokenView>(entry.Value.At("grant")!.ToJsonString()), entry.Value.IsTrueAt("session"),
        entry.Value.TextAt("token"), entry.Value.TextAt("source"))
    {
        Vouched = entry.Value.At("openid") is { } user
            ? new VouchedUser(user.TextAt("issuer") ?? "", user.TextAt("name") ?? "", user.TextsAt("groups"))
            : null,
    };

    private IEnumerable<Credential> All() => Book.All(Secrets).Select(Read);

    // A full disk must not keep anybody from signing in to repair the cluster.
    private void Store(string digest, JsonObject? value, long? end, bool isSession)
    {
        if (isSession) Book.SetTransient(Secrets + digest, value, end);
        else Book.Set(Secrets + digest, value, end);
    }

    private TokenView Add(TokenView grant, bool isSession, string? token, string? source, VouchedUser? user = null)
    {
        var secret = IssuedTokens.NewSecret();
        var value = new JsonObject
        {
            ["grant"] = JsonNode.Parse(ContractJson.Write(grant)),
            ["session"] = isSession,
            ["token"] = token,
            ["source"] = source,
        };
        if (user is not null)
        {
            value["openid"] = new JsonObject { ["issuer"] = user.Issuer, ["name"] = user.Name, ["groups"] = user.Groups.ToJson() };
        }

        Store(IssuedTokens.Digest(secret), value, grant.Expires, isSession);
        return grant with { Secret = secret };
    }
}
