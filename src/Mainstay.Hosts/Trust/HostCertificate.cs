using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts.Trust;

/// <summary>The certificate of this host's agent.</summary>
public sealed class HostCertificate(HostPaths paths)
{
    /// <summary>A name in every certificate that an agent makes, for clients that trust a list of them and insist on a name.</summary>
    public const string SharedName = "mainstay-node";

    private const int LifetimeYears = 10;
    private static readonly TimeSpan s_renewalLead = TimeSpan.FromDays(30);
    private static readonly TimeSpan s_warningLead = TimeSpan.FromDays(14);
    private readonly CertificateHistory _history = new(paths);

    /// <summary>The certificate's file.</summary>
    public string CertificateFile => paths.OfAgent("pcsd.crt");

    /// <summary>The key's file.</summary>
    public string KeyFile => paths.OfAgent("pcsd.key");

    /// <summary>What people compare and hosts pin.</summary>
    public static string FingerprintOf(X509Certificate certificate) => CertificateSuccession.FingerprintOf(certificate);

    /// <summary>The certificate with its key; a self-signed one is made where there is none.</summary>
    public X509Certificate2 Load()
    {
        using var held = HostFile.Lock(CertificateFile);
        if (!File.Exists(CertificateFile)) Create();
        var certificate = HostFile.ReadText(CertificateFile) ?? "";
        var key = HostFile.ReadText(KeyFile) ?? "";
        var pair = Pair(certificate, key, $"{CertificateFile} and {KeyFile}");
        try
        {
            _history.Note(certificate, key, FingerprintOf(pair));
        }
        catch (HostException)
        {
            // A full disk must not keep the agent from serving. Each later call tries again.
        }

        return pair;
    }

    /// <summary>The fingerprint of <see cref="Load"/>.</summary>
    public string Fingerprint()
    {
        using var certificate = Load();
        return FingerprintOf(certificate);
    }

    /// <summary>Checks and stores another pair, in PEM.</summary>
    /// <exception cref="HostException">They are no pair, or the certificate has expired.</exception>
    public void Replace(string certificate, string key, DateTimeOffset now)
    {
        using var pair = Pair(certificate, key, "The certificate and the key");
        if (EndOf(pair) <= now)
        {
            throw new HostException(Message.Of(
                "host-certificate-expired",
                $"The certificate expired on {EndOf(pair).ToString("yyyy-MM-dd"):date} and is not installed: "
                + $"renew it first"));
        }

        using var held = HostFile.Lock(CertificateFile);
        HostFile.Write(KeyFile, key);
        HostFile.Write(CertificateFile, certificate);
    }

    /// <summary>The links by which a client follows this host from an earlier certificate to the present one.</summary>
    public JsonNode Succession()
    {
        Load().Dispose();
        return _history.Links();
    }

    /// <summary>
    /// Renews a certificate that an agent has made, shortly before its end or if it is not valid yet.
    /// Any other is the site's to renew.
    /// </summary>
    /// <returns>Whether it was renewed.</returns>
    public bool RenewIfDue(DateTimeOffset now)
    {
        using var present = Load();
        using var key = present.GetECDsaPrivateKey();
        var isOwn = present.Issuer == present.Subject
            && present.MatchesHostname(SharedName, allowWildcards: false, allowCommonName: false);
        var begin = new DateTimeOffset(present.NotBefore).ToUniversalTime();
        var end = EndOf(present);
        var isDue = now < begin || end - now <= s_renewalLead;
        if (!isOwn || key is null || !isDue) return false;

        // The clock may be wrong in either direction, so the new period includes the old one.
        if (now < begin) begin = now.AddDays(-1);
        if (end < now.AddYears(LifetimeYears)) end = now.AddYears(LifetimeYears);

        // The key stays. So only one file changes, and a power cut cannot leave two that are no pair.
        var request = new CertificateRequest(present.SubjectName, key, HashAlgorithmName.SHA256);
        foreach (var extension in present.Extensions) request.CertificateExtensions.Add(extension);
        using var held = HostFile.Lock(CertificateFile);
        HostFile.Write(CertificateFile, SelfSigned(request, begin, end));
        return true;
    }

    /// <summary>
    /// What is wrong with the certificate, and what to do; null where nothing is, or where there is none yet.
    /// </summary>
    public Message? Problem(DateTimeOffset now)
    {
        if (!File.Exists(CertificateFile)) return null;
        try
        {
            using var present = Load();
            return ProblemOfPeriod(new DateTimeOffset(present.NotBefore).ToUniversalTime(), EndOf(present), now);
        }
        catch (HostException error)
        {
            return error.Detail;
        }
    }

    private Message? ProblemOfPeriod(DateTimeOffset begin, DateTimeOffset end, DateTimeOffset now)
    {
        var remedy = Message.Of(
            "certificate-remedy", "renew it, or install another with 'mainstay pcsd certkey CERTIFICATE KEY --force'");
        var lastDay = end.ToString("yyyy-MM-dd");
        if (now >= end)
        {
            return Message.Of(
                "own-certificate-expired", $"{CertificateFile:file} expired on {lastDay:date}: {remedy:remedy}");
        }

        if (now < begin)
        {
            return Message.Of(
                "own-certificate-not-yet-valid",
                $"{CertificateFile:file} is not valid before {begin.ToString("u"):date}: check the host's clock");
        }

        // Short-lived certificates are renewed when a third of their time is left.
        var isNear = end - now < s_warningLead && end - now < (end - begin) / 4;
        if (!isNear) return null;
        return Message.Of(
            "own-certificate-expires", $"{CertificateFile:file} expires on {lastDay:date}: {remedy:remedy}");
    }

    private static DateTimeOffset EndOf(X509Certificate2 certificate) =>
        new DateTimeOffset(certificate.NotAfter).ToUniversalTime();

    private static string SelfSigned(CertificateRequest request, DateTimeOffset begin, DateTimeOffset end)
    {
        using var certificate = request.CreateSelfSigned(begin, end);
        return certificate.ExportCertificatePem() + "\n";
    }

    private static X509Certificate2 Pair(string certificate, string key, string what)
    {
        try
        {
            return X509Certificate2.CreateFromPem(certificate, key);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            throw new HostException(Message.Of(
                "host-certificate-malformed", $"{what:_} are not a matching pair in PEM format: {error.Message:reason}"));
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
        HostFile.Write(KeyFile, key.ExportPkcs8PrivateKeyPem() + "\n");
        var now = DateTimeOffset.UtcNow;
        HostFile.Write(CertificateFile, SelfSigned(request, now.AddDays(-1), now.AddYears(LifetimeYears)));
    }
}
