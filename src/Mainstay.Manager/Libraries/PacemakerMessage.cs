using System.Runtime.InteropServices;
using System.Text;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Libraries;

/// <summary>A message of Pacemaker's libraries: a header and XML (spec/client-libraries.md section 8.3).</summary>
/// <param name="Number">A response repeats the number of its request.</param>
/// <param name="HasNewLayout">Whether the header is that of Pacemaker 3.0.1 and later.</param>
/// <param name="AwaitsResponse">Whether the client blocks until it has a response.</param>
/// <param name="Xml">The content.</param>
internal sealed record PacemakerMessage(int Number, bool HasNewLayout, bool AwaitsResponse, XElement Xml)
{
    private const int HeaderSize = 40;
    private const int SizeOffset = 8;
    private const int TextLengthOffset = 24;
    private const int OldFlagsOffset = 32;
    private const int OldVersionOffset = 36;
    private const int NewFlagsOffset = 28;
    private const int NewVersionOffset = 32;
    private const byte Version = 1;
    private const uint AwaitsResponseFlag = 0x200;

    /// <summary>Reads a message. Returns null for anything else, which includes a compressed or split message.</summary>
    public static PacemakerMessage? TryRead(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length <= HeaderSize) return null;
        var hasNewLayout = bytes[OldVersionOffset] != Version;
        if (hasNewLayout && bytes[NewVersionOffset] != Version) return null;

        var text = Encoding.UTF8.GetString(bytes[HeaderSize..].TrimEnd((byte)0));
        if (CibReader.Read(text).Document?.Root is not { } xml) return null;

        var flags = MemoryMarshal.Read<uint>(bytes[(hasNewLayout ? NewFlagsOffset : OldFlagsOffset)..]);
        return new PacemakerMessage(MemoryMarshal.Read<int>(bytes), hasNewLayout, (flags & AwaitsResponseFlag) != 0, xml);
    }

    public byte[] ToBytes()
    {
        var text = Encoding.UTF8.GetBytes(Xml.ToString(SaveOptions.DisableFormatting) + '\0');
        var bytes = new byte[HeaderSize + text.Length];
        MemoryMarshal.Write(bytes, Number);
        MemoryMarshal.Write(bytes.AsSpan(SizeOffset), bytes.Length);
        MemoryMarshal.Write(bytes.AsSpan(TextLengthOffset), text.Length);
        MemoryMarshal.Write(bytes.AsSpan(HasNewLayout ? NewFlagsOffset : OldFlagsOffset), AwaitsResponse ? AwaitsResponseFlag : 0);
        bytes[HasNewLayout ? NewVersionOffset : OldVersionOffset] = Version;
        text.CopyTo(bytes, HeaderSize);
        return bytes;
    }
}
