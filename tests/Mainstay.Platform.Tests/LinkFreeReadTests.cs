using System.Text;

namespace Mainstay.Platform.Tests;

public sealed class LinkFreeReadTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("link-free-");

    [Fact]
    public void A_read_starts_at_its_offset()
    {
        var path = Path.Join(_folder.FullName, "file");
        File.WriteAllText(path, "first second");
        using var place = new LinkFreePath(path);
        using var file = place.Open();
        var bytes = new byte[6];

        RandomAccess.Read(file, bytes, fileOffset: 6);

        Assert.Equal("second", Encoding.ASCII.GetString(bytes));
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
