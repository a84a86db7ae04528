using System.Runtime.InteropServices;

namespace Mainstay.Knet.Compression;

/// <summary>Compression of one packet by any model (spec/knet-wire.md section 3). A size that is not positive means failure.</summary>
internal sealed class PacketCodec
{
    // LZO does not check the size of its output buffer, so this is the worst-case size from its manual. The next
    // constant is the size of its dictionary.
    private const int LzoRoom = KnetLimits.PacketSizeMax + (KnetLimits.PacketSizeMax / 16) + 67;
    private const int LzoWorkSize = 128 << 10;

    // Limits the memory that a stream's header may request. The highest compression level needs 65 MiB.
    private const ulong LzmaMemoryMax = 80 << 20;

    private readonly byte[] _packed = new byte[LzoRoom];
    private byte[]? _lzoWork;

    /// <summary>
    /// Caches whether each model is available. An entry is null until first needed, because a library search is slow.
    /// </summary>
    public bool?[] IsReadable { get; } = new bool?[(int)CompressionModel.Zstd + 1];

    /// <summary>The library that a model needs and this host lacks, or null.</summary>
    public static string? MissingLibrary(CompressionModel model) => model switch
    {
        CompressionModel.Lz4 or CompressionModel.Lz4Hc => SystemCodecs.Lz4,
        CompressionModel.Lzo2 => SystemCodecs.Lzo,
        CompressionModel.Lzma => SystemCodecs.Lzma,
        CompressionModel.Bzip2 => SystemCodecs.Bzip2,
        CompressionModel.Zstd => SystemCodecs.Zstd,
        _ => null,
    } is { } library && !NativeLibrary.TryLoad(library, out _) ? library : null;

    /// <summary>Whether a model number from the wire is known and its library is installed.</summary>
    public bool CanRead(CompressionModel model) =>
        model <= CompressionModel.Zstd && (IsReadable[(int)model] ??= MissingLibrary(model) is null);

    /// <summary>
    /// Returns the compressed packet, valid until the next call. The result is empty if it would not be smaller.
    /// </summary>
    public ReadOnlySpan<byte> Compress(CompressionModel model, int level, ReadOnlySpan<byte> packet)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(packet.Length, KnetLimits.PacketSizeMax, nameof(packet));
        var (room, length, written) = (packet.Length, (nuint)packet.Length, (nuint)0);
        var size = model switch
        {
            CompressionModel.Zlib when ZlibCodec.TryCompress(packet, level, _packed, out room) => room,
            CompressionModel.Lz4 => SystemCodecs.Lz4Compress(packet, _packed, packet.Length, room, level),
            CompressionModel.Lz4Hc => SystemCodecs.Lz4CompressHard(packet, _packed, packet.Length, room, level),
            CompressionModel.Lzo2 when SystemCodecs.LzoCompress(
                packet, length, _packed, out written, _lzoWork ??= new byte[LzoWorkSize]) == 0 => (int)written,
            CompressionModel.Lzma when SystemCodecs.LzmaCompress(
                Math.Clamp(level, 0, 9), check: 0, allocator: 0, packet, length, _packed, ref written, length) == 0 => (int)written,
            CompressionModel.Bzip2 when SystemCodecs.Bzip2Compress(
                _packed, ref room, packet, packet.Length, Math.Clamp(level, 1, 9), verbosity: 0, workFactor: 0) == 0 => room,
            CompressionModel.Zstd => (int)SystemCodecs.ZstdCompress(_packed, length, packet, length, level),
            _ => 0,
        };
        return size > 0 && size < packet.Length ? _packed.AsSpan(0, size) : [];
    }

    /// <summary>Decompresses into <paramref name="target"/>, and fails if the result does not fit.</summary>
    public int Decompress(CompressionModel model, ReadOnlySpan<byte> data, byte[] target)
    {
        var (size, room, length) = (target.Length, (nuint)target.Length, (nuint)data.Length);
        var (memory, read, written) = (LzmaMemoryMax, (nuint)0, (nuint)0);
        return model switch
        {
            CompressionModel.Zlib when data.TryCopyTo(_packed) && ZlibCodec.TryDecompress(_packed, data.Length, target, out size) => size,
            CompressionModel.Lz4 or CompressionModel.Lz4Hc => SystemCodecs.Lz4Decompress(data, target, data.Length, size),
            CompressionModel.Lzo2 when SystemCodecs.LzoDecompress(data, length, target, ref room, work: 0) == 0 => (int)room,
            CompressionModel.Lzma when SystemCodecs.LzmaDecompress(
                ref memory, flags: 0, allocator: 0, data, ref read, length, target, ref written, room) == 0 => (int)written,
            CompressionModel.Bzip2 when SystemCodecs.Bzip2Decompress(
                target, ref size, data, data.Length, small: 0, verbosity: 0) == 0 => size,
            CompressionModel.Zstd => (int)SystemCodecs.ZstdDecompress(target, room, data, length),
            _ => 0,
        };
    }
}
