using System.Net.Security;
using System.Security.Authentication;
using Mainstay.Hosts;

namespace Mainstay.Node;

/// <summary>
/// The TLS settings from <c>PCSD_SSL_CIPHERS</c> and <c>PCSD_SSL_OPTIONS</c>. Without them, the host's OpenSSL defaults
/// apply.
/// </summary>
internal sealed class TlsPolicy
{
    // These options are always in effect.
    private static readonly string[] s_alwaysMet =
    [
        "OP_NO_COMPRESSION", "OP_CIPHER_SERVER_PREFERENCE", "OP_SINGLE_DH_USE", "OP_SINGLE_ECDH_USE", "OP_NO_SSLv2",
        "OP_NO_SSLv3", "OP_NO_RENEGOTIATION",
    ];

    private static readonly string[] s_versions = ["OP_NO_TLSv1", "OP_NO_TLSv1_1", "OP_NO_TLSv1_2", "OP_NO_TLSv1_3"];
    private readonly SslProtocols _protocols;
    private readonly CipherSuitesPolicy? _ciphers;
    private readonly bool _allowsTickets;

    /// <summary>Reads the settings, and writes a line for each part that has no effect.</summary>
    /// <exception cref="HostException">The settings allow no protocol version or no cipher.</exception>
    public TlsPolicy(AgentSettings settings, TextWriter log)
    {
        const string NoTickets = "OP_NO_TICKET";
        var options = (settings["PCSD_SSL_OPTIONS"] ?? "")
            .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        foreach (var option in options.Except([.. s_alwaysMet, .. s_versions, NoTickets], StringComparer.Ordinal))
        {
            log.WriteLine($"PCSD_SSL_OPTIONS: '{option}' is not supported and has no effect");
        }

        _allowsTickets = !options.Contains(NoTickets);
        _protocols = ProtocolsOf(options);
        if (settings["PCSD_SSL_CIPHERS"] is not { Length: > 0 } list) return;
        _ciphers = new CipherSuitesPolicy(OpenSslCiphers.Of(list));
        if (list.Contains("@SECLEVEL", StringComparison.Ordinal))
        {
            log.WriteLine("PCSD_SSL_CIPHERS: @SECLEVEL has no effect here; set it in the host's openssl.cnf");
        }
    }

    /// <summary>The options of one connection.</summary>
    public SslServerAuthenticationOptions For(SslStreamCertificateContext certificate) => new()
    {
        ServerCertificateContext = certificate,
        EnabledSslProtocols = _protocols,
        CipherSuitesPolicy = _ciphers,
        AllowTlsResume = _allowsTickets,
        AllowRenegotiation = false,
    };

#pragma warning disable CA5398 // The administrator has chosen the versions.
    private static SslProtocols ProtocolsOf(string[] options)
    {
        if (!options.Intersect(s_versions, StringComparer.Ordinal).Any()) return SslProtocols.None;
        var protocols = SslProtocols.None;
        if (!options.Contains("OP_NO_TLSv1_2")) protocols |= SslProtocols.Tls12;
        if (!options.Contains("OP_NO_TLSv1_3")) protocols |= SslProtocols.Tls13;
        return protocols != SslProtocols.None
            ? protocols
            : throw new HostException("PCSD_SSL_OPTIONS forbids both TLS 1.2 and TLS 1.3: allow one of them");
    }
#pragma warning restore CA5398
}
