using System.ComponentModel;
using Mainstay.Agents.Addresses;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.BuiltIn;

/// <summary><c>ocf:mainstay:Address</c>: an IP address that moves between hosts. It talks to the kernel, and starts no program.</summary>
internal sealed class AddressAgent : IBuiltInAgent
{
    private const int NotPermitted = 1;

    public string Type => "Address";

    public string Metadata => """
        <?xml version="1.0"?>
        <resource-agent name="Address" version="1.0">
          <version>1.1</version>
          <longdesc lang="en">Adds an IPv4 or IPv6 address to an interface, and announces it to the neighbours.
        The resource fails when the address or the carrier of its interface is away for some seconds.</longdesc>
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
              <longdesc lang="en">The interface. The default is the one that reaches the network without a gateway.</longdesc>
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
              <longdesc lang="en">Seconds, or forever. With 0, the host does not open connections from an IPv6 address.
        The default is 0 for IPv6, and forever for IPv4.</longdesc>
              <shortdesc lang="en">Preferred lifetime</shortdesc>
              <content type="string" default="" />
            </parameter>
            <parameter name="check_carrier">
              <longdesc lang="en">Whether the resource fails if its interface is down or has no carrier.</longdesc>
              <shortdesc lang="en">Check the carrier</shortdesc>
              <content type="boolean" default="true" />
            </parameter>
            <parameter name="tolerated_loss">
              <longdesc lang="en">The seconds for which the carrier or the address may be away before the resource fails.
        The default is 2 more than the pause that the ring tolerates, and at least 5.</longdesc>
              <shortdesc lang="en">Tolerated loss</shortdesc>
              <content type="string" default="" />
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

    public async Task<RunOutcome> RunAsync(BuiltInCall call, CancellationToken cancellationToken)
    {
        try
        {
            using var network = new HostNetwork();
            return await RunAsync(call, network, new ActionTime(call.Runtime.Time, call.Timeout, cancellationToken));
        }
        catch (FormatException problem)
        {
            return RunOutcome.Done(OcfExitCode.NotConfigured, problem.Message);
        }
        catch (Win32Exception problem) when (!Shortage.Is(problem))
        {
            var code = problem.NativeErrorCode == NotPermitted ? OcfExitCode.InsufficientPrivileges : OcfExitCode.Generic;
            return RunOutcome.Done(code, $"the kernel refuses the {call.Action} of {call.Get("ip", "")}: {problem.Message}");
        }
    }

    private static async Task<RunOutcome> RunAsync(BuiltInCall call, HostNetwork network, ActionTime time)
    {
        switch (call.Action)
        {
            case "start":
                return await new AddressAction(call, AddressSettings.Read(call), network, time).StartAsync();
            case "stop":
                call.Runtime.Announcer.End(call.ResourceId);
                call.Runtime.Addresses?.Remove(call.ResourceId);

                // A failed stop fences the node, so no mistake in another parameter may keep the stop from its work.
                if (AddressSettings.ReadPlace(call) is not { } place) return RunOutcome.Done(OcfExitCode.Success);
                return await new AddressAction(call, place, network, time).StopAsync();
            case "monitor":
                return await new AddressAction(call, AddressSettings.Read(call), network, time).MonitorAsync();
            case "validate-all":
                _ = AddressSettings.Read(call);
                return RunOutcome.Done(OcfExitCode.Success);
            default:
                return RunOutcome.Done(OcfExitCode.Unimplemented, $"Address has no action {call.Action}");
        }
    }
}
