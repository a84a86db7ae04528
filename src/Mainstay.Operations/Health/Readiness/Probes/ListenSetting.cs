using System.Globalization;
using System.Net;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>A word such as <c>80</c>, <c>*:80</c>, <c>[::]:80</c> or <c>192.0.2.1</c>. Both parts may be absent.</summary>
internal readonly record struct ListenSetting(IPAddress? Address, int? Port)
{
    public static ListenSetting Parse(string word)
    {
        if (ParsePort(word) is { } onlyPort) return new ListenSetting(null, onlyPort);
        if (!word.StartsWith('[') && ParseAddress(word) is { } onlyAddress) return new ListenSetting(onlyAddress, null);
        var colon = word.LastIndexOf(':');
        if (colon < 0) return default;
        var host = word[..colon].Split('%')[0].Trim('[', ']');
        var address = ParseAddress(host);
        return address is not null || host is "" or "*" ? new ListenSetting(address, ParsePort(word[(colon + 1)..])) : default;
    }

    public ServicePort? ToPort(string protocol)
    {
        var address = Address is { IsIPv4MappedToIPv6: true } ? Address.MapToIPv4() : Address;
        var isAny = address is null || address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);
        return Port is > 0 and var number ? new ServicePort(protocol, isAny ? null : address!.ToString(), number) : null;
    }

    private static int? ParsePort(string text) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port) ? port : null;

    // .NET also reads a number such as 1.5 as an address.
    private static IPAddress? ParseAddress(string text) =>
        (text.AsSpan().Count('.') == 3 || text.Contains(':', StringComparison.Ordinal)) && IPAddress.TryParse(text, out var address)
            ? address
            : null;
}
