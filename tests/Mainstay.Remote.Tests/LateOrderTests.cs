using System.Net;
using System.Net.Sockets;
using System.Xml.Linq;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote.Tests;

/// <summary>A member closes its connection while an order is on its way. A full receive buffer stands in for a cut.</summary>
public sealed class LateOrderTests : IDisposable
{
    private readonly string _keyFile = Path.GetTempFileName();

    public void Dispose() => File.Delete(_keyFile);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_order_arrives_only_if_late_data_is_kept(bool isDropped)
    {
        var cancellation = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(_keyFile, "a key for this test", cancellation);
        var settings = RemoteSettings.Read(name => name == "PCMK_authkey_location" ? _keyFile : null);
        using var listener = new TcpListener(IPAddress.Loopback, 0) { Server = { ReceiveBufferSize = 4096 } };
        listener.Start();
        using var dialed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { SendBufferSize = 200_000 };
        await dialed.ConnectAsync(listener.LocalEndpoint, cancellation);
        using var accepted = await listener.AcceptSocketAsync(cancellation);
        var channels = await Task.WhenAll(
            RemoteChannel.OpenAsync(dialed, settings, isServer: false, cancellation),
            RemoteChannel.OpenAsync(accepted, settings, isServer: true, cancellation));
        using var daemon = channels[1];

        using (var member = channels[0])
        {
            member.DropLateData(isDropped);
            member.Send(new XElement("order", new XAttribute("padding", new string('x', 30_000))));
            await accepted.ReceiveAsync(new byte[1], SocketFlags.Peek, cancellation);
        }

        if (isDropped) await Assert.ThrowsAsync<IOException>(() => daemon.ReceiveAsync(cancellation));
        else Assert.Equal("order", (await daemon.ReceiveAsync(cancellation))?.Name);
    }
}
