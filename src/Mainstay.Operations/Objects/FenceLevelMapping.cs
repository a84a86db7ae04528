using System.Globalization;
using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Fencing levels.</summary>
internal sealed class FenceLevelMapping : ObjectMapping<FenceLevelDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) => FencingLevelEdits.All(cib);

    /// <inheritdoc/>
    public override FenceLevelDefinition Read(XElement element) => new(
        int.TryParse(element.Text("index"), CultureInfo.InvariantCulture, out var index) ? index : 0,
        CibTree.LevelDevices(element),
        element.Text("target"),
        element.Text("target-pattern"),
        element.Text("target-attribute"),
        element.Text("target-value"));

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) =>
        draft.Add("fencing-topology", "fencing-level", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, FenceLevelDefinition definition)
    {
        DefinitionShape.RequireOneOf(
            ("node", definition.Node), ("nodePattern", definition.NodePattern), ("attribute", definition.Attribute));
        DefinitionShape.RequireOneOf(
            ("node", definition.Node), ("nodePattern", definition.NodePattern), ("value", definition.Value));
        var devices = DefinitionShape.Filled("devices", definition.Devices);
        DefinitionShape.RequireDistinct("devices", devices);
        element.SetText("index", definition.Index.ToString(CultureInfo.InvariantCulture));
        FencingLevelEdits.SetDevices(element, devices);
        var target = new FencingLevelTarget(
            definition.Node, definition.NodePattern, definition.Attribute, definition.Value);
        FencingLevelEdits.SetTarget(element, target);
    }
}
