using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Mainstay.Platform;

/// <summary>
/// A stored revision: one line <c>mainstay-cib 1 term=T promised=P version=A.E.N length=BYTES sha256=HEX</c>, then the document. Reading
/// treats the disk as hostile input. Further fields may follow in that line, and a release that does not know them ignores them.
/// </summary>
public sealed record RevisionFile(long Term, long Promised, string Version, string Xml)
{
    private const string Magic = "mainstay-cib";
    private const int HeaderSizeMax = 1024;

    /// <summary>The changes that have led to the revision, as one word; empty if they are not known.</summary>
    public string Ancestry { get; init; } = "";

    /// <summary>Whether this revision stands in for a later one that was damaged.</summary>
    public bool HasLostRevisions { get; init; }

    /// <summary>Whether a later release has written these bytes, so that they are not to be taken for damaged.</summary>
    public static bool IsOfLaterFormat(ReadOnlySpan<byte> bytes)
    {
        var words = Encoding.ASCII.GetString(bytes[..Math.Min(bytes.Length, HeaderSizeMax)]).Split(' ', '\n');
        return words is [Magic, var format, ..] && int.TryParse(format, CultureInfo.InvariantCulture, out var number) && number > 1;
    }

    /// <summary>The content of the file.</summary>
    public byte[] ToBytes()
    {
        var body = Encoding.UTF8.GetBytes(Xml);
        var digest = Convert.ToHexStringLower(SHA256.HashData(body));
        var header = string.Create(
            CultureInfo.InvariantCulture,
            $"{Magic} 1 term={Term} promised={Promised} version={Version} length={body.Length} sha256={digest}");
        if (Ancestry.Length > 0) header += $" ancestry={Ancestry}";
        if (HasLostRevisions) header += " lost=1";
        return [.. Encoding.ASCII.GetBytes(header + "\n"), .. body];
    }

    /// <summary>Reads a revision. Returns null and the reason if it is damaged or has a later format.</summary>
    public static RevisionFile? TryRead(ReadOnlySpan<byte> bytes, out string reason)
    {
        var end = bytes[..Math.Min(bytes.Length, HeaderSizeMax)].IndexOf((byte)'\n');
        if (end < 0)
        {
            reason = "it has no header";
            return null;
        }

        var words = Encoding.ASCII.GetString(bytes[..end]).Split(' ');
        if (words.Length < 7 || words[0] != Magic)
        {
            reason = "its header is not that of a stored configuration";
            return null;
        }

        if (words[1] != "1")
        {
            reason = $"its format {words[1]} is not known";
            return null;
        }

        var body = bytes[(end + 1)..];
        if (!long.TryParse(Field(words, "term"), NumberStyles.None, CultureInfo.InvariantCulture, out var term)
            || !long.TryParse(Field(words, "promised"), NumberStyles.None, CultureInfo.InvariantCulture, out var promised)
            || !int.TryParse(Field(words, "length"), NumberStyles.None, CultureInfo.InvariantCulture, out var length))
        {
            reason = "its header has no term, promise or length";
            return null;
        }

        if (length != body.Length)
        {
            reason = $"it has {body.Length} bytes instead of {length}";
            return null;
        }

        if (!string.Equals(Field(words, "sha256"), Convert.ToHexStringLower(SHA256.HashData(body)), StringComparison.Ordinal))
        {
            reason = "its digest does not match";
            return null;
        }

        reason = "";
        return new RevisionFile(term, promised, Field(words, "version"), Encoding.UTF8.GetString(body))
        {
            Ancestry = Field(words, "ancestry"),
            HasLostRevisions = Field(words, "lost") == "1",
        };
    }

    private static string Field(string[] words, string name)
    {
        foreach (var word in words)
        {
            if (word.StartsWith(name + "=", StringComparison.Ordinal)) return word[(name.Length + 1)..];
        }

        return "";
    }
}
