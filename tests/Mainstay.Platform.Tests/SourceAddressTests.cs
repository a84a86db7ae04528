using System.Net;

namespace Mainstay.Platform.Tests;

public sealed class SourceAddressTests
{
    [Theory]
    [InlineData("fd77::101", "fd77::2")]
    [InlineData("fd77::2", null)]
    [InlineData("fd78::2", null)]
    public void Only_another_address_of_the_own_network_is_replaced(string proposed, string? expected)
    {
        IPAddress[] own = [IPAddress.Parse("10.0.0.2"), IPAddress.IPv6Loopback, IPAddress.Parse("fd77::2")];
        Assert.Equal(expected, SourceAddress.FindReplacement(IPAddress.Parse(proposed), own)?.ToString());
    }
}
