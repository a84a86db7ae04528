using System.Buffers.Binary;

namespace Mainstay.Volumes.Local;

/// <summary>Reads the UUID of a file system itself, because <c>blkid</c> reports only DRBD's signature if there is one.</summary>
internal static class FileSystemHeader
{
    private const int Length = 2048;
    private const int UuidLength = 16;
    private const int XfsUuid = 32;
    private const int ExtMagic = 1024 + 56;
    private const int ExtUuid = 1024 + 104;

    /// <summary>The UUID of the ext4 or XFS file system at the start of a device or file, or null.</summary>
    public static string? IdOf(string path)
    {
        var header = new byte[Length];
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        RandomAccess.Read(file, header, fileOffset: 0);
        if (header.AsSpan().StartsWith("XFSB"u8)) return UuidAt(XfsUuid);
        return BinaryPrimitives.ReadUInt16LittleEndian(header.AsSpan(ExtMagic)) == 0xef53 ? UuidAt(ExtUuid) : null;

        string UuidAt(int offset) => new Guid(header.AsSpan(offset, UuidLength), bigEndian: true).ToString();
    }
}
