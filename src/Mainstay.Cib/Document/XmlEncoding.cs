using System.Text;
using System.Text.Unicode;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>
/// The characters of an XML file as editors save it. A byte-order mark, or the zero bytes of UTF-16, count before the declaration: editors
/// change the encoding and leave the first line as it was.
/// </summary>
internal static class XmlEncoding
{
    private const int DeclarationSizeMax = 256;

    /// <summary>Whether the bytes are UTF-8 and declare nothing else: an XML reader takes them as they are.</summary>
    public static bool IsPlain(ReadOnlySpan<byte> bytes) =>
        Recognise(bytes) is null && Declared(bytes)?.ToUpperInvariant() is null or "UTF-8" && Utf8.IsValid(bytes);

    /// <summary>The text, or <see langword="null"/> with the problem.</summary>
    public static string? Decode(ReadOnlySpan<byte> bytes, out CibProblem? problem)
    {
        problem = null;
        var name = Recognise(bytes) ?? Declared(bytes) switch
        {
            // A declaration that could be read byte by byte is not in UTF-16, whatever it says.
            { } declared when !declared.StartsWith("utf", StringComparison.OrdinalIgnoreCase) => declared,
            _ => "UTF-8",
        };
        try
        {
            var (writing, reading) = (EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
            var encoding = CodePagesEncodingProvider.Instance.GetEncoding(name, writing, reading)
                ?? Encoding.GetEncoding(name, writing, reading);
            return encoding.GetString(bytes).TrimStart('\uFEFF');
        }
        catch (DecoderFallbackException error)
        {
            var unknown = Convert.ToHexString(error.BytesUnknown ?? []);
            var line = 1 + bytes[..Math.Clamp(error.Index, 0, bytes.Length)].Count((byte)'\n');
            problem = CibProblem.Error(
                Message.Of("xml-bytes-invalid", $"0x{unknown:bytes} is no character in the encoding {name:encoding}"),
                Message.Of(
                    "advice-declare-encoding",
                    "save the file as UTF-8, or name its encoding in the first line: <?xml version=\"1.0\" "
                    + "encoding=\"NAME\"?>")) with
            {
                Line = line,
            };
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            problem = CibProblem.Error(
                Message.Of("xml-encoding-unknown", $"the encoding '{name:encoding}' is not known"),
                Message.Of("advice-save-as-utf8", "save the file as UTF-8")) with
            {
                Line = 1,
            };
        }

        return null;
    }

    private static string? Recognise(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [0xef, 0xbb, 0xbf, ..] => "UTF-8",
        [0xff, 0xfe, 0, 0, ..] or [> 0, 0, 0, 0, ..] => "UTF-32",
        [0, 0, 0xfe, 0xff, ..] or [0, 0, 0, > 0, ..] => "UTF-32BE",
        [0xff, 0xfe, ..] or [> 0, 0, ..] => "UTF-16",
        [0xfe, 0xff, ..] or [0, > 0, ..] => "UTF-16BE",
        _ => null,
    };

    private static string? Declared(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.StartsWith("<?xml"u8) ? bytes[..Math.Min(bytes.Length, DeclarationSizeMax)].IndexOf("?>"u8) : -1;
        var start = end < 0 ? -1 : bytes[..end].IndexOf("encoding"u8);
        return start >= 0 && Encoding.ASCII.GetString(bytes[start..end]).Split('"', '\'') is [_, var name, _, ..] ? name : null;
    }
}
