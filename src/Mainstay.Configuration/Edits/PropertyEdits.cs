using System.Xml.Linq;
using ClusterOptions = Mainstay.Cib.ClusterOptions;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits the properties of the cluster.</summary>
public static class PropertyEdits
{
    /// <summary>The id of the set that the cluster reads before all others.</summary>
    public const string SetId = "cib-bootstrap-options";

    /// <summary>The name of the sets' element.</summary>
    public const string SetKind = "cluster_property_set";

    // Ids of pairs show the first characters of a long option name (observed with pcs 0.11.5).
    private const int IdNameLengthMax = 20;

    /// <summary>
    /// Sets a property where it takes effect, also under the new name if that overrides the given one. An empty value removes
    /// only the given name, so that an administrator can go over from one name to the other.
    /// </summary>
    public static void Set(ICibDraft draft, string name, string value)
    {
        var first = FirstSet(draft);
        var section = first.Parent!;
        if (value.Length == 0)
        {
            NvSetEditor.Set(section, SetKind, [new(name, "")], draft.Ids);
            return;
        }

        Write(draft, first, name, value);
        if (OverridingName(section, name) is { } newName) Write(draft, first, newName, value);
        new ValueWish(SetKind, name, value).NoteOn(section);
    }

    /// <summary>The new name of a property, if the section has a value under it that overrides the given old name.</summary>
    public static string? OverridingName(XElement section, string name) =>
        ClusterOptions.Find(name) is { } option && option.Name != name
        && SharedSettings.Named(section, SetKind, option.Name).Exists(setting => !setting.IsConditional)
            ? option.Name
            : null;

    // pcs lists only the first set, so a value goes there if that set takes precedence.
    private static void Write(ICibDraft draft, XElement first, string name, string value)
    {
        var settings = SharedSettings.Named(first.Parent!, SetKind, name);
        var isMain = first.Id() == SetId && first.Element("rule") is null;
        if (!isMain && SharedSettings.TrySet(first.Parent!, SetKind, name, value, draft.Ids.Take) is not null) return;
        var existing = settings.Find(setting => setting.Set == first);
        if (existing is null) first.Add(Pair(draft, first, name, value));
        else if (existing.Entry == existing.Source) existing.Entry.SetAttributeValue("value", value);
        else existing.Entry.ReplaceWith(Pair(draft, first, name, value));
    }

    private static XElement FirstSet(ICibDraft draft)
    {
        var section = CibTree.Section(draft.Cib, "crm_config");
        if (NvSetEditor.Find(section, SetKind) is { } found)
        {
            return found;
        }

        var made = new XElement(SetKind, new XAttribute("id", draft.Ids.Take(SetId)));
        section.Add(made);
        return made;
    }

    private static XElement Pair(ICibDraft draft, XElement set, string name, string value)
    {
        var shortName = name.Length > IdNameLengthMax ? name[..IdNameLengthMax] : name;
        var pair = NvSetEditor.Pair(set.Id(), shortName, value, draft.Ids);
        pair.SetAttributeValue("name", name);
        return pair;
    }
}
