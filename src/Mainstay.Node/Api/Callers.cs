using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Node.Api;

/// <summary>The sender of a request, with its current rights and its address.</summary>
internal sealed record Caller(Credential Credential, SessionView View, string Source)
{
    /// <summary>The caller for the gate. The worker applies the access control lists to each command.</summary>
    public Principal Principal => new(View.Name, View.Scopes, HostRights.None);
}

/// <summary>Signs users in and authenticates their later requests.</summary>
internal sealed class Callers(
    HostPaths paths, AgentSettings settings, Accounts accounts, LoginThrottle throttle, Auditor auditor,
    TimeProvider clock)
{
    private const int UsualSessionSeconds = 12 * 3600;
    private readonly Credentials _credentials = new(paths, clock);
    private readonly SessionPasswords _passwords = new(paths, clock, accounts.PasswordStampOf);

    /// <summary>
    /// Completes after the first synchronization with the other members. Before that, a token revoked while this node
    /// was down could still be accepted.
    /// </summary>
    public Task CaughtUp { get; init; } = Task.CompletedTask;

    /// <summary>
    /// Refuses cross-origin requests. A browser sends the Origin header with every request that could change something,
    /// so a session cookie is accepted only with that header.
    /// </summary>
    public static void RefuseOtherSites(HttpContext context)
    {
        var (origin, request) = (context.Request.Headers.Origin.ToString(), context.Request);
        if (origin.Length > 0 ? origin.Equals($"https://{request.Host}", StringComparison.OrdinalIgnoreCase)
            : Bearer(context) is not null || !request.Cookies.ContainsKey(ApiOperation.Cookie))
        {
            return;
        }

        throw new ApiException(ApiCodes.CrossSite, Message.Of(
            "api-cross-site",
            $"the request comes from '{origin:origin}', not from https://{request.Host:host}; a proxy has to pass on "
            + $"the header Host"));
    }

    /// <summary>Authenticates a request. Returns null if it has no valid credential.</summary>
    public Caller? Find(HttpContext context)
    {
        if ((Bearer(context) ?? context.Request.Cookies[ApiOperation.Cookie]) is not { } secret) return null;
        if (_credentials.Find(secret) is not { } credential || _passwords.IsOutdated(credential)) return null;
        var source = NodeRoutes.Source(context)?.ToString() ?? credential.Source ?? "local";
        if (credential.Vouched is { } vouched)
        {
            if (_credentials.RoleOf(vouched) is not { } role) return null;
            var grant = credential.Grant;
            return new Caller(credential, new SessionView(grant.Name, grant.User, role, ApiScopes.Of(role), grant.Expires), source);
        }

        if (WithCurrentRights(credential.Grant) is not { } view) return null;
        return IsAccountUsable(credential, source) ? new Caller(credential, view, source) : null;
    }

    /// <summary>Authenticates a request after this node has synchronized with the other members.</summary>
    public async Task<Caller?> FindAsync(HttpContext context)
    {
        await CaughtUp;
        return Find(context);
    }

    /// <summary>Begins a session for a password or a token.</summary>
    public async Task<SessionView> SignInAsync(HttpContext context, SignInRequest request)
    {
        var source = NodeRoutes.Source(context)
            ?? throw new ApiException(ApiCodes.InvalidRequest, Message.Of("sign-in-needs-tls", "sign in over TLS"));
        var wait = throttle.Admit(source) ?? throw new ApiException(ApiCodes.TooMany, Message.Of(
            "sign-in-throttled", "too many failures from this address: try again in a minute"));
        await Task.WhenAll(CaughtUp, Task.Delay(wait, clock, context.RequestAborted));
        var token = request.Method == "token" ? _credentials.Find(request.Token?.Trim() ?? "") : null;

        // The stamp is read first, so that a password that changes during its check still ends the session.
        var stamp = request.Method == "password" ? await Background.RunAsync(() => accounts.PasswordStampOf(request.User ?? "")) : null;
        var (grant, verdict) = await AuthenticateAsync(request, token, $"{source}");
        if (grant is null || WithCurrentRights(grant) is not { } view)
        {
            accounts.AuditRefusal(request.User ?? "", $"{source}", $"sign in by {request.Method}", verdict);
            throw Refusal(verdict);
        }

        throttle.Succeeded(source);
        var end = Math.Min(grant.Expires ?? long.MaxValue, SessionEnd());
        var session = _credentials.AddSession(grant with { Expires = end }, token, $"{source}");
        if (stamp is not null) _passwords.Note(session.Secret!, stamp);
        auditor.Add(view.Name, $"{source}", $"sign in by {request.Method}", TaskStates.Succeeded);
        await Background.RunAsync(_credentials.Book.Share);
        return view with { Expires = end, Secret = session.Secret };
    }

    /// <summary>Begins a session for a user of the OpenID Connect provider.</summary>
    /// <returns>The session's secret; null if none of the user's groups has a role.</returns>
    /// <exception cref="ApiException">The user's name belongs to another account at the provider.</exception>
    public async Task<string?> SignInAsync(VouchedUser user, string source)
    {
        var action = $"sign in by openid (sub {user.Subject})";
        await CaughtUp;

        // The prefix keeps the provider from naming a user of the hosts, such as hacluster.
        var name = OpenIdProvider.Prefix + user.Name;
        if (_credentials.RoleOf(user) is not { } role)
        {
            var cause = user.AreGroupsOmitted
                ? "the provider has left the groups out, because the user has too many: use app roles instead"
                : $"none of these groups has a role: {string.Join(", ", user.Groups)}";
            auditor.Add(name, source, $"{action}: {cause}", ApiCodes.NotSignedIn);
            return null;
        }

        if (!new OpenIdSettings(paths, clock).TryBind(user))
        {
            var taken = Message.Of(
                "openid-name-taken",
                $"the name '{user.Name:name}' belongs to another account at the provider: if that account was "
                + $"replaced, free the name with 'mainstay api openid forget'");
            auditor.Add(name, source, $"{action}: {taken}", ApiCodes.NotSignedIn);
            throw new ApiException(SignInReasons.ProviderFailed, taken);
        }

        var session = _credentials.AddSession(new TokenView(name, name, role, ApiScopes.Of(role), SessionEnd()), user, source);
        auditor.Add(name, source, action, TaskStates.Succeeded);
        await Background.RunAsync(_credentials.Book.Share);
        return session.Secret;
    }

    /// <summary>Gives a browser its session, and sends it to the first page.</summary>
    public static void Admit(HttpResponse response, string secret)
    {
        response.Cookies.Append(
            ApiOperation.Cookie, secret, new CookieOptions { HttpOnly = true, Secure = true, SameSite = SameSiteMode.Lax });
        response.StatusCode = StatusCodes.Status303SeeOther;
        response.Headers.Location = WebProxyEndpoint.Root;
    }

    /// <summary>Sends a browser back to the sign-in page, which explains the reason.</summary>
    public static void TurnAway(HttpResponse response, string reason)
    {
        response.StatusCode = StatusCodes.Status303SeeOther;
        response.Headers.Location = $"{WebProxyEndpoint.SignIn}?failed={Uri.EscapeDataString(reason)}";
    }

    /// <summary>Begins a session for the page's form, so that a password never reaches the process of the interface.</summary>
    public async Task SignInByFormAsync(HttpContext context)
    {
        var form = await context.Request.ReadFormAsync(context.RequestAborted);
        try
        {
            var session = await SignInAsync(
                context, new SignInRequest(form["method"].ToString(), form["user"], form["password"], form["token"]));
            Admit(context.Response, session.Secret!);
        }
        catch (ApiException refusal)
        {
            TurnAway(context.Response, FailureOf(refusal.Problem));
        }
    }

    /// <summary>The bearer token of a request, or null.</summary>
    public static string? Bearer(HttpContext context) =>
        context.Request.Headers.Authorization.ToString().Split(' ', 2) is [var scheme, var token]
        && scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase) ? token.Trim() : null;

    // The page has a sentence of its own for each reason that a user can act on.
    private static string FailureOf(ApiProblem problem) =>
        problem.Reports[0].Parameters.GetValueOrDefault("reason") ?? problem.Code;

    // Only a caller who knows the password learns anything about the account.
    private static ApiException Refusal(AccountVerdict verdict) => verdict.State switch
    {
        AccountState.Unknown => new(ApiCodes.Internal, verdict.Reason!),
        AccountState.PasswordExpired => Refusal(verdict.Reason!, SignInReasons.PasswordExpired),
        AccountState.Refused => Refusal(verdict.Reason!, SignInReasons.AccountRefused),
        _ => new(ApiCodes.NotSignedIn, Message.Of(
            "sign-in-refused",
            $"wrong token or password, or the user is not in the group {HostPermissions.Group:group}")),
    };

    private static ApiException Refusal(Message message, string reason) =>
        new([ApiReport.Of("error", ApiCodes.NotSignedIn, message).WithParameter("reason", reason)]);

    private long SessionEnd()
    {
        var seconds = int.TryParse(settings["PCSD_SESSION_LIFETIME"], out var set) && set > 0 ? set : UsualSessionSeconds;
        return clock.GetUtcNow().AddSeconds(seconds).ToUnixTimeMilliseconds();
    }

    // Root makes tokens that act as hacluster. Many sites lock the password of that user once the cluster is set up.
    private bool IsAccountUsable(Credential credential, string source)
    {
        var isByPassword = credential is { IsSession: true, TokenDigest: null };
        if (credential.Grant.User == HostPermissions.Superuser && !isByPassword) return true;
        return accounts.IsUsable(credential.Grant.User, source);
    }

    private async Task<(TokenView? Grant, AccountVerdict Verdict)> AuthenticateAsync(
        SignInRequest request, Credential? token, string source)
    {
        switch (request.Method)
        {
            case "password":
                var (user, verdict) =
                    await Background.RunAsync(() => accounts.LogIn(request.User ?? "", request.Password ?? "", source));
                var grant = user is null
                    ? null
                    : new TokenView(user, user, ApiScopes.Roles[^1], ApiScopes.All, Expires: null);
                return (grant, verdict);
            case "token" when token is { IsSession: false } && IsAccountUsable(token, source):
                return (token.Grant, AccountVerdict.Good);
            case "token":
                return (null, AccountVerdict.WrongPassword);
            default:
                throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                    "sign-in-method-unknown", $"'{request.Method:method}' is not a sign-in method: use password or token"));
        }
    }

    /// <summary>
    /// Limits a session or token to the current rights of its user. Returns null if the user has none.
    /// </summary>
    private SessionView? WithCurrentRights(TokenView grant) =>
        _credentials.RightsOf(grant.User, RelevantGroups(grant.User)) is var (role, scopes)
        ? new SessionView(
            grant.Name, grant.User, ApiScopes.Roles.First(one => one == role || one == grant.Role),
            [.. grant.Scopes.Intersect(scopes, StringComparer.Ordinal)], grant.Expires)
        : null;

    /// <summary>The superuser's rights depend on no group, so its tokens also work while a directory server hangs.</summary>
    private IReadOnlyCollection<string> RelevantGroups(string user) => user == HostPermissions.Superuser ? [] : accounts.GroupsOf(user);
}
