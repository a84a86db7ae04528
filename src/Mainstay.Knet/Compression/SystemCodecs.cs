using System.Runtime.InteropServices;

namespace Mainstay.Knet.Compression;

/// <summary>
/// Bindings for the buffer-to-buffer functions of the host's compression libraries. Each library is loaded on first
/// use, so only the configured library must be installed. Security updates come from the host's packages.
/// </summary>
internal static partial class SystemCodecs
{
    public const string Lz4 = "liblz4.so.1";
    public const string Lzo = "liblzo2.so.2";
    public const string Lzma = "liblzma.so.5";
    public const string Bzip2 = "libbz2.so.1";
    public const string Zstd = "libzstd.so.1";

    [LibraryImport(Lz4, EntryPoint = "LZ4_compress_fast")]
    public static partial int Lz4Compress(ReadOnlySpan<byte> source, Span<byte> target, int size, int room, int acceleration);

    [LibraryImport(Lz4, EntryPoint = "LZ4_compress_HC")]
    public static partial int Lz4CompressHard(ReadOnlySpan<byte> source, Span<byte> target, int size, int room, int level);

    [LibraryImport(Lz4, EntryPoint = "LZ4_decompress_safe")]
    public static partial int Lz4Decompress(ReadOnlySpan<byte> source, Span<byte> target, int size, int room);

    [LibraryImport(Lzo, EntryPoint = "lzo1x_1_compress")]
    public static partial int LzoCompress(ReadOnlySpan<byte> source, nuint size, Span<byte> target, out nuint written, Span<byte> work);

    [LibraryImport(Lzo, EntryPoint = "lzo1x_decompress_safe")]
    public static partial int LzoDecompress(ReadOnlySpan<byte> source, nuint size, Span<byte> target, ref nuint room, nint work);

    [LibraryImport(Lzma, EntryPoint = "lzma_easy_buffer_encode")]
    public static partial int LzmaCompress(
        int preset, int check, nint allocator, ReadOnlySpan<byte> source, nuint size, Span<byte> target, ref nuint written, nuint room);

    [LibraryImport(Lzma, EntryPoint = "lzma_stream_buffer_decode")]
    public static partial int LzmaDecompress(
        ref ulong memoryMax, uint flags, nint allocator, ReadOnlySpan<byte> source, ref nuint read, nuint size,
        Span<byte> target, ref nuint written, nuint room);

    [LibraryImport(Bzip2, EntryPoint = "BZ2_bzBuffToBuffCompress")]
    public static partial int Bzip2Compress(
        Span<byte> target, ref int room, ReadOnlySpan<byte> source, int size, int level, int verbosity, int workFactor);

    [LibraryImport(Bzip2, EntryPoint = "BZ2_bzBuffToBuffDecompress")]
    public static partial int Bzip2Decompress(
        Span<byte> target, ref int room, ReadOnlySpan<byte> source, int size, int small, int verbosity);

    // Both zstd functions return errors as small negative numbers.
    [LibraryImport(Zstd, EntryPoint = "ZSTD_compress")]
    public static partial nint ZstdCompress(Span<byte> target, nuint room, ReadOnlySpan<byte> source, nuint size, int level);

    [LibraryImport(Zstd, EntryPoint = "ZSTD_decompress")]
    public static partial nint ZstdDecompress(Span<byte> target, nuint room, ReadOnlySpan<byte> source, nuint size);
}
