using Mainstay.Volumes.Tests.Folders;
using Mainstay.Volumes.Upkeep;

namespace Mainstay.Volumes.Tests;

public sealed class KeptFileTests
{
    [Fact]
    public void A_copy_goes_on_where_it_was_cut_off_and_distrusts_its_last_part()
    {
        using var trees = new ScratchTrees();
        var (source, partial, target) = ($"{trees.Root}/file", $"{trees.Root}/partial", $"{trees.Root}/kept");
        byte[] content = [.. Enumerable.Range(1, 25).Select(number => (byte)number), .. new byte[20]];
        File.WriteAllBytes(source, content);
        var file = new KeptFile(source, partial, target) { PartBytes = 10 };

        Assert.False(file.Continue(() => false));
        Assert.Equal(content[..20], File.ReadAllBytes(partial));
        File.WriteAllBytes(partial, [.. content[..10], .. new byte[10]]);
        Assert.False(file.Continue(() => false));
        Assert.Equal(content[..30], File.ReadAllBytes(partial));
        Assert.False(File.Exists(target));

        Assert.True(file.Continue(() => true));
        Assert.Equal(content, File.ReadAllBytes(target));
        Assert.False(File.Exists(partial));
    }
}
