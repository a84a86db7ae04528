using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Hosts;

namespace Mainstay.Qdevice;

/// <summary>
/// The local certificate, and the authority that must have signed the peer's certificate (spec/qdevice-wire.md section
/// 4).
/// </summary>
internal sealed class QnetIdentity(X509Certificate2 authority, X509Certificate2? own)
{
    private readonly SslStreamCertificateContext? _own =
        own is null ? null : SslStreamCertificateContext.Create(own, [authority], offline: true);

    /// <summary>
    /// Loads the certificates from an NSS database. A node needs no certificate of its own if the arbiter does not ask
    /// for one.
    /// </summary>
    public static QnetIdentity Load(NssDatabase database, bool needsOwn)
    {
        try
        {
            var authority = X509Certificate2.CreateFromPem(database.ReadAuthority());
            return new QnetIdentity(authority, needsOwn || database.HasOwn ? LoadOwn(database) : null);
        }
        catch (CryptographicException error)
        {
            throw new HostException($"the certificates in {database.Folder} cannot be used: {error.Message}");
        }
    }

    /// <summary>
    /// Performs the arbiter's side of the handshake. Returns the name in the client's certificate, if a certificate is
    /// required.
    /// </summary>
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

        // Otherwise thousands of client certificates would stay in memory.
        stream.RemoteCertificate?.Dispose();
        return name;
    }

    /// <summary>
    /// Performs a node's side of the handshake. An expired arbiter certificate is logged but accepted, so that it
    /// cannot cost a cluster its quorum.
    /// </summary>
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

    // The loader's limits guard against untrusted files. pk12util uses more iterations than they allow.
    private static X509Certificate2 LoadOwn(NssDatabase database) => NssLibrary.TryReadOwn(database)
        ?? X509CertificateLoader.LoadPkcs12(database.Export(), "", loaderLimits: Pkcs12LoaderLimits.DangerousNoLimits);

    // Corosync's certificates have no extensions, so only the common name identifies the peer.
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
