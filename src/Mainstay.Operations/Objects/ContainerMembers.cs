using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Objects;

/// <summary>The members of groups and clones.</summary>
internal static class ContainerMembers
{
    /// <summary>
    /// The member of a name. A resource that stands alone, or elsewhere in the same outermost container, is moved in.
    /// A resource that does not exist is made.
    /// </summary>
    /// <exception cref="CommandFailure">The resource belongs to another container.</exception>
    public static XElement Adopt(ObjectDraft draft, XElement container, string kind, string? id)
    {
        var name = DefinitionShape.Required("id", id);
        var member = CibTree.FindResource(draft.Cib, name);
        if (member is null || member.Name != kind)
        {
            member = draft.Named(kind, name);
            container.Add(member);
        }

        if (member.Parent == container) return member;
        if (CibTree.Parent(member) is { } other && CibTree.Outermost(other) != CibTree.Outermost(container))
        {
            throw CommandFailure.Of(
                "definition-member-taken",
                $"'{name:id}' is a member of '{other.Id():container}': take it out there first, with keepMembers=true",
                ReportCategory.AlreadyExists);
        }

        MembershipEdits.MoveTo(container, [member]);
        return member;
    }

    /// <summary>Puts members into their order, and deletes or releases all others.</summary>
    public static void Arrange(ObjectDraft draft, XElement container, IReadOnlyList<XElement> members)
    {
        var leaving = MembershipEdits.Members(container).Except(members).ToList();
        if (draft.KeepsMembers)
        {
            leaving.ForEach(member => Release(draft, member));

            // A group whose members were all adopted by its clone has nothing left to keep.
            leaving.RemoveAll(member => member.Name != "group" || MembershipEdits.Members(member).Any());
        }

        if (leaving.Count > 0) new ResourceRemoval(draft.Cib).Remove(leaving);
        if (!MembershipEdits.Members(container).SequenceEqual(members)) MembershipEdits.MoveTo(container, members);
    }

    /// <summary>Deletes a container with its members, or without them.</summary>
    public static void Delete(ObjectDraft draft, XElement container)
    {
        if (draft.KeepsMembers)
        {
            foreach (var member in MembershipEdits.Members(container).ToList()) Release(draft, member);
        }

        new ResourceRemoval(draft.Cib).Remove([container]);
    }

    private static void Release(ObjectDraft draft, XElement member)
    {
        MembershipEdits.Release(member);
        if (member.Name == "group" && !MembershipEdits.Members(member).Any()) return;

        // The containers count as they were, because a PUT has already replaced their meta attributes.
        if (CibTree.FindResource(draft.Before, CibTree.Id(member)) is not { } old) return;
        var containers = old.Ancestors().Where(CibTree.IsResource).ToList();
        KeepRestraints(draft, member, containers);
        if (ConstraintsOf(draft.Before, containers) is not { Count: > 0 } lost) return;
        draft.Warnings.Add(Report.Warning(
            "member-loses-constraints",
            $"'{CibTree.Id(member):id}' leaves its group or clone, so these constraints no longer apply to it: "
            + $"{Message.Join(ListStyle.Commas, lost):constraints}"));
    }

    // A member inherits a value from the nearest container that has one, unless it has its own.
    private static void KeepRestraints(ObjectDraft draft, XElement member, List<XElement> containers)
    {
        var meta = PairSets.Meta(member);
        var inherited = containers.SelectMany(container => PairSets.Meta(container.Effective().ToXml()).Effective)
            .DistinctBy(PairSets.NameOf, StringComparer.Ordinal);
        foreach (var pair in inherited.Where(IsRestraint))
        {
            var name = PairSets.NameOf(pair);
            if (PairSets.Meta(member.Effective().ToXml()).Read()?.ContainsKey(name) == true) continue;
            PairSets.SetValue(meta.Add(draft, name), PairSets.ValueOf(pair));
        }
    }

    private static bool IsRestraint(XElement pair) => PairSets.NameOf(pair) switch
    {
        "target-role" => PairSets.ValueOf(pair).Equals("Stopped", StringComparison.OrdinalIgnoreCase),
        "is-managed" => CibBoolean.Parse(PairSets.ValueOf(pair)) == false,
        "maintenance" => CibBoolean.Parse(PairSets.ValueOf(pair)) == true,
        _ => false,
    };

    private static List<string> ConstraintsOf(XDocument cib, List<XElement> containers)
    {
        var configuration = CibTree.Configuration(cib);
        var ids = containers.Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var tags = configuration.Elements("tags").Elements()
            .Where(tag => tag.Elements("obj_ref").Select(CibTree.Id).Any(ids.Contains)).ToList();
        ids.UnionWith(tags.Select(CibTree.Id));
        var constraints = configuration.Elements("constraints").Elements()
            .Where(constraint => CibTree.ResourceReferences(constraint).Any(side => ids.Contains(side.Value)));
        return [.. constraints.Select(CibTree.Id)];
    }
}
