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

    [Fact]
    public void The_question_for_an_IPv6_address_goes_from_no_address_to_its_group()
    {
        var question = Announcement.Solicitation(IPAddress.Parse("2001:db8::12:3456"));

        Assert.Equal("3333FF123456", Convert.ToHexString(question.Destination));
        Assert.Equal(IPAddress.IPv6Any, new IPAddress(question.Payload[8..24]));
        Assert.Equal(IPAddress.Parse("ff02::1:ff12:3456"), new IPAddress(question.Payload[24..40]));
    }

    [Fact]
    public void Only_an_advertisement_of_the_same_IPv6_address_counts()
    {
        var address = IPAddress.Parse("2001:db8::10");
        var advertisement = Announcement.For(address, Mac(2))[0].Payload[40..];

        Assert.True(RivalQuestion.Advertises(advertisement, address));
        Assert.False(RivalQuestion.Advertises(advertisement, IPAddress.Parse("2001:db8::11")));
        Assert.False(RivalQuestion.Advertises(advertisement.AsSpan(0, 12), address));
        Assert.False(RivalQuestion.Advertises(Announcement.Solicitation(address).Payload.AsSpan(40), address));
    }

    private static byte[] Mac(byte last) => [2, 0, 0, 0, 0, last];

    private static byte[] Reply(string address, byte host) => Announcement.For(IPAddress.Parse(address), Mac(host))[1].Payload;
}
