using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Configuration.Edits;

/// <summary>Commands write today's forms; the CIB may name an older schema.</summary>
public static class SchemaFit
{
    private static readonly CibSchema s_promotedRoles = new(3, 7);

    // Pacemaker 2.1 knows it too, so the way back stays open.
    private static readonly CibSchema s_sufficient = new(3, 9);

    /// <summary>Spells roles as the schema does, and names a newer schema where the change needs role.</summary>
    /// <returns>Whether the schema was changed.</returns>
    public static bool Apply(XDocument original, XDocument changed)
    {
        if (CibSchema.Find(changed.Root!.Text("validate-with")) is not { } schema
            || schema.CompareTo(s_sufficient) >= 0)
        {
            return false;
        }

        var asWritten = Copy(changed);
        SpellRoles(changed, schema);
        if (CheckChange(original, changed).Count == 0) return false;

        if (schema.Major < s_sufficient.Major && Errors(Raised(asWritten)).Count > 0) return false;
        changed.Root!.ReplaceWith(new XElement(Raised(asWritten).Root));
        return true;
    }

    /// <summary>Gives the roles their old names if the schema knows no others.</summary>
    public static void SpellRoles(XDocument cib, CibSchema schema)
    {
        if (schema.CompareTo(s_promotedRoles) >= 0) return;
        var roles = CibTree.Configuration(cib).Descendants().Attributes()
            .Where(role => role.Name.LocalName is "role" or "rsc-role" or "with-rsc-role")
            .Where(role => role.Value is "Promoted" or "Unpromoted").ToList();
        foreach (var role in roles) role.Value = role.Value == "Promoted" ? "Master" : "Slave";
    }

    /// <summary>What the schema has against a change of a CIB that was valid.</summary>
    public static List<Report> CheckChange(XDocument original, XDocument changed) =>
        Errors(Copy(changed)) is { Count: > 0 } errors && Errors(Copy(original)).Count == 0 ? errors : [];

    private static CibDocument Raised(CibDocument document)
    {
        var root = new XElement(document.Root);
        root.SetAttributeValue("validate-with", s_sufficient.Name);
        return CibDocument.FromRoot(root);
    }

    private static CibDocument Copy(XDocument cib) => CibDocument.FromRoot(new XElement(cib.Root!));

    private static List<Report> Errors(CibDocument document) =>
        [.. CibValidator.Validate(document).Where(problem => problem.Severity == CibSeverity.Error)
            .Select(problem => problem.ToReport())];
}
