using System.ComponentModel;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Mainstay.Agents.Addresses;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.BuiltIn;

/// <summary><c>ocf:mainstay:Address</c>: an IP address that moves between hosts. It talks to the kernel, and starts no program.</summary>
internal sealed class AddressAgent : IBuiltInAgent
{
    private const int NotPermitted = 1;
    private const int LoopbackIndex = 1;

    public string Type => "Address";

    public string Metadata => """
        <?xml version="1.0"?>
        <resource-agent name="Address" version="1.0">
          <version>1.1</version>
          <longdesc lang="en">Adds an IPv4 or IPv6 address to an interface, and announces it to the neighbours.
        The cluster notices at once when the address is deleted or the interface loses its carrier.</longdesc>
          <shortdesc lang="en">Virtual IP address</shortdesc>
          <parameters>
            <parameter name="ip" required="1" unique-group="ip">
              <longdesc lang="en">The IPv4 or IPv6 address, such as 192.0.2.10 or 2001:db8::10.</longdesc>
              <shortdesc lang="en">IP address</shortdesc>
              <content type="string" />
            </parameter>
            <parameter name="cidr_netmask">
              <longdesc lang="en">The prefix length, such as 24. The default is that of the host's address in the same network.</longdesc>
              <shortdesc lang="en">Prefix length</shortdesc>
              <content type="string" default="" />
            </parameter>
            <parameter name="nic">
              <longdesc lang="en">The interface. The default is the one that has an address in the same network.</longdesc>
              <shortdesc lang="en">Interface</shortdesc>
              <content type="string" default="" />
            </parameter>
            <parameter name="broadcast">
              <longdesc lang="en">The IPv4 broadcast address. The default is the last address of the network.</longdesc>
              <shortdesc lang="en">Broadcast address</shortdesc>
              <content type="string" default="" />
            </parameter>
            <parameter name="iflabel">
              <longdesc lang="en">A label for an IPv4 address, which is shown after the name of the interface.</longdesc>
              <shortdesc lang="en">Label</shortdesc>
              <content type="string" default="" />
            </parameter>
            <parameter name="noprefixroute">
              <longdesc lang="en">Whether the kernel adds no route for the network of the address.</longdesc>
              <shortdesc lang="en">Add no route</shortdesc>
              <content type="boolean" default="false" />
            </parameter>
            <parameter name="preferred_lft">
              <longdesc lang="en">Seconds, or forever. With 0, the host does not open connections from an IPv6 address.</longdesc>
              <shortdesc lang="en">Preferred lifetime</shortdesc>
              <content type="string" default="forever" />
            </parameter>
            <parameter name="check_carrier">
              <longdesc lang="en">Whether the resource fails if its interface is down or has no carrier.</longdesc>
              <shortdesc lang="en">Check the carrier</shortdesc>
              <content type="boolean" default="true" />
            </parameter>
            <parameter name="arp_count">
              <longdesc lang="en">How often a start announces the address to the neighbours.</longdesc>
              <shortdesc lang="en">Number of announcements</shortdesc>
              <content type="integer" default="5" />
            </parameter>
            <parameter name="arp_interval">
              <longdesc lang="en">The milliseconds between two announcements.</longdesc>
              <shortdesc lang="en">Time between announcements</shortdesc>
              <content type="integer" default="200" />
            </parameter>
          </parameters>
          <actions>
            <action name="start" timeout="20s" />
            <action name="stop" timeout="20s" />
            <action name="monitor" timeout="20s" interval="10s" depth="0" />
            <action name="validate-all" timeout="20s" />
            <action name="meta-data" timeout="5s" />
          </actions>
        </resource-agent>
        """;

    public Task<RunOutcome> RunAsync(BuiltInCall call, CancellationToken cancellationToken)
    {
        try
        {
            return Task.FromResult(Run(call));
        }
        catch (FormatException problem)
        {
            return Task.FromResult(RunOutcome.Done(OcfExitCode.NotConfigured, problem.Message));
        }
        catch (Win32Exception problem)
        {
            var code = problem.NativeErrorCode == NotPermitted ? OcfExitCode.InsufficientPrivileges : OcfExitCode.Generic;
            var reason = $"the kernel refuses the {call.Action} of {call.Get("ip", "")}: {problem.Message}";
            return Task.FromResult(RunOutcome.Done(code, reason));
        }
    }

    private static RunOutcome Run(BuiltInCall call)
    {
        if (IsOfTheRing(call))
        {
            // One mistyped digit would otherwise cut a node off, and again after each of its boots.
            return call.Action == "stop"
                ? RunOutcome.Done(OcfExitCode.Success)
                : RunOutcome.Done(OcfExitCode.NotConfigured, $"{call.Get("ip", "")} is a node's address in corosync.conf: correct ip");
        }

        using var network = new HostNetwork();
        switch (call.Action)
        {
            case "start":
                return Start(call, AddressSettings.Read(call), network);
            case "stop":
                return Stop(call, network);
            case "monitor":
                return Monitor(call, AddressSettings.Read(call), network);
            case "validate-all":
                _ = AddressSettings.Read(call);
                return RunOutcome.Done(OcfExitCode.Success);
            default:
                return RunOutcome.Done(OcfExitCode.Unimplemented, $"Address has no action {call.Action}");
        }
    }

    private static bool IsOfTheRing(BuiltInCall call) =>
        IPAddress.TryParse(call.Get("ip", ""), out var address) && call.Runtime.RingAddresses.Contains(address);

    private static RunOutcome Start(BuiltInCall call, AddressSettings settings, HostNetwork network)
    {
        var addresses = network.AddressesLike(settings.Address);
        var present = Own(addresses, settings, network).FirstOrDefault();
        var named = settings.Interface is null ? null : network.FindLink(settings.Interface);
        if (settings.Interface is not null && named is null)
        {
            return NotHere($"this host has no interface {settings.Interface}: correct nic");
        }


        var neighbour = present ?? addresses
            .Where(other => named is null ? MayHold(other, settings) : other.LinkIndex == named.Index)
            .Where(other => other.IsNetworkOf(settings.Address))
            .MaxBy(other => other.PrefixLength);
        var link = named ?? (neighbour is null ? null : network.FindLink(neighbour.LinkIndex));
        if (link is null || (settings.PrefixLength ?? neighbour?.PrefixLength) is not { } prefixLength)
        {
            return NotHere($"no address of this host is in the network of {settings.Address}: set nic and cidr_netmask");
        }

        if (FaultOf(link, settings) is { } fault) return RunOutcome.Done(OcfExitCode.Generic, fault);
        var address = Describe(settings, link, prefixLength);
        if (address.Address.Equals(address.Broadcast))
        {
            return RunOutcome.Done(OcfExitCode.NotConfigured, $"{address.Address} is the broadcast address of its network: correct ip");
        }

        if (Encoding.UTF8.GetByteCount(address.Label ?? "") > AddressSettings.NameSizeMax)
        {
            return NotHere($"the label {address.Label} has more than {AddressSettings.NameSizeMax} bytes: shorten iflabel");
        }

        if (present is null) network.Add(address);
        call.Runtime.Announcer.Begin(call.ResourceId, settings, link);
        call.Runtime.Addresses?.Add(call.ResourceId, address);
        return RunOutcome.Done(OcfExitCode.Success);
    }

    /// <summary>A failed stop fences the node, so no mistake in another parameter may keep the stop from its work.</summary>
    private static RunOutcome Stop(BuiltInCall call, HostNetwork network)
    {
        call.Runtime.Announcer.End(call.ResourceId);
        call.Runtime.Addresses?.Remove(call.ResourceId);
        if (AddressSettings.ReadPlace(call) is not { } settings) return RunOutcome.Done(OcfExitCode.Success);
        foreach (var address in Own(network.AddressesLike(settings.Address), settings, network)) network.Delete(address);
        return RunOutcome.Done(OcfExitCode.Success);
    }

    private static RunOutcome Monitor(BuiltInCall call, AddressSettings settings, HostNetwork network)
    {
        var address = Own(network.AddressesLike(settings.Address), settings, network).FirstOrDefault();
        if (address is null || network.FindLink(address.LinkIndex) is not { } link)
        {
            return RunOutcome.Done(OcfExitCode.NotRunning, $"this host does not have {settings.Address}");
        }

        // A manager that has restarted learns of the address only here.
        call.Runtime.Addresses?.Add(call.ResourceId, address);
        return FaultOf(link, settings) is { } fault ? RunOutcome.Done(OcfExitCode.Generic, fault) : RunOutcome.Done(OcfExitCode.Success);
    }

    /// <summary>The copies of the address that belong to the resource.</summary>
    private static List<HostAddress> Own(List<HostAddress> addresses, AddressSettings settings, HostNetwork network)
    {
        var copies = addresses.FindAll(address => address.Address.Equals(settings.Address));
        if (settings.Interface is null) return copies.FindAll(address => MayHold(address, settings));
        var index = network.FindLink(settings.Interface)?.Index;
        return copies.FindAll(address => address.LinkIndex == index);
    }

    /// <summary>Servers behind a load balancer keep the service's address on <c>lo</c>. That copy must be left alone.</summary>
    private static bool MayHold(HostAddress address, AddressSettings settings) =>
        address.LinkIndex != LoopbackIndex || IPAddress.IsLoopback(settings.Address);

    private static string? FaultOf(HostLink link, AddressSettings settings)
    {
        if (!settings.ChecksCarrier || link.HasCarrier) return null;
        return link.IsUp ? $"interface {link.Name} has no carrier" : $"interface {link.Name} is down";
    }

    private static HostAddress Describe(AddressSettings settings, HostLink link, int prefixLength)
    {
        var address = new HostAddress(settings.Address, prefixLength, link.Index)
        {
            OmitsRoute = settings.OmitsRoute,
            PreferredSeconds = settings.PreferredSeconds,
        };
        if (settings.Address.AddressFamily == AddressFamily.InterNetworkV6) return address;

        // Networks of one or two addresses have no broadcast address (RFC 3021).
        var hasBroadcast = prefixLength < 31;
        return address with
        {
            Broadcast = settings.Broadcast ?? (hasBroadcast ? address.LastOfNetwork() : null),
            Label = settings.Label is null ? null : $"{link.Name}:{settings.Label}",
        };
    }

    /// <summary>With this code the cluster tries another node, whose interfaces may fit.</summary>
    private static RunOutcome NotHere(string reason) => RunOutcome.Done(OcfExitCode.InvalidParameter, reason);
}
