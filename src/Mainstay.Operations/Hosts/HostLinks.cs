using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Operations.Hosts;

/// <summary>Proposes addresses for the links of a new node, from the networks that this host is on.</summary>
/// <param name="paths">The files of this host.</param>
/// <param name="isIpv6">Whether the links use IPv6 instead of IPv4.</param>
public sealed class HostLinks(HostPaths paths, bool isIpv6)
{
    /// <summary>Returns this host's addresses. Those of the interface with the default route come first.</summary>
    public IEnumerable<string> OwnAddresses() => OwnInterfaces().Where(IsWanted).Select(own => own.Address.ToString());

    /// <summary>Returns the address of an interface. An address is returned as it is.</summary>
    /// <exception cref="CommandFailure">There is no such interface, or it has no address.</exception>
    public string AddressOfInterface(string name)
    {
        if (IPAddress.TryParse(name, out _)) return name;
        var interfaces = OwnInterfaces();
        if (interfaces.Find(own => own.Name == name && IsWanted(own)) is { } found) return found.Address.ToString();

        var hint = Suggestion.For(name, interfaces.Select(own => own.Name));
        throw CommandFailure.Of(
            "crm-interface-unknown", $"this host has no interface {name:name} with an address{hint:hint}");
    }

    /// <summary>Returns this host's address on the network of another address, or null if it has none there.</summary>
    public static string? OwnAddressNear(string address) =>
        OwnInterfaces().Find(own => own.Reaches(address))?.Address.ToString();

    /// <summary>Returns a host's address on the network of one of ours, or its name if it has none there.</summary>
    public string AddressOfHostNear(string host, string ownAddress)
    {
        var addresses = Ask(host, OwnCalls.Facts.With([])).Addresses;
        var interfaces = OwnInterfaces().FindAll(own => own.Address.ToString() == ownAddress);
        return addresses.FirstOrDefault(address => interfaces.Exists(own => own.Reaches(address))) ?? host;
    }

    /// <summary>Reads the corosync.conf of a member of the cluster that this host is about to join.</summary>
    public CorosyncConf ReadRingOf(string member) => CorosyncConf.Parse(Call(member, HostCall.Of("get_corosync_conf")));

    /// <summary>Starts and enables the node agent, so that nodes that join later can reach this one.</summary>
    public void EnableAgent()
    {
        var agent = new LocalHost(paths).Agent;
        agent.Start();
        agent.SetEnabled(isEnabled: true);
    }

    /// <summary>Sets an arbiter up on a host, and starts it.</summary>
    /// <returns>False if the host runs pcsd, which cannot do that. Such a host must have its arbiter already.</returns>
    public bool TryStartArbiter(string host)
    {
        const string Script =
            "mainstay qdevice setup model net; mainstay qdevice enable net && mainstay qdevice start net";
        try
        {
            var result = Ask(host, OwnCalls.Run.With(Script));
            if (result.Code == 0) return true;
            throw CommandFailure.Of("crm-arbiter-start-failed", $"{host:host}: {result.Error.Trim():output}");
        }
        catch (HostException error) when (error.Layer == HostLayer.Version)
        {
            return false;
        }
    }

    private static List<OwnInterface> OwnInterfaces() =>
    [
        .. from card in NetworkInterface.GetAllNetworkInterfaces()
           let properties = card.GetIPProperties()
           from unicast in properties.UnicastAddresses
           where !IPAddress.IsLoopback(unicast.Address) && !unicast.Address.IsIPv6LinkLocal
           orderby properties.GatewayAddresses.Count == 0
           let network = IPNetwork.Parse($"{unicast.Address}/{unicast.PrefixLength}")
           select new OwnInterface(card.Name, unicast.Address, network),
    ];

    private T Ask<T>(string host, PreparedCall<T> call) => call.ReadAnswer(Call(host, call.Call));

    // The caller has logged in at the host before.
    private string Call(string host, HostCall call)
    {
        using var client = new AgentClient(new KnownHosts(paths.AgentDir).Find(host)!, new HostCertificate(paths));
        return client.Call(call, TimeSpan.FromMinutes(1));
    }

    private bool IsWanted(OwnInterface own) => (own.Address.AddressFamily == AddressFamily.InterNetworkV6) == isIpv6;

    private sealed record OwnInterface(string Name, IPAddress Address, IPNetwork Network)
    {
        public bool Reaches(string address) => HostAddresses.Resolve(address).Any(Network.Contains);
    }
}
