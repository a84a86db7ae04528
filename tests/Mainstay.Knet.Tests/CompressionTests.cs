using Mainstay.Knet.Compression;
using Mainstay.Testing;

namespace Mainstay.Knet.Tests;

public sealed class CompressionTests
{
    /// <summary>Found by <c>mainstay ring-sim --fuzz-decoders</c> (seed 1): the framework has an exception of its own for this.</summary>
    [Fact]
    public void A_stream_that_asks_for_a_dictionary_is_refused()
    {
        byte[] packet = [0x58, 0x28, 0x1D, 0x20, 0x5F, 0x83, 0x9B, 0xE2];
        Assert.False(ZlibCodec.TryDecompress(packet, packet.Length, new byte[1024], out _));
    }

    public static TheoryData<CompressionModel> Models() => [.. Enum.GetValues<CompressionModel>().Skip(1)];

    [Theory]
    [MemberData(nameof(Models))]
    [Suite(Suite.Host)]
    public void Every_model_gives_the_packet_back_and_refuses_what_is_cut_or_too_large(CompressionModel model)
    {
        Assert.SkipUnless(KnetSettings.IsAvailable(model), $"{PacketCodec.MissingLibrary(model)} is not installed");
        var codec = new PacketCodec();
        byte[] packet = [.. Enumerable.Repeat(new SplitMix(1).Bytes(256), 256).SelectMany(part => part)];
        foreach (var level in (int[])[-5, 0, 1, 9, 999])
        {
            var packed = codec.Compress(model, level, packet).ToArray();
            var target = new byte[packet.Length];

            Assert.Equal(packet.Length, codec.Decompress(model, packed, target));
            Assert.Equal(packet, target);
            Assert.True(codec.Decompress(model, packed, new byte[packet.Length - 1]) <= 0);
            Assert.True(codec.Decompress(model, packed.AsSpan(0, 3), target) <= 0);
        }

        Assert.True(codec.Compress(model, 0, new SplitMix(2).Bytes(packet.Length)).IsEmpty);
    }
}
