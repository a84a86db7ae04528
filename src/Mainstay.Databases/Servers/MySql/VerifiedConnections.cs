using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Verifies another server as the servers verify each other: by the authorities in a file and by its address.</summary>
internal sealed class VerifiedConnections
{
    private const int PauseSecondsMax = 600;

    private readonly ConcurrentDictionary<string, (int Count, long Time)> _refusals = new(StringComparer.Ordinal);

    /// <summary>
    /// The pause after a refusal grows. A server counts each as a failed login, and MySQL's plug-in connection_control holds such a
    /// connection for a second longer each time, so steady attempts would fill the server.
    /// </summary>
    public MySqlConnection Open(MySqlConnectionStringBuilder settings, string authorities)
    {
        var address = settings.Server;
        var (count, time) = _refusals.GetValueOrDefault(address);
        var isPaused = Stopwatch.GetElapsedTime(time).TotalSeconds < Math.Min(count, PauseSecondsMax);
        if (isPaused) throw OwnCertificate.Refusal(address, authorities);
        var isRefused = false;
        var connection = new MySqlConnection(settings.ConnectionString)
        {
            RemoteCertificateValidationCallback = (_, certificate, chain, _) =>
            {
                isRefused = !IsValid(certificate, chain, authorities, address);
                return !isRefused;
            },
        };
        try
        {
            connection.Open();
            _refusals.TryRemove(address, out _);
            return connection;
        }
        catch (MySqlException) when (isRefused)
        {
            connection.Dispose();
            _refusals[address] = (count + 1, Stopwatch.GetTimestamp());
            throw OwnCertificate.Refusal(address, authorities);
        }
    }

    private static bool IsValid(X509Certificate? certificate, X509Chain? presented, string authorities, string address)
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
