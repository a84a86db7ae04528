using Mainstay.Agents;
using Mainstay.Operations.Health.Readiness.Probes;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Protection;

/// <summary>How a protected service differs from what a repetition of <c>protect</c> asks for.</summary>
/// <param name="present">The service.</param>
/// <param name="wish">The complete wish.</param>
/// <param name="members">The wanted members. Those that exist have their present ids.</param>
internal sealed class ServiceDifference(PresentService present, ProtectionWish wish, IReadOnlyList<NewPrimitive> members)
{
    public PresentService Present => present;

    /// <summary>The units that listen on the old address, and so need a restart.</summary>
    public IReadOnlyList<string> Restarted { get; set; } = [];

    public List<EffectiveResource> Removed => present.Members.FindAll(member => present.IsOwn(member) && !IsWanted(member.Id));

    public List<EffectiveResource> RemovedUnits => Removed.FindAll(member => PresentService.UnitOf(member) is not null);

    public bool ChangesAddress => wish.Address != present.Address;

    public bool ChangesCheck => members.FirstOrDefault(ServiceGroup.IsCheck) is { } check
        ? present.CheckMember?.Type != check.Agent.Type || check.Parameters.Any(IsOtherQuestion)
        : present.CheckMember is not null;

    /// <summary>Whether the check changes in more than the address that it follows.</summary>
    public bool ReplacesCheck => ChangesCheck && wish.Url != present.CheckAt(wish.Ip);

    public bool ChangesNodes => !present.Nodes.ToHashSet(StringComparer.Ordinal).SetEquals(wish.Nodes);

    public bool ChangesOrder => !members.Select(member => member.Id).Where(IsPresent)
        .SequenceEqual(present.Members.Select(member => member.Id).Where(IsWanted), StringComparer.Ordinal);

    /// <summary>Whether something has to start, stop or move. A change of the check or of a monitor is harmless.</summary>
    public bool ChangesParts => ChangesAddress || ChangesNodes || present.IsUnfinished || RemovedUnits.Count > 0
        || members.Any(member => !IsPresent(member.Id) && !ServiceGroup.IsCheck(member));

    public bool IsEmpty => !ChangesParts && !ChangesCheck && !ChangesOrder
        && present.Excluded.ToHashSet(StringComparer.Ordinal).SetEquals(wish.ExcludedUnits)
        && members.All(member => present.Counterpart(member) is not { } old || ProtectedUnits.HeldBy(old).SequenceEqual(HeldBy(member)));

    public static string[] HeldBy(NewPrimitive member) => ProtectedUnits.Split(member.Meta.GetValueOrDefault(ProtectedUnits.HeldMeta));

    /// <summary>Whether the running service is interrupted.</summary>
    public bool Interrupts(string? home) =>
        home is not null && (Restarted.Count > 0 || RemovedUnits.Count > 0 || Leaves(home) || (ChangesAddress && present.Ip is not null));

    /// <summary>Whether the new list of nodes lacks a node.</summary>
    public bool Leaves(string node) => ChangesNodes && wish.Nodes.Count > 0 && !wish.Nodes.Contains(node, StringComparer.Ordinal);

    /// <summary>The lines of the plan, apart from those about new units.</summary>
    public IEnumerable<Message> Describe(string? home)
    {
        if (present.IsUnfinished) yield return Message.Of("protect-plan-finish", "Finish the change that was interrupted.");
        if (ChangesAddress) yield return DescribeAddress();
        foreach (var unit in RemovedUnits.Select(PresentService.UnitOf))
        {
            yield return Message.Of("protect-plan-remove-unit", $"Stop {unit:unit}, and take it out of the group. It stays disabled.");
        }

        if (ReplacesCheck && present.CheckMember is not null)
        {
            yield return Message.Of("protect-plan-old-check", "Remove the present check.");
        }

        if (ChangesOrder && !present.IsUnfinished)
        {
            var units = members.Where(member => member.Agent.Standard == AgentStandard.Systemd).Select(member => member.Agent.Type);
            var order = Message.Join(ListStyle.And, units.Select(UnitDefinition.NameOf));
            yield return Message.Of("protect-plan-order", $"From now on, start {order:units} in this order.");
        }

        foreach (var unit in wish.ExcludedUnits.Except(present.Excluded.Concat(present.Units), StringComparer.Ordinal))
        {
            yield return Message.Of("protect-plan-exclude", $"Leave {unit:unit} outside the cluster.");
        }

        if (ChangesNodes)
        {
            yield return wish.Nodes.Count == 0
                ? Message.Of("protect-plan-all-nodes", "Allow the service on all nodes.")
                : Message.Of("protect-plan-nodes", $"Allow the service only on {Message.Join(ListStyle.And, wish.Nodes):nodes}.");
        }

        if (home is null) yield break;
        foreach (var unit in Restarted)
        {
            yield return Message.Of(
                "protect-plan-restart",
                $"Restart {unit:unit}, which listens on {present.Ip:address}. Its configuration must no longer name that address.");
        }

        if (Leaves(home)) yield return Message.Of("protect-plan-leave", $"Move the service away from {home:node}. This interrupts it.");
        else if (Restarted.Count == 0) yield return Message.Of("protect-plan-no-restart", "Nothing restarts.");
    }

    private Message DescribeAddress() => (present.Address, wish.Address) switch
    {
        (null, var added) => Message.Of("protect-plan-address", $"Add {added:address} to the node that runs the service."),
        (var old, null) => Message.Of("protect-plan-remove-address", $"Remove {old:address}. Its clients lose the service."),
        var (old, added) => Message.Of(
            "protect-plan-change-address", $"Replace {old:old} by {added:address}. Connections to the old address break."),
    };

    private bool IsOtherQuestion(KeyValuePair<string, string> parameter) =>
        parameter.Key != "connect_to" && present.CheckMember!.Parameter(parameter.Key) != parameter.Value;

    private bool IsWanted(string id) => members.Any(member => member.Id == id);

    private bool IsPresent(string id) => present.Members.Exists(member => member.Id == id);
}
