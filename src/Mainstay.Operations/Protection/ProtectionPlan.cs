using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Resources;

namespace Mainstay.Operations.Protection;

/// <summary>What one node has of a service.</summary>
internal sealed record ServiceHost(string Name, ServiceSurvey Survey)
{
    /// <summary>The units that are no members of the group, such as the job of a timer. The survey has only the members.</summary>
    public IReadOnlyList<UnitFacts> Jobs { get; init; } = [];

    public bool RunsUnit => Survey.Units.Any(unit => unit.IsActive);

    public bool HoldsAddressOrDisk => Survey.Address == AddressUse.Additional || Survey.Mount == MountUse.Wanted;
}

/// <summary>The steps that are left until a service is protected.</summary>
/// <param name="Name">The id of the group.</param>
/// <param name="Wish">The wish, with the type of its file system.</param>
/// <param name="Hosts">The nodes that may run the service, and the one that runs it.</param>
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
    public ServiceUnits Units { get; init; } = ServiceUnits.None;

    /// <summary>What has to change; null if the service is not protected yet.</summary>
    public ServiceDifference? Difference { get; init; }

    public IEnumerable<NewPrimitive> NewMembers => Difference is { } difference
        ? Members.Where(member => difference.Present.Counterpart(member) is null)
        : Members.Skip(PresentCount);

    /// <summary>The units that would stay active after a crash, and whose monitors do not look for their processes yet.</summary>
    public List<string> WatchedProcesses =>
    [
        .. (Home?.Survey.Units ?? []).Where(unit => unit is { HidesCrash: true, HasProcess: true }).Select(unit => unit.Name)
            .Except(Difference?.Present.UnitsWithWatchedProcesses ?? [], StringComparer.Ordinal),
    ];

    /// <summary>Whether the cluster does not control the units yet.</summary>
    public bool AddsUnits => NewMembers.Any(member => member.Agent.Standard == AgentStandard.Systemd);

    /// <summary>Whether the first member is an address or an anchor, which the cluster must start before it adopts the units.</summary>
    public bool HasLeadingMember => Members[0].Agent != ServiceGroup.DiskAgent;

    public bool IsDone => !NewMembers.Any() && Difference is not { IsEmpty: false } && WatchedProcesses.Count == 0
        && !Enum.GetValues<UnitChange>().SelectMany(Changes).Any();

    /// <summary>The units that need a change on each node, in the order for a stop.</summary>
    public IEnumerable<(string Node, string Unit)> Changes(UnitChange change) =>
        from host in Hosts
        from unit in host.Survey.Units.Reverse().Concat(host.Jobs)
        where change switch
        {
            UnitChange.Disable => unit.IsEnabled && !IsEnabledOnlyForHolder(unit),
            UnitChange.Stop => unit.IsActive && Home is not null && host != Home,
            UnitChange.AddDropIn => unit is { IsActive: true, HasDropIn: false } && host == Home && !host.Jobs.Contains(unit),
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

        foreach (var line in DescribeUnits()) yield return line;
        if (Changes(UnitChange.AddDropIn).Any() && Difference is null)
        {
            yield return Message.Of("protect-plan-adopt", $"Adopt the service on {Home!.Name:node} without a restart.");
        }

        foreach (var (unit, nodes) in ByUnit(UnitChange.Stop))
        {
            yield return AddsUnits && Difference is null
                ? Message.Of("protect-plan-stop", $"Stop {unit:unit} on {nodes:nodes}. --from chooses the node that keeps it.")
                : Message.Of("protect-plan-stop-second", $"Stop {unit:unit} on {nodes:nodes}, where the cluster has not started it.");
        }

        foreach (var (unit, nodes) in ByUnit(UnitChange.Disable))
        {
            yield return Message.Of("protect-plan-disable", $"Disable {unit:unit} at boot on {nodes:nodes}.");
        }

        foreach (var line in Difference?.Describe(Home?.Name) ?? []) yield return line;
        if (Members.FirstOrDefault(ServiceGroup.IsCheck) is { } check && (Difference?.ReplacesCheck ?? NewMembers.Contains(check)))
        {
            yield return check.Agent == ServiceGroup.CommandAgent
                ? Message.Of("protect-plan-command", "Run the command as root every 10 s. Restart the service when it has failed for 20 s.")
                : Message.Of("protect-plan-check", "Restart the service whenever its URL has not answered for 20 s.");
        }

        if (PresentCount > 0) yield break;
        if (Wish.Ip is { } ip)
        {
            yield return Home?.Survey.Address == AddressUse.Additional
                ? Message.Of("protect-plan-take-address", $"Take over {ip:address}. Nothing else may add it, not even at boot.")
                : Message.Of("protect-plan-address", $"Add {ip:address} to the node that runs the service.");
        }

        if (Wish.Disk is { } disk)
        {
            yield return Message.Of("protect-plan-disk", $"Mount {disk.Device:device} on {disk.Directory:path}, on one node at a time.");
        }

        foreach (var line in ServiceDefaults.Explain(ServiceDefaults.MissingIn(cib).ContainsKey)) yield return line;
    }

    // Without that link, the holder would no longer start the unit.
    private bool IsEnabledOnlyForHolder(UnitFacts unit) =>
        unit.WantedBy is [_, ..] users
        && users.All(user => Units.Members.Contains(user, StringComparer.Ordinal) || Units.Jobs.Contains(user));

    private IEnumerable<Message> DescribeUnits()
    {
        var known = Difference?.Present.Held ?? [];
        foreach (var holder in Units.Members)
        {
            var held = Units.Held[holder].Except(known, StringComparer.Ordinal).ToLookup(Units.Members.Contains);
            known.AddRange(Units.Held[holder]);
            if (held[true].Any())
            {
                var workers = Message.Join(ListStyle.And, held[true]);
                yield return Message.Of("protect-plan-workers", $"Watch {workers:units}, which {holder:holder} starts.");
            }

            if (!held[false].Any()) continue;
            var jobs = Message.Join(ListStyle.And, held[false]);
            yield return Message.Of("protect-plan-jobs", $"Allow {jobs:units} only on the node of {holder:holder}, whose stop ends it.");
        }

        foreach (var unit in WatchedProcesses)
        {
            yield return Message.Of("protect-plan-processes", $"Count {unit:unit} as failed when its last process has ended.");
        }

        var newUnits = NewMembers.Select(member => UnitDefinition.NameOf(member.Agent.Type));
        if (!newUnits.Intersect(Units.Members, StringComparer.Ordinal).Any()) yield break;
        foreach (var unit in Units.Shared)
        {
            yield return Message.Of("protect-plan-shared", $"Leave {unit:unit} to each node. Name it too if it has to move.");
        }
    }

    private IEnumerable<(string Unit, Message Nodes)> ByUnit(UnitChange change) => Changes(change)
        .GroupBy(step => step.Unit, step => step.Node, StringComparer.Ordinal)
        .Select(nodes => (nodes.Key, Message.Join(ListStyle.And, nodes)));
}
