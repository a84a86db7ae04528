using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Mainstay.Node;

/// <summary>
/// The random values of one sign-in at the provider. The browser keeps them in a cookie, so the provider may send it
/// back to another node behind the same address.
/// </summary>
/// <param name="State">Ties the provider's answer to this browser.</param>
/// <param name="Nonce">Ties the ID token to this attempt.</param>
/// <param name="Verifier">Makes a stolen code useless (PKCE, RFC 7636).</param>
internal sealed record OpenIdAttempt(string State, string Nonce, string Verifier)
{
    private const int Digits = 64;

    /// <summary>The PKCE challenge, a hash of the verifier that is sent to the provider first.</summary>
    public string Challenge => Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(Verifier)));

    /// <summary>The value of the cookie.</summary>
    public string Cookie => $"{State}.{Nonce}.{Verifier}";

    /// <summary>A new attempt.</summary>
    public static OpenIdAttempt Create() => new(RandomText(), RandomText(), RandomText());

    /// <summary>The attempt in a cookie; null if it has none.</summary>
    public static OpenIdAttempt? Parse(string? cookie) =>
        cookie?.Split('.') is [{ Length: Digits } state, { Length: Digits } nonce, { Length: Digits } verifier]
            ? new OpenIdAttempt(state, nonce, verifier)
            : null;

    private static string RandomText() => RandomNumberGenerator.GetHexString(Digits, lowercase: true);
}
