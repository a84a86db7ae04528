using System.Net.Sockets;
using Mainstay.Hosts;

namespace Mainstay.Node.Tests;

public sealed class DaemonSocketTests
{
    [Fact]
    public void The_socket_file_of_a_crashed_daemon_is_not_open()
    {
        var folder = Directory.CreateTempSubdirectory();
        var bound = Path.Combine(folder.FullName, "bound.sock");
        var path = Path.Combine(folder.FullName, "ring.sock");
        using (var daemon = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified))
        {
            // .NET deletes the file that it has bound. Under another name the file stays, as after a crash.
            daemon.Bind(new UnixDomainSocketEndPoint(bound));
            daemon.Listen();
            File.Move(bound, path);
            Assert.True(DaemonSocket.IsOpen(path));
        }

        Assert.True(File.Exists(path));
        Assert.False(DaemonSocket.IsOpen(path));
        folder.Delete(recursive: true);
    }
}
