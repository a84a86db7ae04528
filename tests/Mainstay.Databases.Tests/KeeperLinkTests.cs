using System.Net.Sockets;
using Mainstay.Databases.Keeping;

namespace Mainstay.Databases.Tests;

public sealed class KeeperLinkTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("link-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_write_in_the_background_does_not_wait_for_a_silent_manager()
    {
        var path = Path.Combine(_folder.FullName, "manager.sock");
        using var manager = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        manager.Bind(new UnixDomainSocketEndPoint(path));
        manager.Listen();

        var writing = new KeeperLink("shop", path).WriteAsync(DatabaseRecord.First("n1") with { Seal = 1000 });

        Assert.False(writing.IsCompleted);
        manager.Close();
        Assert.True(KeeperException.IsExpected(await Assert.ThrowsAnyAsync<Exception>(() => writing)));
    }
}
