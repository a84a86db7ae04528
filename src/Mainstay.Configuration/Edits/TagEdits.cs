using System.Xml.Linq;
using Mainstay.Configuration.Checks;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits tags.</summary>
public static class TagEdits
{
    /// <summary>The tags of a CIB.</summary>
    public static IEnumerable<XElement> All(XDocument cib) => CibTree.FindSection(cib, "tags")?.Elements("tag") ?? [];

    /// <summary>The ids that a tag names.</summary>
    public static IEnumerable<string> Members(XElement tag) => tag.Elements("obj_ref").Select(r => r.Id());

    /// <summary>Finds a tag, or fails.</summary>
    public static XElement Find(ICibDraft draft, string id) => All(draft.Cib).FirstOrDefault(t => t.Id() == id)
        ?? throw CommandFailure.Of(
            "tag-not-found",
            $"tag '{id:id}' does not exist{Suggestion.For(id, All(draft.Cib).Select(t => t.Id())):hint}",
            ReportCategory.NotFound);

    /// <summary>Adds a tag.</summary>
    public static void Create(ICibDraft draft, string id, IReadOnlyList<string> members)
    {
        CheckMembers(draft, members);
        draft.Ids.TakeNamed(id, "id");
        var tag = new XElement("tag", new XAttribute("id", id), members.Select(Reference));
        CibTree.Section(draft.Cib, "tags").Add(tag);
    }

    /// <summary>Removes a tag, unless a constraint names it.</summary>
    public static void Delete(ICibDraft draft, string id)
    {
        RequireUnused(draft.Cib, id);
        Find(draft, id).Remove();
    }

    /// <summary>Refuses the removal of a tag that a constraint names.</summary>
    public static void RequireUnused(XDocument cib, string id)
    {
        var constraints = ConstraintEdits.Mentioning(cib, id).Select(c => c.Id()).ToList();
        if (constraints.Count > 0)
        {
            throw CommandFailure.Of(
                "tag-in-constraints",
                $"Cannot remove tag '{id:id}' because it is referenced in constraints: "
                + $"{OptionNames.Quoted(constraints):constraints}");
        }
    }

    /// <summary>Adds members. With a position, members that the tag already has move there.</summary>
    public static void AddMembers(ICibDraft draft, XElement tag, IReadOnlyList<string> ids, MemberPosition? position)
    {
        CheckMembers(draft, ids);
        if (position is null)
        {
            Append(tag, ids);
            return;
        }

        var anchorId = position.Anchor;
        var anchor = tag.Elements("obj_ref").FirstOrDefault(member => member.Id() == anchorId)
            ?? throw CommandFailure.Of(
                "tag-anchor-unknown",
                $"Tag '{tag.Id():tag}' does not contain id: '{anchorId:member}'");
        if (ids.Contains(anchorId, StringComparer.Ordinal))
        {
            throw CommandFailure.Of("tag-member-beside-itself", $"Cannot put '{anchorId:member}' next to itself");
        }

        tag.Elements("obj_ref").Where(member => ids.Contains(member.Id(), StringComparer.Ordinal)).Remove();
        position.Insert(anchor, ids.Select(Reference));
    }

    /// <summary>Removes members, but not the last one.</summary>
    public static void RemoveMembers(XElement tag, IEnumerable<string> ids)
    {
        foreach (var id in ids)
        {
            var member = tag.Elements("obj_ref").FirstOrDefault(r => r.Id() == id)
                ?? throw CommandFailure.Of(
                    "tag-member-unknown",
                    $"Tag '{tag.Id():tag}' does not contain id: "
                    + $"'{id:member}'{Suggestion.For(id, Members(tag)):hint}");
            member.Remove();
        }

        if (!tag.Elements("obj_ref").Any())
        {
            throw CommandFailure.Of(
                "tag-would-be-empty",
                $"There would be no references left in the tag '{tag.Id():tag}': use 'tag delete'");
        }
    }

    private static void Append(XElement tag, IReadOnlyList<string> ids)
    {
        var present = ids.Intersect(Members(tag), StringComparer.Ordinal).ToList();
        if (present.Count > 0)
        {
            throw CommandFailure.Of(
                "tag-member-present",
                $"Cannot add reference already in the tag '{tag.Id():tag}': "
                + $"{OptionNames.Quoted(present):members}");
        }

        tag.Add(ids.Select(Reference));
    }

    private static void CheckMembers(ICibDraft draft, IReadOnlyList<string> ids)
    {
        var twice =
            ids.CountBy(id => id, StringComparer.Ordinal).Where(id => id.Value > 1).Select(id => id.Key).ToList();
        if (twice.Count > 0)
        {
            throw CommandFailure.Of(
                "tag-member-twice", $"Ids to add must be unique, duplicate ids: {OptionNames.Quoted(twice):members}");
        }

        foreach (var id in ids) draft.Resource(id);
    }

    private static XElement Reference(string id) => new("obj_ref", new XAttribute("id", id));
}
