using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>A password as a server stores it. In this form it reaches no log, and no rule for people's passwords applies.</summary>
internal sealed record PasswordHash(string Plugin, string Hex)
{
    private const string Alphabet = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    [SuppressMessage("Security", "CA5350", Justification = "MariaDB's usual login prescribes this digest, and the password is random.")]
    public static PasswordHash ForMariaDb(string password) =>
        Of("mysql_native_password", $"*{Convert.ToHexString(SHA1.HashData(SHA1.HashData(Encoding.UTF8.GetBytes(password))))}");

    public static PasswordHash ForMySql(string password)
    {
        const int SaltLength = 20;
        var salt = RandomNumberGenerator.GetString(Alphabet, SaltLength);
        return Of("caching_sha2_password", $"$A$005${salt}{ShaCrypt(password, salt)}");
    }

    /// <summary>The SHA-256 scheme of crypt(3) with 5000 rounds. MySQL uses it with a longer salt than the C library allows.</summary>
    public static string ShaCrypt(string password, string saltText)
    {
        const int Rounds = 5000;
        var key = Encoding.UTF8.GetBytes(password);
        var salt = Encoding.UTF8.GetBytes(saltText);
        var alternate = SHA256.HashData([.. key, .. salt, .. key]);
        List<byte> first = [.. key, .. salt, .. Repeat(alternate, key.Length)];
        for (var bits = key.Length; bits > 0; bits >>= 1) first.AddRange((bits & 1) == 1 ? alternate : key);
        var digest = SHA256.HashData([.. first]);
        var keyBytes = Repeat(SHA256.HashData(Repeat(key, key.Length * key.Length)), key.Length);
        var saltBytes = Repeat(SHA256.HashData(Repeat(salt, salt.Length * (16 + digest[0]))), salt.Length);
        for (var round = 0; round < Rounds; round++)
        {
            var (head, tail) = round % 2 == 1 ? (keyBytes, digest) : (digest, keyBytes);
            digest = SHA256.HashData([.. head, .. round % 3 == 0 ? [] : saltBytes, .. round % 7 == 0 ? [] : keyBytes, .. tail]);
        }

        var groups = Enumerable.Range(0, 10).Select(group => group * 21)
            .Select(start => Letters((digest[start % 30] << 16) | (digest[(start + 10) % 30] << 8) | digest[(start + 20) % 30], 4));
        return string.Concat(groups) + Letters((digest[31] << 8) | digest[30], 3);
    }

    /// <summary>The clause that gives an account this password.</summary>
    public string Clause(MySqlDialect dialect) => dialect.IsMariaDb
        ? $"IDENTIFIED BY PASSWORD {MySqlDialect.Quote(Encoding.UTF8.GetString(Convert.FromHexString(Hex)))}"
        : $"IDENTIFIED WITH {MySqlDialect.Quote(Plugin)} AS 0x{Hex}";

    /// <summary>That clause, and those that exempt the account from the server's rules for the life of a password.</summary>
    public string Definition(MySqlDialect dialect) =>
        $"{Clause(dialect)} PASSWORD EXPIRE NEVER{(dialect.IsMariaDb ? "" : " PASSWORD HISTORY 0 PASSWORD REUSE INTERVAL 0 DAY")}";

    private static PasswordHash Of(string plugin, string text) => new(plugin, Convert.ToHexString(Encoding.UTF8.GetBytes(text)));

    private static byte[] Repeat(byte[] bytes, int length) => [.. Enumerable.Range(0, length).Select(index => bytes[index % bytes.Length])];

    private static string Letters(int bits, int count) =>
        string.Concat(Enumerable.Range(0, count).Select(index => Alphabet[(bits >> (6 * index)) & 63]));
}
