using System.Xml.Linq;
using Mainstay.Configuration.Checks;

namespace Mainstay.Configuration.Edits;

/// <summary>Puts primitives into groups and takes them out.</summary>
public static class GroupEdits
{
    /// <summary>Moves primitives into a group, which is made if it is missing. Groups that become empty go.</summary>
    public static void AddMembers(ICibDraft draft, string groupId, IReadOnlyList<string> ids, MemberPosition? position)
    {
        var members = ids.Select(id => Member(draft, id)).ToList();
        if (members.Distinct().Count() != members.Count)
        {
            var twice = ids.CountBy(id => id, StringComparer.Ordinal).Where(id => id.Value > 1).Select(id => id.Key);
            throw CommandFailure.Of(
                "group-members-repeated",
                $"resources specified more than once: {OptionNames.Quoted(twice):resources}");
        }

        var anchor = position?.Anchor;
        if (anchor is not null && members.Any(m => m.Id() == anchor))
        {
            throw CommandFailure.Of("group-anchor-is-member", $"Cannot put resource '{anchor:id}' next to itself");
        }

        if (anchor is null && members.Find(member => member.Parent!.Id() == groupId) is { } present)
        {
            draft.Emit(Report.Warning(
                "group-has-member",
                $"'{present.Id():id}' already exists in '{groupId:group}'",
                ReportCategory.AlreadyExists));
        }

        // The ids of the members count as taken, also while they stand nowhere.
        _ = draft.Ids;
        var formerGroups = members.Select(CibTree.Parent)
            .OfType<XElement>()
            .Where(parent => parent.Name == "group" && parent.Id() != groupId)
            .Distinct()
            .ToList();
        members.Remove();
        Insert(draft, groupId, members, position);
        foreach (var group in formerGroups.Where(group => !MembershipEdits.Members(group).Any()))
        {
            RemoveEmpty(draft, group);
        }
    }

    /// <summary>Takes members out of a group, or all if none is named. The group goes with its last member.</summary>
    public static void RemoveMembers(ICibDraft draft, string groupId, IReadOnlyList<string> ids)
    {
        var group = draft.Resource(groupId);
        if (group.Name != "group") throw NotAGroup(groupId);
        var members = group.Elements("primitive").ToList();
        var leaving = new List<XElement>();
        foreach (var id in ids)
        {
            leaving.Add(members.FirstOrDefault(m => m.Id() == id)
                ?? throw CommandFailure.Of(
                    "not-a-group-member",
                    $"'{id:id}' is not a member of group "
                    + $"'{groupId:group}'{Suggestion.For(id, members.Select(m => m.Id())):hint}"));
        }

        leaving = leaving.Count == 0 ? members : leaving;
        var outer = CibTree.Outermost(group);
        if (outer != group && leaving.Count > 1 && leaving.Count == members.Count)
        {
            throw CommandFailure.Of(
                "cloned-group-emptied",
                $"Cannot remove all resources from a cloned group '{groupId:id}': a clone holds one resource; "
                + $"use 'resource unclone' first");
        }

        // The last member of a cloned group stays in the clone.
        var isEmptied = members.TrueForAll(leaving.Contains);
        var destination = isEmptied ? group.Parent! : outer.Parent!;
        MembershipEdits.MoveTo(destination, [.. leaving.Distinct()]);
        if (isEmptied) DependantRemoval.Remove(draft, [group]);
    }

    /// <summary>Puts primitives that stand nowhere into a group, which is made if it is missing.</summary>
    public static void Insert(ICibDraft draft, string id, IReadOnlyList<XElement> members, MemberPosition? position)
    {
        if (CibTree.FindResource(draft.Cib, id) is not { } group)
        {
            if (position is not null) throw NoMember(id, position.Anchor, []);
            draft.Ids.TakeNamed(id, "group name");
            ResourceEdits.Add(draft, new XElement("group", new XAttribute("id", id), members));
            return;
        }

        if (group.Name != "group") throw NotAGroup(id);
        var present = MembershipEdits.Members(group).ToList();
        if (position is not null)
        {
            var anchor = present.Find(member => member.Id() == position.Anchor)
                ?? throw NoMember(id, position.Anchor, present.Select(member => member.Id()));
            position.Insert(anchor, members);
        }
        else if (present.Count > 0)
        {
            present[^1].AddAfterSelf(members);
        }
        else
        {
            group.Add(members);
        }
    }

    private static CommandFailure NotAGroup(string id) => CommandFailure.Of("not-a-group", $"'{id:id}' is not a group");

    private static CommandFailure NoMember(string group, string id, IEnumerable<string> members) =>
        CommandFailure.Of(
            "group-member-not-found",
            $"there is no resource '{id:id}' in the group '{group:group}'{Suggestion.For(id, members):hint}",
            ReportCategory.NotFound);

    private static XElement Member(ICibDraft draft, string id)
    {
        var resource = draft.Resource(id);
        if (resource.Name != "primitive")
        {
            throw CommandFailure.Of(
                "group-member-not-primitive",
                $"'{id:id}' is not a primitive: only primitives can be members of a group");
        }

        if (CibTree.IsFenceDevice(resource))
        {
            draft.Emit(Report.Warning(
                "fence-device-in-group", $"'{id:id}' is a stonith resource: it does not belong in a group"));
        }

        if (CibTree.Parent(resource) is { } parent && (CibTree.IsClone(parent) || parent.Name == "bundle"))
        {
            throw CommandFailure.Of(
                "group-member-has-parent",
                $"'{id:id}' cannot be put into a group because its parent is a {parent.Name.LocalName:kind} "
                + $"resource");
        }

        return resource;
    }

    private static void RemoveEmpty(ICibDraft draft, XElement group)
    {
        var constraints = ConstraintEdits.Mentioning(draft.Cib, group.Id()).Select(c => c.Id()).ToList();
        if (constraints.Count > 0)
        {
            throw CommandFailure.Of(
                "emptied-group-constrained",
                $"Cannot remove group '{group.Id():id}', which becomes empty, because constraints refer to it: "
                + $"{OptionNames.Quoted(constraints):constraints}; remove them with 'constraint delete' first");
        }

        ResourceRemoval.RemoveElement(group);
    }
}
