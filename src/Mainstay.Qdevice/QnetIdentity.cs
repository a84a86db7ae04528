using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Hosts;

namespace Mainstay.Qdevice;

/// <summary>One end's certificate, and the authority whose others it trusts (spec/qdevice-wire.md section 4).</summary>
internal sealed class QnetIdentity(X509Certificate2 authority, X509Certificate2? own)
{
    private readonly SslStreamCertificateContext? _own =
        own is null ? null : SslStreamCertificateContext.Create(own, [authority], offline: true);

    /// <summary>Reads a database. A node may lack a certificate of its own, where the arbiter asks for none.</summary>
    public static QnetIdentity Load(NssDatabase database, bool needsOwn)
    {
        try
        {
            // The limits are against strangers' files; NSS writes more rounds than they allow.
            var authority = X509Certificate2.CreateFromPem(database.ReadAuthority());
            return new QnetIdentity(authority, needsOwn || database.HasOwn
                ? X509CertificateLoader.LoadPkcs12(database.Export(), "", loaderLimits: Pkcs12LoaderLimits.DangerousNoLimits)
                : null);
        }
        catch (CryptographicException error)
        {
            throw new HostException($"the certificates in {database.Folder} cannot be used: {error.Message}");
        }
    }

    /// <summary>The arbiter's side of the handshake; the name in the client's certificate, if one is asked for.</summary>
    public async Task<string?> AcceptAsync(SslStream stream, bool needsCertificate)
    {
        string? name = null;
        await stream.AuthenticateAsServerAsync(new SslServerAuthenticationOptions
        {
            ServerCertificateContext = _own,
            ClientCertificateRequired = needsCertificate,
            CertificateChainPolicy = Policy(),
            AllowTlsResume = false,
            RemoteCertificateValidationCallback = (_, certificate, chain, _) =>
                !needsCertificate || (name = Verify(certificate, chain, default)).Length > 0,
        });

        // Thousands of them would stay in memory.
        stream.RemoteCertificate?.Dispose();
        return name;
    }

    /// <summary>A node's side. An expired certificate of the arbiter is told, but costs no cluster its quorum.</summary>
    public Task ConnectAsync(SslStream stream, string expected, TextWriter log) =>
        stream.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = "",
            ClientCertificateContext = _own,
            CertificateChainPolicy = Policy(),
            AllowTlsResume = false,
            RemoteCertificateValidationCallback = (_, certificate, chain, _) =>
            {
                var name = Verify(certificate, chain, X509ChainStatusFlags.NotTimeValid);
                if (chain!.ChainStatus.Length > 0) log.WriteLine("the arbiter's certificate has expired, or a clock is wrong: renew it");
                return name.Equals(expected, StringComparison.OrdinalIgnoreCase)
                    ? true
                    : throw new AuthenticationException($"its certificate is for '{name}', not '{expected}'");
            },
        });

    // The reference's certificates have no extensions, so the common name is all there is.
    private static string Verify(X509Certificate? certificate, X509Chain? chain, X509ChainStatusFlags tolerated)
    {
        if (certificate is not X509Certificate2 shown || chain is null) throw new AuthenticationException("it presented no certificate");
        return (chain.ChainStatus.Aggregate(X509ChainStatusFlags.NoError, (all, one) => all | one.Status) & ~tolerated) switch
        {
            X509ChainStatusFlags.NoError => shown.GetNameInfo(X509NameType.SimpleName, forIssuer: false),
            X509ChainStatusFlags.NotTimeValid =>
                throw new AuthenticationException(
                    $"its certificate has expired or is not yet valid ({shown.NotBefore:s} to {shown.NotAfter:s})"),
            var flags => throw new AuthenticationException(
                $"its certificate is not signed by the trusted authority ({flags}): remove and add the quorum device"),
        };
    }

    private X509ChainPolicy Policy() => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        CustomTrustStore = { authority },
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };
}
