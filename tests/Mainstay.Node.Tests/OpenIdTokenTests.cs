using System.Security.Cryptography;
using System.Text.Json;
using Mainstay.Api;
using Mainstay.Testing;
using Microsoft.Extensions.Time.Testing;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Mainstay.Node.Tests;

/// <summary>The ID tokens that no real provider would send. The browser tests sign in at a real one.</summary>
public sealed class OpenIdTokenTests : IDisposable
{
    private const string Issuer = "https://provider.invalid";
    // The tests share the key, because making one takes longer than a test.
    private static readonly RSA s_key = RSA.Create(2048);

    private readonly FakeTimeProvider _clock = new();
    private readonly OpenIdClient _client;

    public OpenIdTokenTests() => _client = new OpenIdClient(new OpenIdProvider(Issuer, "cluster"), _clock);

    private string KeySet
    {
        get
        {
            var key = s_key.ExportParameters(includePrivateParameters: false);
            return $$"""{"keys":[{"kty":"RSA","n":"{{Base64UrlEncoder.Encode(key.Modulus)}}","e":"{{Base64UrlEncoder.Encode(key.Exponent)}}"}]}""";
        }
    }

    public void Dispose()
    {
        _client.Dispose();
    }

    [Fact]
    public async Task A_sound_token_counts_until_it_expires()
    {
        var token = Signed(Payload(), s_key);
        Assert.Equal("ann", (string?)(await _client.VerifyAsync(token, KeySet, "n"))["sub"]);
        _clock.Advance(TimeSpan.FromMinutes(8));
        await Assert.ThrowsAsync<ApiException>(() => _client.VerifyAsync(token, KeySet, "n"));
    }

    [Theory]
    [InlineData("iss", "https://other.invalid")]
    [InlineData("aud", "other")]
    [InlineData("azp", "other")]
    [InlineData("nonce", "other")]
    [InlineData("nonce", null)]
    [InlineData("exp", null)]
    [Suite(Suite.Long)]
    public async Task A_token_with_a_wrong_or_missing_claim_is_refused(string claim, string? value)
    {
        var token = Signed(Payload(claim, value), s_key);
        await Assert.ThrowsAsync<ApiException>(() => _client.VerifyAsync(token, KeySet, "n"));
    }

    [Fact]
    public async Task A_token_without_the_providers_signature_is_refused()
    {
        using var other = RSA.Create(2048);
        foreach (var token in new[] { Signed(Payload(), other), new JsonWebTokenHandler().CreateToken(Payload()), "", "a.b.c" })
        {
            await Assert.ThrowsAsync<ApiException>(() => _client.VerifyAsync(token, KeySet, "n"));
        }
    }

    private static string Signed(string payload, RSA key)
    {
        var signing = new SigningCredentials(new RsaSecurityKey(key.ExportParameters(includePrivateParameters: true)), "RS256");
        return new JsonWebTokenHandler { SetDefaultTimesOnTokenCreation = false }.CreateToken(payload, signing);
    }

    private string Payload(string claim = "sub", string? value = "ann")
    {
        var claims = new Dictionary<string, object>
        {
            ["iss"] = Issuer,
            ["aud"] = "cluster",
            ["sub"] = "ann",
            ["nonce"] = "n",
            ["exp"] = _clock.GetUtcNow().AddMinutes(5).ToUnixTimeSeconds(),
        };
        if (value is null) claims.Remove(claim);
        else claims[claim] = value;
        return JsonSerializer.Serialize(claims);
    }
}
