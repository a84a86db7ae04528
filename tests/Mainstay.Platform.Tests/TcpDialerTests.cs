using System.Net;
using System.Net.Sockets;

namespace Mainstay.Platform.Tests;

public sealed class TcpDialerTests
{
    [Fact]
    public async Task A_watched_connection_probes_a_silent_peer()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var peer = new DnsEndPoint("127.0.0.1", ((IPEndPoint)server.LocalEndpoint).Port, AddressFamily.InterNetwork);

        await using var stream = await TcpDialer.OpenWatchedAsync(
            peer, Timeout.InfiniteTimeSpan, TestContext.Current.CancellationToken);

        var socket = Assert.IsType<NetworkStream>(stream).Socket;
        Assert.Equal(1, socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive));
        Assert.Equal(3, socket.GetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime));
    }

    [Theory]
    [InlineData("n1", false, "192.0.2.1 2001:db8::1")]
    [InlineData("n1", true, "192.0.2.9")]
    [InlineData("n2", false, "192.0.2.9")]
    public async Task The_hosts_file_stands_in_only_for_a_silent_resolver(string name, bool answersInTime, string expected)
    {
        string[] lines = ["", "192.0.2.1\tn1.example  N1 # n2", "192.0.2.2 n1-link1", "nonsense n2", "2001:db8::1 n1"];
        IPAddress[] answer = [IPAddress.Parse("192.0.2.9")];
        var lookUp = new TaskCompletionSource<IReadOnlyList<IPAddress>>();
        if (answersInTime) lookUp.SetResult(answer);

        var finding = TcpDialer.AwaitOrFallBackAsync(lookUp.Task, () => HostsFile.Find(name, lines), TimeSpan.Zero);
        lookUp.TrySetResult(answer);

        Assert.Equal(expected, string.Join(' ', await finding));
    }

    [Fact]
    public async Task A_hanging_look_up_is_not_blamed_on_the_port()
    {
        var lookUp = new TaskCompletionSource<IReadOnlyList<IPAddress>>();

        var error = await Assert.ThrowsAsync<TimeoutException>(() =>
            TcpDialer.ConnectWithinAsync(lookUp.Task.WaitAsync, 3121, TimeSpan.Zero, TestContext.Current.CancellationToken));

        Assert.StartsWith("the name server does not answer", error.Message, StringComparison.Ordinal);
    }
}
