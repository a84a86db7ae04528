using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Reports;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Mainstay.Node;

/// <summary>The addresses that a provider publishes.</summary>
internal sealed record OpenIdEndpoints(Uri Authorization, Uri Token, Uri Keys, Uri? UserInfo);

/// <summary>
/// Talks to an OpenID Connect provider, for the authorization code flow. Every failure is an <see cref="ApiException"/>.
/// </summary>
internal sealed class OpenIdClient(OpenIdProvider provider, TimeProvider clock, HttpClient? http = null) : IDisposable
{
    private const int AnswerSizeMax = 1 << 20;
    private const int NameLengthMax = 200;
    private const int SubjectLengthMax = 255;
    private const int ErrorLengthMax = 500;
    private const int GroupsMax = 1000;
    private static readonly TimeSpan s_clockSkew = TimeSpan.FromMinutes(2);

    // A symmetric algorithm would let anybody who knows the client's secret make tokens.
    private static readonly string[] s_algorithms = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"];

    private readonly HttpClient _http = http ?? Connect(provider.Authority);

    private string UserClaim => provider.UserClaim ?? "preferred_username";

    private string GroupsClaim => provider.GroupsClaim ?? "groups";

    /// <summary>Reads the provider's addresses, and checks that it is the configured one.</summary>
    public async Task<OpenIdEndpoints> DiscoverAsync(CancellationToken cancellation)
    {
        var address = Secure(provider.Issuer.TrimEnd('/') + "/.well-known/openid-configuration");
        var document = await AskAsync(new HttpRequestMessage(HttpMethod.Get, address), cancellation);
        if (document.TextAt("issuer") is var issuer && issuer != provider.Issuer)
        {
            throw Failure(Message.Of(
                "openid-issuer-differs", $"the provider calls itself '{issuer:issuer}': enter exactly that as the issuer"));
        }

        return new OpenIdEndpoints(
            Secure(document.TextAt("authorization_endpoint")),
            Secure(document.TextAt("token_endpoint")),
            Secure(document.TextAt("jwks_uri")),
            document.TextAt("userinfo_endpoint") is { } userInfo ? Secure(userInfo) : null);
    }

    /// <summary>Exchanges a code for the user whom the provider vouches for.</summary>
    public async Task<VouchedUser> RedeemAsync(string code, OpenIdAttempt attempt, string returnAddress, CancellationToken cancellation)
    {
        var endpoints = await DiscoverAsync(cancellation);
        var tokens = await AskAsync(TokenRequestFor(endpoints.Token, code, attempt.Verifier, returnAddress), cancellation);
        var keys = await AskAsync(new HttpRequestMessage(HttpMethod.Get, endpoints.Keys), cancellation);
        var claims = await VerifyAsync(tokens.TextAt("id_token") ?? "", keys.ToJsonString(), attempt.Nonce);
        var name = OpenIdClaims.Find(claims, UserClaim);
        var groups = OpenIdClaims.Find(claims, GroupsClaim);

        // Some providers put the profile and the groups only into the answer of their endpoint userinfo.
        if ((name is null || groups is null) && endpoints.UserInfo is { } userInfo)
        {
            var isOptional = groups is not null || OpenIdClaims.IsElsewhere(claims, GroupsClaim);
            if (await AskUserInfoAsync(userInfo, tokens.TextAt("access_token"), isOptional, cancellation) is { } more)
            {
                if (more.TextAt("sub") != claims.TextAt("sub")) throw InvalidToken("userinfo is about another user");
                name ??= OpenIdClaims.Find(more, UserClaim);
                groups ??= OpenIdClaims.Find(more, GroupsClaim);
            }
        }

        return UserOf(claims, name, groups);
    }

    /// <summary>The claims of an ID token that the provider has made for this client and this attempt.</summary>
    public async Task<JsonObject> VerifyAsync(string idToken, string keySet, string nonce)
    {
        string? timeProblem = null;
        var result = await new JsonWebTokenHandler().ValidateTokenAsync(idToken, new TokenValidationParameters
        {
            ValidIssuer = provider.Issuer,
            ValidAudience = provider.ClientId,
            ValidAlgorithms = s_algorithms,
            IssuerSigningKeys = SigningKeys(keySet),
            LifetimeValidator = (from, until, _, _) =>
            {
                timeProblem = FindTimeProblem(from, until);
                return timeProblem is null;
            },
        });
        if (!result.IsValid) throw InvalidToken(timeProblem ?? result.Exception.Message);
        var payload = Base64UrlEncoder.Decode(((JsonWebToken)result.SecurityToken).EncodedPayload);
        var claims = JsonReading.Parse(payload, "the ID token").MembersAt();
        if (claims.TextAt("nonce") != nonce) throw InvalidToken("it belongs to another attempt");
        if ((claims.TextAt("azp") ?? provider.ClientId) != provider.ClientId) throw InvalidToken("it belongs to another client");
        return claims;
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private static ApiException Failure(Message message) => new(SignInReasons.ProviderFailed, message);

    private static ApiException InvalidToken(string reason) =>
        Failure(Message.Of("openid-token-invalid", $"the provider's ID token is refused: {reason:reason}"));

    private static IList<SecurityKey> SigningKeys(string keySet)
    {
        try
        {
            return new JsonWebKeySet(keySet).GetSigningKeys();
        }
        catch (ArgumentException error)
        {
            throw InvalidToken(error.Message);
        }
    }

    private static Uri Secure(string? address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri is { Scheme: "https", UserInfo: "" }
            ? uri
            : throw Failure(Message.Of("openid-address-invalid", $"'{address:address}' is not an https address"));

    private static HttpClient Connect(string? authority)
    {
        var policy = string.IsNullOrWhiteSpace(authority) ? null : TrustOnly(authority);
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false };
        handler.SslOptions.CertificateChainPolicy = policy;
        return new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(10), MaxResponseContentBufferSize = AnswerSizeMax };
    }

    private static X509ChainPolicy TrustOnly(string authority)
    {
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        try
        {
            policy.CustomTrustStore.ImportFromPem(authority);
        }
        catch (CryptographicException)
        {
            policy.CustomTrustStore.Clear();
        }

        if (policy.CustomTrustStore.Count > 0) return policy;
        throw Failure(Message.Of("openid-authority-invalid", "the authority is not a certificate: paste it in the PEM format"));
    }

    private static bool IsUsableName(string name, int lengthMax) =>
        name.Length > 0 && name.Length <= lengthMax && !name.Any(char.IsControl);

    // The members are those of RFC 6749, section 5.2.
    private static string DescribeRefusal(HttpStatusCode status, string body)
    {
        var summary = $"HTTP {(int)status}";
        try
        {
            var error = JsonReading.Parse(body, "the answer");
            string?[] parts = [summary, error.TextAt("error"), error.TextAt("error_description")];
            return string.Concat(string.Join(": ", parts.OfType<string>()).Take(ErrorLengthMax));
        }
        catch (HostException)
        {
            // A proxy in front of the provider answers with a web page.
            return summary;
        }
    }

    private string? FindTimeProblem(DateTime? from, DateTime? until)
    {
        var now = clock.GetUtcNow().UtcDateTime;
        var advice = $"and this node's time is {now:u}: check the clocks of the node and the provider";
        if (until is null) return "it has no time of expiry";
        if (until <= now - s_clockSkew) return $"it has expired at {until:u}, {advice}";
        return from > now + s_clockSkew ? $"it is valid from {from:u}, {advice}" : null;
    }

    private async Task<JsonObject?> AskUserInfoAsync(
        Uri endpoint, string? accessToken, bool isOptional, CancellationToken cancellation)
    {
        var request = new HttpRequestMessage(HttpMethod.Get, endpoint);
        request.Headers.TryAddWithoutValidation("Authorization", "Bearer " + accessToken);
        try
        {
            return await AskAsync(request, cancellation);
        }
        catch (ApiException) when (isOptional)
        {
            // AD FS often refuses this request. The subject then serves as the user's name.
            return null;
        }
    }

    private HttpRequestMessage TokenRequestFor(Uri endpoint, string code, string verifier, string returnAddress)
    {
        var form = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["grant_type"] = "authorization_code",
            ["code"] = code,
            ["redirect_uri"] = returnAddress,
            ["code_verifier"] = verifier,
        };
        var request = new HttpRequestMessage(HttpMethod.Post, endpoint);
        if (provider.ClientSecret is { Length: > 0 } secret)
        {
            var login = $"{WebUtility.UrlEncode(provider.ClientId)}:{WebUtility.UrlEncode(secret)}";
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(login)));
        }
        else
        {
            form["client_id"] = provider.ClientId;
        }

        request.Content = new FormUrlEncodedContent(form);
        return request;
    }

    private VouchedUser UserOf(JsonObject claims, JsonNode? nameClaim, JsonNode? groupsClaim)
    {
        var subject = claims.TextAt("sub") ?? "";
        if (!IsUsableName(subject, SubjectLengthMax)) throw InvalidToken("it has no usable claim 'sub'");
        var name = nameClaim.TextAt() ?? subject;
        if (!IsUsableName(name, NameLengthMax)) throw InvalidToken("it has no usable name");
        var groups = groupsClaim.TextAt() is { } single ? [single] : groupsClaim.TextsAt();
        return new VouchedUser(provider.Issuer, name, [.. groups.Take(GroupsMax)])
        {
            Subject = subject,
            AreGroupsOmitted = groupsClaim is null && OpenIdClaims.IsElsewhere(claims, GroupsClaim),
        };
    }

    private async Task<JsonObject> AskAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        using var sent = request;
        try
        {
            using var answer = await _http.SendAsync(sent, cancellation);
            var text = await answer.Content.ReadAsStringAsync(cancellation);
            if (!answer.IsSuccessStatusCode) throw Unanswered(DescribeRefusal(answer.StatusCode, text));
            return JsonReading.Parse(text, "the answer").MembersAt();
        }
        catch (Exception error) when (error is HttpRequestException or HostException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            throw Unanswered(ErrorText.Of(error.GetBaseException()));
        }

        ApiException Unanswered(string reason) => Failure(Message.Of(
            "openid-provider-unanswered", $"the provider gave no usable answer at {sent.RequestUri:address}: {reason:reason}"));
    }
}
