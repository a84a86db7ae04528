using Mainstay.Volumes.Core.Storage;
using Mainstay.Volumes.Storage;

namespace Mainstay.Volumes.Tests;

/// <summary>What a host reads before it gets a copy.</summary>
public sealed class StorageInspectionTests
{
    private const long Bytes = 64 << 20;

    [Fact]
    public void The_numbers_of_hand_made_resources_are_avoided()
    {
        var taken = StorageInspection.ParseDrbdFiles("""
            resource "r0" { device minor 1000; on a { address 10.0.0.1:7800; } on b { address ipv6 [fd00::2]:7801 ; } }
            resource r1{ device /dev/drbd1001; connection { host a port 7803; } a syntax error
            """);

        Assert.Equal(["r0", "r1"], taken.Resources);
        Assert.Equal(1002, VolumeHostJudge.FirstFree(VolumeHostJudge.FirstMinor, taken.Minors));
        Assert.Equal([7800, 7801, 7803], taken.Ports);
    }

    [Theory]
    [InlineData(0, "x", true)]
    [InlineData(Bytes / 2, "x", true)]
    [InlineData(Bytes - 1, "x", true)]
    [InlineData(0, "\0", false)]
    [InlineData(512 << 10, "mainstay-volume?0123456789abcdef", false)]
    public void Samples_find_content_but_not_the_mark_of_an_interrupted_test(long offset, string text, bool hasContent)
    {
        using var file = File.OpenHandle(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, options: FileOptions.DeleteOnClose);
        RandomAccess.SetLength(file, Bytes);
        RandomAccess.Write(file, System.Text.Encoding.ASCII.GetBytes(text), offset);

        Assert.Equal(hasContent, DeviceInspection.HasContent(file, Bytes));
    }
}
