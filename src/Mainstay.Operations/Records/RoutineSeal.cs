using System.Security.Cryptography;
using System.Text;

namespace Mainstay.Operations.Records;

/// <summary>
/// Authenticates the stored record. Root follows that record, but whoever may set cluster properties can write it.
/// The seal is the last member of the JSON object. It covers the stored text and not the parsed values, because the
/// two releases of an upgrade may know different members.
/// </summary>
internal static class RoutineSeal
{
    /// <summary>The length of a key in bytes.</summary>
    public const int KeyLength = 32;

    private const string Member = ",\"seal\":";

    /// <summary>A key for one routine.</summary>
    public static byte[] NewKey() => RandomNumberGenerator.GetBytes(KeyLength);

    /// <summary>Adds the seal to a JSON object.</summary>
    public static string Add(string json, byte[] key)
    {
        var seal = Convert.ToHexStringLower(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(json)));
        return $"{json[..^1]}{Member}\"{seal}\"}}";
    }

    /// <summary>Whether a text is exactly what <see cref="Add"/> has made with this key.</summary>
    public static bool IsIntact(string text, byte[] key)
    {
        var position = text.LastIndexOf(Member, StringComparison.Ordinal);
        if (position < 0 || key.Length != KeyLength) return false;
        var expected = Add(text[..position] + "}", key);
        return CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(text));
    }
}
