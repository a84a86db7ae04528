using System.Net;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>A name that a service's files use, and the address that /etc/hosts gives it on the service's node.</summary>
public sealed record ResolvedName(string Name, string Address);

/// <summary>Reads hosts(5). That file differs between healthy hosts, so only the names that a service uses are compared.</summary>
internal sealed class HostNames
{
    public const string File = "/etc/hosts";

    private const int NamesMax = 20;

    private static readonly char[] s_separators = [.. " \t\r\"'=,;:/@()[]{}<>"];

    private readonly ILookup<string, string> _addresses;

    public HostNames(string text)
    {
        var pairs = from line in text.Split('\n')
                    let words = line.Split('#')[0].Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries)
                    where words.Length > 1 && IPAddress.TryParse(words[0], out _)
                    from name in words.Skip(1)
                    select (Name: name, Address: $"{IPAddress.Parse(words[0])}");
        _addresses = pairs.ToLookup(pair => pair.Name, pair => pair.Address, StringComparer.OrdinalIgnoreCase);
    }

    public static HostNames OfThisHost() => new(HostFile.ReadText(File) ?? "");

    /// <summary>The names that some statements use. A name of this host itself means another address on each node.</summary>
    public List<ResolvedName> UsedBy(IEnumerable<string> statements, Func<string, bool> isOwnAddress)
    {
        var values = statements.SelectMany(line => line.Split(s_separators, StringSplitOptions.RemoveEmptyEntries).Skip(1));
        var names = values.Where(_addresses.Contains).Distinct(StringComparer.OrdinalIgnoreCase);
        var foreign = names.Where(name => !_addresses[name].Any(isOwnAddress));
        return [.. foreign.Select(name => new ResolvedName(name, _addresses[name].First())).Take(NamesMax)];
    }

    /// <summary>The names that do not lead to the same address here.</summary>
    /// <param name="names">The names of the service's node.</param>
    /// <param name="isOwnAddress">Whether an address belongs to this host.</param>
    /// <param name="resolve">Asks the other sources of this host, such as DNS.</param>
    public List<ResolvedName> Unlike(
        IEnumerable<ResolvedName> names, Func<string, bool> isOwnAddress, Func<string, IEnumerable<string>> resolve) =>
    [
        .. from one in names.Take(NamesMax)
           where !isOwnAddress(one.Address)
           let addresses = _addresses.Contains(one.Name) ? _addresses[one.Name] : resolve(one.Name)
           where !addresses.Contains(one.Address, StringComparer.Ordinal)
           select one,
    ];

    /// <summary>Tells the addresses of this host from others.</summary>
    public static Func<string, bool> OwnAddressTest()
    {
        var own = HostAddresses.Own().ToHashSet();
        return text => IPAddress.TryParse(text, out var address)
            && (IPAddress.IsLoopback(address) || address.IsIPv6Multicast || own.Contains(address));
    }
}
