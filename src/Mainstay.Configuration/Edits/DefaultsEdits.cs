using System.Xml.Linq;
using Mainstay.Configuration.Checks;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits the sets in the sections <c>rsc_defaults</c> and <c>op_defaults</c>.</summary>
public static class DefaultsEdits
{
    private const string Meta = "meta_attributes";

    /// <summary>The id of a set for which the user has named none.</summary>
    public static string UsualSetId(string section) => $"{section}-meta_attributes";

    /// <summary>Finds a set, or fails.</summary>
    public static XElement Find(ICibDraft draft, string section, string id)
    {
        var sets = CibTree.FindSection(draft.Cib, section)?.Elements("meta_attributes").ToList() ?? [];
        return sets.FirstOrDefault(s => s.Id() == id)
            ?? throw CommandFailure.Of(
                "defaults-set-not-found",
                $"Specified options set '{id:id}' does not "
                + $"exist{Suggestion.For(id, sets.Select(s => s.Id())):hint}",
                ReportCategory.NotFound);
    }

    /// <summary>Sets values in the only set of a section. An empty value removes its name.</summary>
    public static void Update(ICibDraft draft, string section, IReadOnlyDictionary<string, string> values)
    {
        var owner = CibTree.Section(draft.Cib, section);
        var sets = owner.Elements("meta_attributes").Count();
        if (sets > 1)
        {
            throw CommandFailure.Of(
                "defaults-ambiguous",
                $"Several sets of defaults exist; 'defaults update' works on one: use 'defaults set update "
                + $"SETID', sets are: "
                + $"{OptionNames.Quoted(owner.Elements("meta_attributes").Select(m => m.Id())):sets}");
        }

        if (NvSetEditor.Find(owner, Meta) is not { } only || only.Element("rule") is null)
        {
            NvSetEditor.Set(owner, Meta, values, draft.Ids, UsualSetId(section));
            return;
        }

        UpdateSet(draft, only, values);
        NoteWishes(owner, values);
    }

    /// <summary>Adds a set.</summary>
    public static void CreateSet(ICibDraft draft, string section, NewDefaultsSet wanted)
    {
        var id = draft.Ids.TakeNamedOr(wanted.Id, UsualSetId(section), "id");
        var set = new XElement("meta_attributes", new XAttribute("id", id));
        set.SetAttributeValue("score", wanted.Score);
        if (wanted.Rule is { } buildRule)
        {
            var ruleId = draft.Ids.Take(id + "-rule");
            set.Add(buildRule(ruleId, draft.Ids));
        }

        foreach (var (name, value) in wanted.Values)
        {
            set.Add(NvSetEditor.Pair(id, name, value, draft.Ids));
        }

        CibTree.Section(draft.Cib, section).Add(set);
        if (wanted.Rule is null) NoteWishes(set.Parent!, wanted.Values);
    }

    /// <summary>Sets values in a set. An empty value removes its name.</summary>
    public static void UpdateSet(ICibDraft draft, XElement set, IReadOnlyDictionary<string, string> values)
    {
        foreach (var (name, value) in values)
        {
            var present = set.Elements("nvpair").Where(pair => pair.Text("name") == name).ToList();
            if (value.Length == 0) present.Remove();
            else if (present.Count > 0) present.ForEach(pair => pair.SetAttributeValue("value", value));
            else set.Add(NvSetEditor.Pair(set.Id(), name, value, draft.Ids));
        }

        // Who names a set with a rule knows that its values do not always apply.
        if (set.Element("rule") is null) NoteWishes(set.Parent!, values);
    }

    /// <summary>Removes a set.</summary>
    public static void DeleteSet(ICibDraft draft, string section, string id) => Find(draft, section, id).Remove();

    private static void NoteWishes(XElement section, IEnumerable<KeyValuePair<string, string>> values)
    {
        foreach (var (name, value) in values) new ValueWish(Meta, name, value.Length == 0 ? null : value).NoteOn(section);
    }
}
