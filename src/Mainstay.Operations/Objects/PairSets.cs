using System.Xml.Linq;

namespace Mainstay.Operations.Objects;

/// <summary>
/// The names and values that an element has unconditionally. Sets with a rule and references to other sets or pairs
/// are no part of them, and stay as they are.
/// </summary>
/// <param name="owner">The element that holds the sets.</param>
/// <param name="kind">The name of the sets' element.</param>
internal sealed class PairSets(XElement owner, string kind)
{
    /// <summary>The id of a set that has to be made.</summary>
    public string NewSetId { get; init; } = $"{owner.Id()}-{kind}";

    /// <summary>
    /// The pairs that count: the first of each name, in the order in which the cluster reads the sets.
    /// </summary>
    public IEnumerable<XElement> Effective => Pairs.DistinctBy(NameOf, StringComparer.Ordinal);

    private IEnumerable<XElement> Sets =>
        SharedSettings.Sets(owner, kind).Where(set => set.Parent == owner && set.Element("rule") is null);

    private IEnumerable<XElement> Pairs => Sets.Elements("nvpair").Where(pair => pair.Attribute("id-ref") is null);

    /// <summary>The parameters of a resource, an operation, an alert or a node.</summary>
    public static PairSets Parameters(XElement owner) => new(owner, "instance_attributes");

    /// <summary>The meta attributes.</summary>
    public static PairSets Meta(XElement owner) => new(owner, "meta_attributes");

    /// <summary>The utilization.</summary>
    public static PairSets Utilization(XElement owner) => new(owner, "utilization");

    /// <summary>The name of a pair.</summary>
    public static string NameOf(XElement pair) => pair.Text("name") ?? "";

    /// <summary>The value of a pair.</summary>
    public static string ValueOf(XElement pair) => pair.Text("value") ?? "";

    /// <summary>The names and values; null if there are none.</summary>
    public Dictionary<string, string>? Read()
    {
        var values = Effective.ToDictionary(NameOf, ValueOf, StringComparer.Ordinal);
        return values.Count > 0 ? values : null;
    }

    /// <summary>Makes the names and values exactly these.</summary>
    public void Write(ObjectDraft draft, IReadOnlyDictionary<string, string>? values)
    {
        var present = Effective.ToDictionary(NameOf, StringComparer.Ordinal);
        foreach (var (name, value) in values?.AsEnumerable() ?? [])
        {
            if (value is null) throw DefinitionShape.HasNull(name);
            var pair = present.GetValueOrDefault(name);
            if (pair is null || ValueOf(pair) != value) Set(draft, name, value);
        }

        foreach (var name in present.Keys.Where(name => values?.ContainsKey(name) != true)) Remove(name);
    }

    /// <summary>Sets a value where it takes effect.</summary>
    public void Set(ObjectDraft draft, string name, string value)
    {
        RequireName(name);
        var pair = SharedSettings.TrySet(owner, kind, name, value, draft.Ids.Take)
            ?? Pairs.FirstOrDefault(present => NameOf(present) == name)
            ?? Add(draft, name);
        SetValue(pair, value);
        new ValueWish(kind, name, value).NoteOn(owner);
    }

    /// <summary>Gives a pair a value.</summary>
    public static void SetValue(XElement pair, string value)
    {
        if (ValueOf(pair) != value) pair.SetAttributeValue("value", value);
    }

    /// <summary>Adds a pair with an empty value.</summary>
    public XElement Add(ObjectDraft draft, string name)
    {
        RequireName(name);
        var set = Sets.FirstOrDefault();
        if (set is null)
        {
            set = draft.Part(kind, NewSetId);
            owner.Add(set);
        }

        var pair = NvSetEditor.Pair(set.Id(), name, "", draft.Ids);
        set.Add(pair);
        return pair;
    }

    /// <summary>Removes a name from all sets, so that no hidden value takes its place.</summary>
    public void Remove(string name)
    {
        foreach (var pair in Pairs.Where(pair => NameOf(pair) == name).ToList())
        {
            var set = pair.Parent!;
            pair.Remove();
            if (!set.Nodes().Any() && !IsReferredTo(set)) set.Remove();
        }

        new ValueWish(kind, name, Value: null).NoteOn(owner);
    }

    private static void RequireName(string name)
    {
        if (!string.IsNullOrWhiteSpace(name)) return;
        throw DefinitionShape.Invalid(Message.Of("definition-name-empty", "a value has an empty name"));
    }

    private static bool IsReferredTo(XElement set) => CibTree.Configuration(set.Document!).Descendants()
        .Any(element => element.Text("id-ref") == set.Id() || element.Text("reference") == set.Id());
}
