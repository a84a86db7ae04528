using System.Text;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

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

    [Fact]
    public void The_recording_of_release_005d047_replays_without_a_difference()
    {
        Assert.SkipWhen(Repository.Shared is null, "../shared is not there");
        using var file = File.OpenRead(Path.Combine(Repository.Shared!, "cases/stored/005d047/node1/flight/00000001.flight"));
        var reader = FlightReader.TryOpen(file, out _)!;
        var replay = new FlightReplay(reader.Start, new RealPlanner());

        Assert.All(reader.ReadSteps(), step => Assert.Null(replay.Replay(step).Difference));
        Assert.Equal((421, 216), (replay.InputCount, replay.OutputCount));
    }
}
