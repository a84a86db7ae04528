using System.Security.Cryptography;
using Mainstay.Knet;
using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>
/// Creates the node's options from a configuration. Values that the protocol refuses are reported like other
/// configuration problems, with file and line.
/// </summary>
internal static class OptionProblems
{
    /// <summary>The options, or <see langword="null"/> with problems.</summary>
    /// <param name="configuration">The configuration, which has passed the parser's checks.</param>
    /// <param name="storedSequence">From the ring id file.</param>
    /// <param name="storedVotes">From the file of tracked votes.</param>
    /// <param name="problems">The refused settings.</param>
    public static RingNodeOptions? TryCreate(
        RingConfiguration configuration, ulong storedSequence, uint storedVotes, out IReadOnlyList<ConfigurationProblem> problems)
    {
        if (configuration.Knet?.Settings.Crypto.Hash == CryptoHash.Md5 && !HasMd5())
        {
            const string Lack =
                "is md5, which this host's OpenSSL does not offer (FIPS mode?): use sha256 on all nodes";
            problems = [Locate(configuration, "totem.crypto_hash", Lack)];
            return null;
        }

        var options = RingNodeOptions.FromConfiguration(configuration, storedSequence, storedVotes, out var refused);
        problems = [.. refused.Select(problem => Locate(configuration, problem.Option, problem.Message))];
        return options;
    }

    // Here the hash protects the ring, so an implementation of our own would go round the host's policy.
    private static bool HasMd5()
    {
        try
        {
            using var probe = IncrementalHash.CreateHMAC(HashAlgorithmName.MD5, new byte[32]);
            return probe.GetHashAndReset().Length > 0;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private static ConfigurationProblem Locate(RingConfiguration configuration, string option, string message) => new(
        ProblemSeverity.Error,
        configuration.File,
        configuration.Keys.TryGetValue(option, out var given) ? given.Line : 0,
        $"{option} {message}",
        ConfigurationProblem.FileExitStatus);
}
