using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Resources;

namespace Mainstay.Operations.Protection;

/// <summary>What one node has of a service.</summary>
internal sealed record ServiceHost(string Name, ServiceSurvey Survey)
{
    public bool RunsUnit => Survey.Units.Any(unit => unit.IsActive);

    public bool HoldsAddressOrDisk => Survey.Address == AddressUse.Additional || Survey.Mount == MountUse.Wanted;
}

/// <summary>The steps that are left until a service is protected.</summary>
/// <param name="Name">The id of the group.</param>
/// <param name="Wish">The wish, with the type of its file system.</param>
/// <param name="Hosts">The nodes that may run the service.</param>
/// <param name="Members">All members that the group is to have.</param>
/// <param name="PresentCount">The number of members that an earlier run has added.</param>
/// <param name="Home">The node on which the service stays; null if no node has a part of it.</param>
internal sealed record ProtectionPlan(
    string Name,
    ProtectionWish Wish,
    IReadOnlyList<ServiceHost> Hosts,
    IReadOnlyList<NewPrimitive> Members,
    int PresentCount,
    ServiceHost? Home)
{
    public IEnumerable<NewPrimitive> NewMembers => Members.Skip(PresentCount);

    /// <summary>Whether the cluster does not control the units yet.</summary>
    public bool AddsUnits => NewMembers.Any(member => member.Agent.Standard == AgentStandard.Systemd);

    /// <summary>Whether the first member is an address or an anchor, which the cluster must start before it adopts the units.</summary>
    public bool HasLeadingMember => Members[0].Agent != ServiceGroup.DiskAgent;

    public bool IsDone => PresentCount == Members.Count && !Enum.GetValues<UnitChange>().SelectMany(Changes).Any();

    /// <summary>The units that need a change on each node, in the order for a stop.</summary>
    public IEnumerable<(string Node, string Unit)> Changes(UnitChange change) =>
        from host in Hosts
        from unit in host.Survey.Units.Reverse()
        where change switch
        {
            UnitChange.Disable => unit.IsEnabled,
            UnitChange.Stop => unit.IsActive && Home is not null && host != Home,
            UnitChange.AddDropIn => unit is { IsActive: true, HasDropIn: false } && host == Home,
            _ => false,
        }
        select (host.Name, unit.Name);

    public IEnumerable<Message> Describe(XDocument cib)
    {
        if (NewMembers.Any())
        {
            var parts = Message.Join(ListStyle.And, NewMembers.Select(member => member.Id));
            yield return Message.Of("protect-plan-group", $"Put {parts:members} into the group {Name:group}, with monitors.");
        }

        if (Changes(UnitChange.AddDropIn).Any())
        {
            yield return Message.Of("protect-plan-adopt", $"Adopt the service on {Home!.Name:node} without a restart.");
        }

        foreach (var (unit, nodes) in ByUnit(UnitChange.Stop))
        {
            yield return AddsUnits
                ? Message.Of("protect-plan-stop", $"Stop {unit:unit} on {nodes:nodes}. --from chooses the node that keeps it.")
                : Message.Of("protect-plan-stop-second", $"Stop {unit:unit} on {nodes:nodes}, where the cluster has not started it.");
        }

        foreach (var (unit, nodes) in ByUnit(UnitChange.Disable))
        {
            yield return Message.Of("protect-plan-disable", $"Disable {unit:unit} at boot on {nodes:nodes}.");
        }

        if (NewMembers.Any(member => member.Agent == ServiceGroup.CheckAgent))
        {
            yield return Message.Of("protect-plan-check", "Restart the service whenever its URL has not answered for 20 s.");
        }

        if (PresentCount > 0) yield break;
        if (Wish.Ip is { } ip)
        {
            yield return Home?.Survey.Address == AddressUse.Additional
                ? Message.Of("protect-plan-take-address", $"Take over {ip:address}. Nothing else may add it, not even at boot.")
                : Message.Of("protect-plan-address", $"Add {ip:address} to the node that runs the service.");
        }

        yield return Wish.Disk is { } disk
            ? Message.Of("protect-plan-disk", $"Mount {disk.Device:device} on {disk.Directory:path}, on one node at a time.")
            : Message.Of("protect-plan-no-disk", "The cluster copies no files: each node uses its own configuration and data.");
        foreach (var line in ServiceDefaults.Explain(ServiceDefaults.MissingIn(cib).ContainsKey)) yield return line;
    }

    private IEnumerable<(string Unit, Message Nodes)> ByUnit(UnitChange change) => Changes(change)
        .GroupBy(step => step.Unit, step => step.Node, StringComparer.Ordinal)
        .Select(nodes => (nodes.Key, Message.Join(ListStyle.And, nodes)));
}
