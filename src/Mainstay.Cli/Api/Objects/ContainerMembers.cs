using System.Xml.Linq;

namespace Mainstay.Cli.Api.Objects;

/// <summary>The members of groups and clones.</summary>
internal static class ContainerMembers
{
    /// <summary>The members in their order.</summary>
    public static IEnumerable<XElement> Of(XElement container) => container.Elements().Where(CibTree.IsResource);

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

        member.Remove();
        container.Add(member);
        return member;
    }

    /// <summary>Puts members into their order, and deletes or releases all others.</summary>
    public static void Arrange(ObjectDraft draft, XElement container, IReadOnlyList<XElement> members)
    {
        var leaving = Of(container).Except(members).ToList();
        if (draft.KeepsMembers)
        {
            leaving.ForEach(ObjectDraft.Release);

            // A group whose members were all adopted by its clone has nothing left to keep.
            leaving.RemoveAll(member => member.Name != "group" || Of(member).Any());
        }

        if (leaving.Count > 0) new ResourceRemoval(draft.Cib).Remove(leaving);
        if (Of(container).SequenceEqual(members)) return;
        foreach (var member in members)
        {
            member.Remove();
            container.Add(member);
        }
    }

    /// <summary>Deletes a container with its members, or without them.</summary>
    public static void Delete(ObjectDraft draft, XElement container)
    {
        if (draft.KeepsMembers) Of(container).ToList().ForEach(ObjectDraft.Release);
        new ResourceRemoval(draft.Cib).Remove([container]);
    }
}
