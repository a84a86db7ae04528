using System.Text;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What members of an earlier release say is understood while an upgrade goes from node to node.</summary>
public sealed class MixedVersionTests
{
    /// <summary>As the first release writes it.</summary>
    private const string Hello =
        """{"t":"hello","nonce":"a:1","nodeId":2,"nodeName":"n2","incarnation":"x","isLive":true,"term":3,"promised":3,"adminEpoch":0,"epoch":9,"numUpdates":0,"position":40,"digest":"d","history":{},"pending":[],"attributes":{},"time":1800000000000}""";

    [Fact]
    public void The_first_release_says_nothing_of_its_protocol_which_is_0()
    {
        var message = new byte[CommandCodec.HeaderSize + Encoding.UTF8.GetByteCount(Hello)];
        message[0] = (byte)'M';
        message[1] = (byte)'S';
        message[2] = 1;
        message[4] = 1;
        message[16] = 1;
        Encoding.UTF8.GetBytes(Hello, message.AsSpan(CommandCodec.HeaderSize));
        Assert.True(new CommandCodec().TryDecode(2, message, out var command));
        Assert.Equal(0, Assert.IsType<HelloCommand>(command).Protocol);
    }
}
