using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Health;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Protection;

/// <summary>
/// The edits of a group that exists. The start of a member restarts all later ones, so a new part first starts in a second group
/// on the same node, the stage. It joins the service's group when it runs.
/// </summary>
internal sealed partial class ServiceGroup
{
    private const string TargetRole = "target-role";

    private XElement? Stage => CibTree.FindResource(Cib, StageOf(name));

    private XElement? CheckElement => Element!.Elements("primitive").FirstOrDefault(AddressChecks.IsCheck);

    public static string StageOf(string group) => $"{group}-new-parts";

    /// <summary>Keeps the group on its node, stops its check, and removes some units.</summary>
    public ServiceGroup BeginChange(string node, ProtectionWish wish, IEnumerable<EffectiveResource> removed)
    {
        Unpin();
        Pin(node, wish);
        if (CheckElement is { } check) SetOwn(check, EffectiveResource.MetaSet, TargetRole, "Stopped");
        RemoveMembers(removed.Select(member => member.Id));

        // A repetition after an interruption must still know the units that it is told to remove.
        var excluded = ProtectedUnits.Split(CibTree.Effective(Element!).Meta(ProtectedUnits.ExcludedMeta));
        Exclude(excluded.Union(wish.ExcludedUnits, StringComparer.Ordinal));
        AimCheck();
        return this;
    }

    /// <summary>Puts members on the stage. An address that exists gets its new value.</summary>
    public ServiceGroup StartBeside(string node, IReadOnlyList<NewPrimitive> members)
    {
        var elements = members.Select(Provide).ToList();
        elements.Remove();
        PutOnStage(node, elements);
        return this;
    }

    /// <summary>Takes back what <see cref="StartBeside"/> has done. The address stays on the stage, where it restarts alone.</summary>
    public ServiceGroup Withdraw(PresentService before)
    {
        var staged = Stage?.Elements("primitive").Select(CibTree.Id) ?? [];
        RemoveMembers(staged.Except(before.Members.Select(member => member.Id), StringComparer.Ordinal));
        if (before.AddressMember is { } address) SetAddress(CibTree.FindResource(Cib, address.Id)!, AddressParameters(before.Address!));
        Exclude(before.Excluded);
        return this;
    }

    /// <summary>Puts the members that <see cref="BeginChange"/> has removed on the stage, with all that has mentioned them.</summary>
    /// <param name="node">The node of the service.</param>
    /// <param name="removed">The members, as parts of the CIB from before the change.</param>
    public ServiceGroup Reinstate(string node, IReadOnlyList<EffectiveResource> removed)
    {
        PutOnStage(node, [.. removed.Select(member => new XElement(member.Element))]);
        var before = removed[0].Element.Document!;
        var after = new XDocument(before);
        new ResourceRemoval(after).Remove([.. removed.Select(member => CibTree.FindResource(after, member.Id)!)]);
        foreach (var section in new[] { "constraints", "tags", "acls" })
        {
            var earlier = CibTree.FindSection(before, section)?.Elements() ?? [];
            foreach (var holder in earlier.Where(holder => !XNode.DeepEquals(holder, Find(after, section, holder))))
            {
                if (Find(Cib, section, holder) is { } rest) rest.ReplaceWith(new XElement(holder));
                else CibTree.FindSection(Cib, section)?.Add(new XElement(holder));
            }
        }

        return this;

        static XElement? Find(XDocument cib, string section, XElement holder) =>
            CibTree.FindSection(cib, section)?.Elements(holder.Name).FirstOrDefault(other => other.Id() == holder.Id());
    }

    /// <summary>Moves the members from the stage into the group, in an order, and lets the group go.</summary>
    public ServiceGroup EndChange(IEnumerable<string> order)
    {
        var group = Element!;
        var members = order.Select(id => CibTree.FindResource(Cib, id)).OfType<XElement>().ToList();
        if (!members.SequenceEqual(group.Elements("primitive")))
        {
            members.Remove();
            group.Add(members);
        }

        if (Stage is { } stage) new ResourceRemoval(Cib).Remove([stage]);
        if (PinnedNode(Cib, name) is not null && CheckElement is { } check) SetOwn(check, EffectiveResource.MetaSet, TargetRole, null);
        Unpin();
        AimCheck();
        return this;
    }

    /// <summary>Makes the group what a plan wants.</summary>
    public ServiceGroup Change(ProtectionPlan plan, ServiceDifference difference)
    {
        foreach (var member in plan.Members) Provide(member);
        RemoveMembers(difference.Removed.Select(member => member.Id));
        var order = PresentService.Merge(plan.Members.Select(member => member.Id), difference.Present.Members.Select(member => member.Id));

        // A new address goes before the folders, which wait for their volume.
        var first = plan.Members[0].Id;
        var hasFolders = Element!.Elements("primitive").Any(IsFolder);
        EndChange(hasFolders && plan.HasLeadingMember ? order.OrderBy(id => id != first) : order);
        WatchProcesses(plan.WatchedProcesses);
        Exclude(plan.Wish.ExcludedUnits);
        if (!difference.ChangesNodes) return this;
        CibTree.FindById(Cib, $"{name}-{ProtectedUnits.NodesSuffix}")?.Remove();
        CibTree.FindById(Cib, $"{name}-{ProtectedUnits.MembersSuffix}")?.Remove();
        Limit(plan.Wish.Nodes);
        return this;
    }

    /// <summary>Lets the monitors of some units fail when no process is left. A changed monitor restarts nothing.</summary>
    public ServiceGroup WatchProcesses(IReadOnlyCollection<string> units)
    {
        var members = Element!.Elements("primitive")
            .Where(member => units.Contains(PresentService.UnitOf(CibTree.Effective(member)), StringComparer.Ordinal));
        foreach (var monitor in members.Elements("operations").Elements("op").Where(operation => operation.Text("name") == "monitor"))
        {
            SetOwn(monitor, EffectiveResource.ParameterSet, ProtectedUnits.NeedsProcess, "true");
        }

        return this;
    }

    private void PutOnStage(string node, List<XElement> members)
    {
        if (Stage is { } stage) stage.Add(members);
        else GroupEdits.Insert(this, StageOf(name), members, position: null);
        if (CibTree.FindById(Cib, $"{StageOf(name)}-here") is not null) return;
        AddRule(Rule(StageOf(name), "here", "#uname", "ne", node) with { Discovery = "never" });
    }

    private void Exclude(IEnumerable<string> units) =>
        SetOwn(Element!, EffectiveResource.MetaSet, ProtectedUnits.ExcludedMeta, string.Join(' ', units));

    private void Unpin()
    {
        CibTree.FindById(Cib, $"{name}-{PinSuffix}")?.Remove();
        if (Element is { } group && CibTree.FindById(Cib, DataPinId) is null) UnfinishedProtection.RemoveNote(group);
    }

    private void RemoveMembers(IEnumerable<string> ids) =>
        new ResourceRemoval(Cib).Remove([.. ids.Select(id => CibTree.FindResource(Cib, id)).OfType<XElement>()]);

    /// <summary>Creates a member, or sets what <c>protect</c> decides of it. All that an administrator has added stays.</summary>
    private XElement Provide(NewPrimitive wanted)
    {
        if (CibTree.FindResource(Cib, wanted.Id) is not { } member) return Add(wanted);
        if (wanted.Agent == AddressAgent) SetAddress(member, wanted.Parameters);
        if (wanted.Agent.Standard == AgentStandard.Systemd)
        {
            SetOwn(member, EffectiveResource.MetaSet, ProtectedUnits.HeldMeta, wanted.Meta.GetValueOrDefault(ProtectedUnits.HeldMeta));
        }

        if (!IsCheck(wanted)) return member;
        member.SetAttributeValue("type", wanted.Agent.Type);
        SetParameters(member, wanted.Parameters, "url", "command", "connect_to");
        return member;
    }

    private void SetAddress(XElement member, IReadOnlyDictionary<string, string> values) =>
        SetParameters(member, values, "ip", "cidr_netmask");

    private void SetParameters(XElement member, IReadOnlyDictionary<string, string> values, params string[] names)
    {
        foreach (var parameter in names) SetOwn(member, EffectiveResource.ParameterSet, parameter, values.GetValueOrDefault(parameter));
    }

    // A failure of the check restarts its container, and with it all later members.
    private void AimCheck()
    {
        var units = Element!.Elements("primitive").Where(member => member.Text("class") == "systemd");
        if (CheckElement is { } check) SetOwn(check, EffectiveResource.MetaSet, "container", units.FirstOrDefault()?.Id());
    }

    private void SetOwn(XElement owner, string kind, string setting, string? value)
    {
        if ((NvSetEditor.Value(owner, kind, setting) ?? "") == (value ?? "")) return;
        NvSetEditor.Set(owner, kind, [new(setting, value ?? "")], Ids);
    }
}
