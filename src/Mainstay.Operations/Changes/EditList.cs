using Mainstay.Api;
using Mainstay.Operations.Local;
using Mainstay.Operations.Objects;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Changes;

/// <summary>Makes the typed edits of a change on its draft.</summary>
internal static class EditList
{
    /// <summary>Makes all edits, and then checks their result, so that an edit may refer to a later one.</summary>
    /// <returns>The warnings.</returns>
    /// <exception cref="ApiException">An edit or the result is refused.</exception>
    public static List<ApiReport> Apply(ApiSession session, IReadOnlyList<ObjectEdit> edits, DraftCib draft, bool isForced)
    {
        var before = draft.Cib;
        var edited = before;
        var warnings = new List<Report>();
        foreach (var edit in edits)
        {
            var objects = new ObjectDraft(edited) { KeepsMembers = edit.KeepMembers };
            ObjectRequest.For(edit.Kind, edit.Node ?? "").Apply(objects, edit);
            if (edit.Group is { } group) JoinGroup(objects, edit, group);
            MaskedValues.Restore(edited, objects.Cib);
            warnings.AddRange(objects.Warnings);
            edited = objects.Cib;
        }

        var reports = StrictChecks.Check(session, before, edited, isForced);
        draft.Write(before, edited);
        return [.. reports, .. StrictChecks.Accept(warnings)];
    }

    // Unlike a write of the whole group, this leaves the other members as they are.
    private static void JoinGroup(ObjectDraft draft, ObjectEdit edit, string name)
    {
        if (edit is not { Kind: DefinitionKind.Resource, Definition: not null })
        {
            throw DefinitionShape.Invalid(Message.Of(
                "edit-group-needs-resource", $"the edit of '{edit.Name:id}' writes no resource: remove its member 'group'"));
        }

        var groups = new GroupMapping();
        var group = groups.Find(draft.Cib, name) ?? groups.Create(draft, name);
        ContainerMembers.Adopt(draft, group, "primitive", edit.Name);
    }
}
