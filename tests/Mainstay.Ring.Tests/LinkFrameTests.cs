using Mainstay.Ring.Client;

namespace Mainstay.Ring.Tests;

/// <summary>The answer about the links, which tools and daemons of different releases exchange during an upgrade.</summary>
public sealed class LinkFrameTests
{
    private static readonly RingLink s_connected = new(2, 0, "udp", "10.0.0.1", "10.0.0.2", true, true, 1397);
    private static readonly RingLink s_down = new(2, 1, "udp", "10.1.0.1", "10.1.0.2", true, false, 0);
    private static readonly RingLink s_comingUp = s_down with { IsComingUp = true };

    [Fact]
    public void A_link_that_is_coming_up_arrives_as_such()
    {
        Assert.Equal([s_connected, s_comingUp], Read(BodyOf(s_connected, s_comingUp)));
    }

    [Fact]
    public void The_answer_of_an_earlier_release_ends_after_the_last_link()
    {
        var withoutLastFlags = BodyOf(s_connected, s_comingUp)[..^2];
        Assert.Equal([s_connected, s_down], Read(withoutLastFlags));
    }

    private static byte[] BodyOf(params RingLink[] links)
    {
        var writer = new FrameWriter().Begin(FrameKind.Links, request: 1);
        var headerSize = writer.Finish().Length;
        RingFrames.Write(writer, new RingLinks("knet", links));
        return writer.Finish()[headerSize..].ToArray();
    }

    private static IReadOnlyList<RingLink> Read(byte[] body)
    {
        var reader = new FrameReader(body);
        var links = RingFrames.ReadLinks(ref reader);
        Assert.True(reader.IsValid);
        return links.Links;
    }
}
