using System.Buffers;
using System.Text;
using System.Text.Unicode;

namespace Mainstay.Agents.Processes;

/// <summary>
/// Keeps bytes that are not UTF-8 in a string, so that a child process gets them unchanged. Each such byte becomes a
/// lone surrogate from U+DC80 to U+DCFF, which no valid text contains.
/// </summary>
internal static class RawText
{
    private const int EscapeBase = 0xDC00;

    /// <summary>Decodes UTF-8, and escapes each byte that is not part of a character.</summary>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            var isCharacter = Rune.DecodeFromUtf8(bytes, out var character, out var length) == OperationStatus.Done;
            if (isCharacter) text.Append(character);
            else text.Append((char)(EscapeBase + bytes[0]));
            bytes = bytes[(isCharacter ? length : 1)..];
        }

        return text.ToString();
    }

    /// <summary>Encodes a text as UTF-8 with the escaped bytes restored, and returns the number of bytes.</summary>
    public static int Encode(ReadOnlySpan<char> text, Span<byte> target)
    {
        var length = 0;
        while (true)
        {
            var status = Utf8.FromUtf16(
                text, target[length..], out var read, out var written, replaceInvalidSequences: false);
            length += written;
            if (status != OperationStatus.InvalidData) return length;

            if (text[read] is >= '\uDC80' and <= '\uDCFF') target[length++] = (byte)(text[read] - EscapeBase);
            else length += Rune.ReplacementChar.EncodeToUtf8(target[length..]);
            text = text[(read + 1)..];
        }
    }
}
