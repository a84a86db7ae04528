using System.Net;
using Mainstay.Agents.Addresses;

namespace Mainstay.Agents.Tests;

/// <summary>Which answers show that another host has an address. These tests send no packet.</summary>
public sealed class AddressRivalTests
{
    private static readonly IPAddress s_address = IPAddress.Parse("192.0.2.10");

    [Fact]
    public void The_question_names_no_sender_address() => Assert.Equal(
        "0001080006040001" + "020000000001" + "00000000" + "000000000000" + "C000020A",
        Convert.ToHexString(Announcement.Probe(s_address, Mac(1)).Payload));

    [Fact]
    public void Only_the_reply_of_another_host_counts()
    {
        byte[] ownInterface = Reply("192.0.2.10", 1), rival = Reply("192.0.2.10", 2), neighbour = Reply("192.0.2.11", 3);
        byte[][] proxy = [Reply("192.0.2.0", 4), Reply("192.0.2.10", 4)];
        var request = Announcement.Probe(s_address, Mac(5)).Payload;

        var found = AddressRivals.Judge(
            [new HostAddress(s_address, PrefixLength: 24, LinkIndex: 2)],
            [ownInterface, rival, rival, neighbour, .. proxy, request, rival[..12]],
            ["02:00:00:00:00:01"]);

        Assert.Equal(["02:00:00:00:00:02"], Assert.Single(found));
    }

    private static byte[] Mac(byte last) => [2, 0, 0, 0, 0, last];

    private static byte[] Reply(string address, byte host) => Announcement.For(IPAddress.Parse(address), Mac(host))[1].Payload;
}
