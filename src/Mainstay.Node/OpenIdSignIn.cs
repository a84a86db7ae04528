using Mainstay.Api;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace Mainstay.Node;

/// <summary>The two pages of a sign-in by OpenID Connect. The node agent serves them, so no token reaches the interface.</summary>
internal sealed class OpenIdSignIn(OpenIdSettings settings, Callers callers, Auditor auditor, TimeProvider clock)
{
    private const string AttemptCookie = "__Host-mainstay-openid";

    private static readonly CookieOptions s_cookie =
        new() { HttpOnly = true, Secure = true, SameSite = SameSiteMode.Lax, MaxAge = TimeSpan.FromMinutes(10) };

    // This throttle is separate from the password throttle. Otherwise each sign-in at the provider would cancel one
    // failed password attempt.
    private readonly LoginThrottle _throttle = new(clock);

    /// <summary>Its routes.</summary>
    public static IReadOnlyList<NodeRoute> Routes { get; } =
    [
        new("GET " + OpenIdProvider.BeginPath, RoutePermission.Anybody, RouteEffect.Reads),
        new("GET " + OpenIdProvider.ReturnPath, RoutePermission.Anybody, RouteEffect.Changes),
    ];

    /// <summary>Whether the cluster has a provider.</summary>
    public bool IsOffered => settings.Provider is not null;

    /// <summary>Whether a request is for one of the two pages.</summary>
    public static bool Owns(HttpRequest request) =>
        request is { Method: "GET", Path.Value: OpenIdProvider.BeginPath or OpenIdProvider.ReturnPath };

    /// <summary>Answers one request with a redirection.</summary>
    public async Task HandleAsync(HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        await callers.CaughtUp;
        if (settings.Provider is not { } provider)
        {
            Callers.TurnAway(context.Response, SignInReasons.ProviderFailed);
            return;
        }

        // Both pages make this node call the provider, so unauthenticated requests must be throttled.
        var source = NodeRoutes.Source(context)!;
        if (_throttle.Admit(source) is not { } wait)
        {
            Callers.TurnAway(context.Response, ApiCodes.TooMany);
            return;
        }

        await Task.Delay(wait, clock, context.RequestAborted);
        try
        {
            using var client = new OpenIdClient(provider, clock);
            if (context.Request.Path.Value == OpenIdProvider.BeginPath)
            {
                Begin(context, provider, await client.DiscoverAsync(context.RequestAborted));
            }
            else if (await FinishAsync(context, client, $"{source}"))
            {
                // A complete sign-in has used one try for each page.
                _throttle.Succeeded(source);
                _throttle.Succeeded(source);
            }
        }
        catch (ApiException failure)
        {
            auditor.Log($"sign-in by OpenID Connect from {source} has failed: {failure.Message}");
            Callers.TurnAway(context.Response, SignInReasons.ProviderFailed);
        }
    }

    // The provider accepts only the addresses that were registered there, so a forged header Host gains nothing.
    private static string ReturnAddress(HttpContext context) => $"https://{context.Request.Host}{OpenIdProvider.ReturnPath}";

    private static void Begin(HttpContext context, OpenIdProvider provider, OpenIdEndpoints endpoints)
    {
        var attempt = OpenIdAttempt.Create();
        var scopes = (provider.Scopes ?? "profile").Split(' ', StringSplitOptions.RemoveEmptyEntries).Prepend("openid");
        var query = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["response_type"] = "code",
            ["client_id"] = provider.ClientId,
            ["redirect_uri"] = ReturnAddress(context),
            ["scope"] = string.Join(' ', scopes.Distinct(StringComparer.Ordinal)),
            ["state"] = attempt.State,
            ["nonce"] = attempt.Nonce,
            ["code_challenge"] = attempt.Challenge,
            ["code_challenge_method"] = "S256",
        };
        context.Response.Cookies.Append(AttemptCookie, attempt.Cookie, s_cookie);
        context.Response.StatusCode = StatusCodes.Status303SeeOther;
        context.Response.Headers.Location = QueryHelpers.AddQueryString(endpoints.Authorization.AbsoluteUri, query);
    }

    private async Task<bool> FinishAsync(HttpContext context, OpenIdClient client, string source)
    {
        var query = context.Request.Query;
        var attempt = OpenIdAttempt.Parse(context.Request.Cookies[AttemptCookie]);
        context.Response.Cookies.Delete(AttemptCookie, new CookieOptions { Secure = true });
        if (attempt is null || query["state"] != attempt.State)
        {
            throw new ApiException(SignInReasons.ProviderFailed, "this browser has not begun that sign-in in the last ten minutes");
        }

        if (query["code"] is not [{ } code])
        {
            // The error code is sanitized, because it comes from the browser and goes into the log.
            var error = string.Concat(query["error"].ToString().Where(letter => char.IsAsciiLetter(letter) || letter == '_').Take(64));
            throw new ApiException(SignInReasons.ProviderFailed, $"the provider has refused: {error}");
        }

        var user = await client.RedeemAsync(code, attempt, ReturnAddress(context), context.RequestAborted);
        var secret = await callers.SignInAsync(user, source);
        if (secret is null) Callers.TurnAway(context.Response, SignInReasons.NoRole);
        else Callers.Admit(context.Response, secret);
        return secret is not null;
    }
}
