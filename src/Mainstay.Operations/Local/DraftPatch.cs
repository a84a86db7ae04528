using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>Turns the edits of a draft into a patch that also fits a CIB which others have changed meanwhile.</summary>
public static class DraftPatch
{
    private const string Schema = "validate-with";

    // Each tool that writes a draft changes these, so a difference in them is no edit.
    private static readonly string[] s_bookkeeping =
        ["epoch", "num_updates", "crm_feature_set", "cib-last-written", "update-origin", "update-client", "update-user"];

    /// <summary>Returns null if the draft has no edits.</summary>
    /// <param name="original">The root of the copy from which the draft was made.</param>
    /// <param name="draft">The root of the draft.</param>
    /// <param name="present">The root of the CIB that gets the patch.</param>
    public static XElement? Create(XElement original, XElement draft, XElement present)
    {
        // A patch replaces all attributes of an element. Those of the draft's root would set the version back.
        var source = new XElement(original.Name, present.Attributes(), original.Nodes());
        var target = new XElement(draft.Name, present.Attributes(), draft.Nodes());
        var names = original.Attributes().Concat(draft.Attributes()).Select(attribute => attribute.Name.LocalName);
        foreach (var name in names.Except(s_bookkeeping, StringComparer.Ordinal))
        {
            if (original.Text(name) == draft.Text(name)) continue;
            if (name == Schema && HasLaterSchema(present, original) && HasLaterSchema(present, draft)) continue;
            target.SetAttributeValue(name, draft.Text(name));
        }

        return CibPatchset.Create(source, target, new CibPatchsetOptions { WithVersion = false });
    }

    private static bool HasLaterSchema(XElement cib, XElement other) =>
        CibSchema.Find(cib.Text(Schema)) is { } schema
        && CibSchema.Find(other.Text(Schema)) is { } otherSchema
        && schema.CompareTo(otherSchema) > 0;
}
