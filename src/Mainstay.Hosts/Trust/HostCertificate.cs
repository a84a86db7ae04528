using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Mainstay.Hosts.Trust;

/// <summary>The certificate of this host's agent.</summary>
public sealed class HostCertificate(HostPaths paths)
{
    /// <summary>A name in every certificate that an agent makes, for clients that trust a list of them and insist on a name.</summary>
    public const string SharedName = "mainstay-node";

    /// <summary>The certificate's file.</summary>
    public string CertificateFile => paths.OfAgent("pcsd.crt");

    /// <summary>The key's file.</summary>
    public string KeyFile => paths.OfAgent("pcsd.key");

    /// <summary>What people compare and hosts pin.</summary>
    public static string FingerprintOf(X509Certificate certificate) =>
        "sha256:" + Convert.ToHexStringLower(certificate.GetCertHash(HashAlgorithmName.SHA256));

    /// <summary>The certificate with its key; a self-signed one is made where there is none.</summary>
    public X509Certificate2 Load()
    {
        using var held = HostFile.Lock(CertificateFile);
        if (!File.Exists(CertificateFile)) Create();
        return Pair(HostFile.ReadText(CertificateFile)!, HostFile.ReadText(KeyFile) ?? "", $"{CertificateFile} and {KeyFile}");
    }

    /// <summary>The fingerprint of <see cref="Load"/>.</summary>
    public string Fingerprint()
    {
        using var certificate = Load();
        return FingerprintOf(certificate);
    }

    /// <summary>Checks and stores another pair, in PEM.</summary>
    public void Replace(string certificate, string key)
    {
        Pair(certificate, key, "The certificate and the key").Dispose();
        using var held = HostFile.Lock(CertificateFile);
        HostFile.Write(KeyFile, key);
        HostFile.Write(CertificateFile, certificate);
    }

    private static X509Certificate2 Pair(string certificate, string key, string what)
    {
        try
        {
            return X509Certificate2.CreateFromPem(certificate, key);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            throw new HostException($"{what} are no pair in PEM: {error.Message}");
        }
    }

    private void Create()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(paths.Name);
        var request = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(SharedName);
        if (Uri.CheckHostName(paths.Name) == UriHostNameType.Dns) names.AddDnsName(paths.Name);
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(10));
        HostFile.Write(KeyFile, key.ExportPkcs8PrivateKeyPem() + "\n");
        HostFile.Write(CertificateFile, certificate.ExportCertificatePem() + "\n");
    }
}
