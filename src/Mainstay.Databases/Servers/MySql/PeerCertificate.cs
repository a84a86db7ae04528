using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Verifies another server as the servers verify each other: by the authorities in a file and by its address.</summary>
internal static class PeerCertificate
{
    public static bool IsValid(X509Certificate? certificate, X509Chain? presented, string authorities, string address)
    {
        if (certificate is not X509Certificate2 leaf) return false;
        using var chain = new X509Chain();
        var policy = chain.ChainPolicy;
        policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        policy.RevocationMode = X509RevocationMode.NoCheck;
        policy.DisableCertificateDownloads = true;
        if (presented is not null) policy.ExtraStore.AddRange(presented.ChainPolicy.ExtraStore);
        try
        {
            policy.CustomTrustStore.ImportFromPemFile(authorities);
            return chain.Build(leaf) && leaf.MatchesHostname(address);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}
