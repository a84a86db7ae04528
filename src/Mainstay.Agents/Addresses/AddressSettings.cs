using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Numerics;
using System.Text;
using Mainstay.Agents.BuiltIn;

namespace Mainstay.Agents.Addresses;

/// <summary>The parameters of <c>ocf:mainstay:Address</c>.</summary>
/// <param name="Address"><c>ip</c>.</param>
internal sealed record AddressSettings(IPAddress Address)
{
    /// <summary>The kernel's limit for the name of an interface, and for a label.</summary>
    public const int NameSizeMax = 15;

    /// <summary>A network that is back may need this long to negotiate its link, so the default of the tolerated loss adds it.</summary>
    private static readonly TimeSpan LossMargin = TimeSpan.FromSeconds(2);

    /// <summary><c>nic</c>, without a label.</summary>
    public string? Interface { get; private init; }

    /// <summary><c>cidr_netmask</c>.</summary>
    public int? PrefixLength { get; private init; }

    /// <summary><c>broadcast</c>.</summary>
    public IPAddress? Broadcast { get; private init; }

    /// <summary><c>iflabel</c>, or the label in <c>nic</c>.</summary>
    public string? Label { get; private init; }

    /// <summary><c>noprefixroute</c>.</summary>
    public bool OmitsRoute { get; private init; }

    /// <summary><c>preferred_lft</c>; null stands for ever.</summary>
    public uint? PreferredSeconds { get; private init; }

    /// <summary><c>check_carrier</c>.</summary>
    public bool ChecksCarrier { get; private init; }

    /// <summary><c>tolerated_loss</c>.</summary>
    public TimeSpan ToleratedLoss { get; private init; }

    /// <summary><c>arp_count</c>.</summary>
    public uint AnnouncementCount { get; private init; }

    /// <summary><c>arp_interval</c>.</summary>
    public TimeSpan AnnouncementInterval { get; private init; }

    /// <summary>Reads only what a stop needs. The result is null if no start can have succeeded with these values.</summary>
    public static AddressSettings? ReadPlace(BuiltInCall call)
    {
        var name = call.Get("nic", "").Split(':')[0];
        if (ParseAddress(call.Get("ip", "")) is not { } address || Encoding.UTF8.GetByteCount(name) > NameSizeMax) return null;
        return new AddressSettings(address) { Interface = name.Length > 0 ? name : null };
    }

    /// <summary>Reads all parameters.</summary>
    /// <exception cref="FormatException">A value is not valid. The message names it, and says what to give.</exception>
    public static AddressSettings Read(BuiltInCall call)
    {
        var address = ParseAddress(call.Get("ip", ""))
            ?? throw Invalid(call, "ip", "an IPv4 or IPv6 address of a host; the prefix length belongs in cidr_netmask");
        var place = ReadPlace(call) ?? throw Invalid(call, "nic", $"the name of an interface, of at most {NameSizeMax} bytes");
        if (address.IsIPv6LinkLocal && place.Interface is null) throw Invalid(call, "nic", "the interface of the link-local address");

        var labelInNic = call.Get("nic", "").Split(':', 2).ElementAtOrDefault(1) ?? "";

        // Among equal IPv6 addresses Linux opens connections from the newest, and those would break when the address moves.
        var defaultLifetime = address.AddressFamily == AddressFamily.InterNetworkV6 ? "0" : "forever";
        var isForEver = call.Get("preferred_lft", defaultLifetime) == "forever";
        return place with
        {
            PrefixLength = ReadPrefixLength(call, address),
            Broadcast = ReadBroadcast(call, address),
            Label = call.Get("iflabel", labelInNic) is { Length: > 0 } label ? label : null,
            OmitsRoute = ReadBoolean(call, "noprefixroute", "false"),
            PreferredSeconds = isForEver ? null : ReadNumber(call, "preferred_lft", defaultLifetime, 0, int.MaxValue),
            ChecksCarrier = ReadBoolean(call, "check_carrier", "true"),
            ToleratedLoss = ReadToleratedLoss(call),
            AnnouncementCount = ReadNumber(call, "arp_count", "5", 0, 1000),
            AnnouncementInterval = TimeSpan.FromMilliseconds(ReadNumber(call, "arp_interval", "200", 1, 60_000)),
        };
    }

    /// <summary>Parses strictly, because .NET would turn "10.1" and "010.0.0.1" into unintended addresses.</summary>
    private static IPAddress? ParseAddress(string text)
    {
        if (text.AsSpan().ContainsAny("%[/") || !IPAddress.TryParse(text, out var address)) return null;
        if (address.AddressFamily == AddressFamily.InterNetwork && address.ToString() != text) return null;
        var isOfNoHost = address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any) || address.IsIPv6Multicast;
        return isOfNoHost ? null : address;
    }

    private static int? ReadPrefixLength(BuiltInCall call, IPAddress address)
    {
        var text = call.Get("cidr_netmask", "");
        if (text.Length == 0) return null;
        if (address.AddressFamily == AddressFamily.InterNetworkV6) return (int)ReadNumber(call, "cidr_netmask", "", 1, 128);
        if (ParseAddress(text) is not { AddressFamily: AddressFamily.InterNetwork } dotted)
        {
            return (int)ReadNumber(call, "cidr_netmask", "", 1, 32);
        }

        var mask = BinaryPrimitives.ReadUInt32BigEndian(dotted.GetAddressBytes());
        var length = BitOperations.PopCount(mask);
        return BitOperations.LeadingZeroCount(~mask) == length ? length : throw Invalid(call, "cidr_netmask", "a prefix length such as 24");
    }

    private static IPAddress? ReadBroadcast(BuiltInCall call, IPAddress address)
    {
        var text = call.Get("broadcast", "+");
        if (text == "+") return null;
        return ParseAddress(text) is { AddressFamily: AddressFamily.InterNetwork } given && given.AddressFamily == address.AddressFamily
            ? given
            : throw Invalid(call, "broadcast", "an IPv4 address, and only for an IPv4 ip");
    }

    private static TimeSpan ReadToleratedLoss(BuiltInCall call)
    {
        var text = call.Get("tolerated_loss", "");
        if (text.Length == 0) return call.Runtime.ToleratedPause + LossMargin;
        return ushort.TryParse(text.TrimEnd('s'), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds(seconds)
            : throw Invalid(call, "tolerated_loss", "a number of seconds, such as 10");
    }

    private static uint ReadNumber(BuiltInCall call, string name, string fallback, uint least, uint most)
    {
        var isNumber = uint.TryParse(call.Get(name, fallback), NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber && number >= least && number <= most ? number : throw Invalid(call, name, $"a number from {least} to {most}");
    }

    private static bool ReadBoolean(BuiltInCall call, string name, string fallback) => call.Get(name, fallback).ToLowerInvariant() switch
    {
        "true" or "yes" or "on" or "1" => true,
        "false" or "no" or "off" or "0" => false,
        _ => throw Invalid(call, name, "true or false"),
    };

    private static FormatException Invalid(BuiltInCall call, string name, string expected) =>
        new($"{name} \"{call.Get(name, "")}\" is not valid: give {expected}");
}
