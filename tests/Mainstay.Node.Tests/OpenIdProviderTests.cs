using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;
using Microsoft.Extensions.Time.Testing;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Mainstay.Node.Tests;

/// <summary>The habits of large providers. A handler in this process stands in for the provider.</summary>
public sealed class OpenIdProviderTests : IDisposable
{
    private const string Issuer = "https://provider.invalid";
    private static readonly RSAParameters s_key = RSA.Create(2048).ExportParameters(includePrivateParameters: true);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("openid-");
    private readonly FakeTimeProvider _clock = new();
    private readonly HostPaths _paths;
    private OpenIdProvider _provider = new(Issuer, "cluster");
    private bool _isSecretExpired;

    public OpenIdProviderTests()
    {
        _paths = new HostPaths($"{_folder}/corosync.conf", $"{_folder}/a", $"{_folder}/a/run", "a");
        new Credentials(_paths, _clock).SetRole("openid:ops", "viewer");
    }

    private AuditEntry LastEntry => new AuditLog(_paths, _clock).Own()[^1];

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_name_belongs_to_its_first_admitted_subject_until_it_is_freed()
    {
        Assert.Null(await SignInAsync("'sub':'0','preferred_username':'ann','groups':[]"));
        Assert.NotNull(await SignInAsAnnAsync("1"));
        Assert.NotNull(await SignInAsAnnAsync("1"));
        Assert.Equal("sign in by openid (sub 1)", LastEntry.Action);

        await Assert.ThrowsAsync<ApiException>(() => SignInAsAnnAsync("2"));
        Assert.Contains("(sub 2): the name 'ann' belongs to another account", LastEntry.Action);

        new OpenIdSettings(_paths, _clock).Unbind("ann");
        Assert.NotNull(await SignInAsAnnAsync("2"));
        _provider = _provider with { ClientId = "another" };
        Assert.NotNull(await SignInAsAnnAsync("3"));
    }

    [Fact]
    public async Task The_audit_log_says_that_the_provider_has_omitted_the_groups()
    {
        Assert.Null(await SignInAsync("'sub':'1','_claim_names':{'groups':'src1'}"));
        Assert.Contains("too many: use app roles", LastEntry.Action);
    }

    [Fact]
    public async Task A_refusal_of_userinfo_matters_only_without_groups()
    {
        Assert.NotNull(await SignInAsync("'sub':'1','groups':'ops'"));
        Assert.Equal("openid:1", LastEntry.Caller);
        var refusal = await Assert.ThrowsAsync<ApiException>(() => SignInAsync("'sub':'1'"));
        Assert.EndsWith("/userinfo: HTTP 401", refusal.Message);
    }

    [Theory]
    [InlineData("realm_access.roles", "'realm_access':{'roles':['ops']}")]
    [InlineData("resource_access.ha.prod.roles", "'resource_access':{'ha':{},'ha.prod':{'roles':['ops']}}")]
    [InlineData("https://example.org/groups", "'https://example.org/groups':['ops']")]
    public async Task A_claim_is_found_by_its_name_or_its_path(string name, string claim)
    {
        _provider = _provider with { GroupsClaim = name };
        Assert.NotNull(await SignInAsync("'sub':'1'," + claim));
    }

    [Fact]
    public async Task A_failure_has_the_words_of_the_provider_or_both_times()
    {
        var later = _clock.GetUtcNow().AddSeconds(200).ToUnixTimeSeconds();
        var early = await Assert.ThrowsAsync<ApiException>(() => SignInAsync($"'sub':'1','nbf':{later}"));
        Assert.Contains("from 2000-01-01 00:03:20Z, and this node's time is 2000-01-01 00:00:00Z", early.Message);

        _isSecretExpired = true;
        var refusal = await Assert.ThrowsAsync<ApiException>(() => SignInAsAnnAsync("1"));
        Assert.EndsWith("HTTP 401: invalid_client: The secret has expired.", refusal.Message);
    }

    private Task<string?> SignInAsAnnAsync(string subject) =>
        SignInAsync($"'sub':'{subject}','preferred_username':'ann','groups':['ops']");

    private async Task<string?> SignInAsync(string claims)
    {
        new OpenIdSettings(_paths, _clock).Set(_provider);
        var attempt = OpenIdAttempt.Create();
        var payload = JsonNode.Parse("{" + claims.Replace('\'', '"') + "}")!;
        payload["iss"] = Issuer;
        payload["aud"] = _provider.ClientId;
        payload["nonce"] = attempt.Nonce;
        payload["exp"] = _clock.GetUtcNow().AddHours(1).ToUnixTimeSeconds();
        var token = new JsonWebTokenHandler { SetDefaultTimesOnTokenCreation = false }
            .CreateToken(payload.ToJsonString(), new SigningCredentials(new RsaSecurityKey(s_key), "RS256"));
        using var client = new OpenIdClient(_provider, _clock, new HttpClient(new Provider(token, _isSecretExpired)));
        var user = await client.RedeemAsync("code", attempt, "https://a.invalid", CancellationToken.None);

        var settings = new AgentSettings(_paths, _ => null);
        var auditor = new Auditor(_paths, _clock, TextWriter.Null);
        var accounts = new Accounts(new TestAccounts(), auditor, _clock);
        var callers = new Callers(_paths, settings, accounts, new LoginThrottle(_clock), auditor, _clock);
        return await callers.SignInAsync(user, "127.0.0.1");
    }

    private sealed class Provider(string idToken, bool isSecretExpired) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var modulus = Base64UrlEncoder.Encode(s_key.Modulus);
            return Task.FromResult(request.RequestUri!.AbsolutePath switch
            {
                "/token" when isSecretExpired => Json(
                    new { error = "invalid_client", error_description = "The secret has expired." },
                    HttpStatusCode.Unauthorized),
                "/token" => Json(new { id_token = idToken }),
                "/keys" => Json(new { keys = new[] { new { kty = "RSA", n = modulus, e = "AQAB" } } }),
                "/userinfo" => new HttpResponseMessage(HttpStatusCode.Unauthorized),
                _ => Json(new
                {
                    issuer = Issuer,
                    authorization_endpoint = Issuer + "/authorize",
                    token_endpoint = Issuer + "/token",
                    jwks_uri = Issuer + "/keys",
                    userinfo_endpoint = Issuer + "/userinfo",
                }),
            });
        }

        private static HttpResponseMessage Json(object body, HttpStatusCode status = HttpStatusCode.OK) =>
            new(status) { Content = new StringContent(JsonSerializer.Serialize(body)) };
    }
}
