using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Single names and values: cluster properties, defaults and the attributes of a node.</summary>
/// <param name="section">The section of the configuration that holds them.</param>
/// <param name="setsOf">Finds the sets in that section.</param>
internal sealed class SettingMapping(string section, Func<XElement, PairSets> setsOf) : ObjectMapping<SettingDefinition>
{
    /// <summary>The cluster properties.</summary>
    public static SettingMapping Properties => new(
        "crm_config", owner => new PairSets(owner, "cluster_property_set") { NewSetId = PropertyEdits.SetId })
    {
        IsForProperties = true,
    };

    private bool IsForProperties { get; init; }

    /// <summary>The defaults in the section <c>rsc_defaults</c> or <c>op_defaults</c>.</summary>
    public static SettingMapping Defaults(string section) => new(
        section, owner => new PairSets(owner, "meta_attributes") { NewSetId = DefaultsEdits.UsualSetId(section) });

    /// <summary>The permanent attributes of a node.</summary>
    public static SettingMapping NodeAttributes(string name) => new("nodes", nodes =>
    {
        var node = (nodes.Document is { } cib ? NodeSection.Find(cib, name) : null)
            ?? throw new ApiException(ApiCodes.NotFound, Message.Of(
                "api-node-not-found", $"there is no node '{name:id}'"));
        return new PairSets(node, "instance_attributes") { NewSetId = NodeEdits.UsualSetId(node) };
    });

    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        setsOf(CibTree.FindSection(cib, section) ?? new XElement(section)).Effective;

    /// <inheritdoc/>
    public override string NameOf(XElement element) => PairSets.NameOf(element);

    /// <inheritdoc/>
    public override SettingDefinition Read(XElement element) => new(PairSets.ValueOf(element));

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name)
    {
        var pair = setsOf(CibTree.Section(draft.Cib, section)).Add(draft, name);
        if (pair.Ancestors("node").FirstOrDefault() is { } node) NodeSection.Keep(draft.Cib, node);
        return pair;
    }

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, SettingDefinition definition)
    {
        if (PairSets.ValueOf(element) != definition.Value) RefuseReadOnly(element);
        setsOf(CibTree.Section(draft.Cib, section)).Set(draft, NameOf(element), definition.Value);

        // A new pair may have had to go into another set.
        if (element.Text("value") == "" && definition.Value.Length > 0) element.Remove();
    }

    /// <inheritdoc/>
    public override void Delete(ObjectDraft draft, XElement element)
    {
        RefuseReadOnly(element);
        setsOf(CibTree.Section(draft.Cib, section)).Remove(NameOf(element));
    }

    private void RefuseReadOnly(XElement pair)
    {
        if (IsForProperties && PropertyChecks.CheckWritable(NameOf(pair)) is { } refusal)
        {
            throw new CommandFailure(refusal);
        }
    }
}
