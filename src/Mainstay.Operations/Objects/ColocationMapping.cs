using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Colocation constraints.</summary>
internal sealed class ColocationMapping : ObjectMapping<ColocationDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        CibTree.Configuration(cib).Elements("constraints").Elements("rsc_colocation");

    /// <inheritdoc/>
    public override ColocationDefinition Read(XElement element) => new(
        element.Text("rsc"),
        element.Text("with-rsc"),
        ResourceSets.Read(element),
        element.Text("score"),
        element.Choice<DefinedRole>("rsc-role"),
        element.Choice<DefinedRole>("with-rsc-role"),
        element.Text("node-attribute"));

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("constraints", "rsc_colocation", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, ColocationDefinition definition)
    {
        DefinitionShape.RequireOneOf(("resource", definition.Resource), ("sets", definition.Sets));
        DefinitionShape.RequireOneOf(("withResource", definition.WithResource), ("sets", definition.Sets));

        // A colocation without a score has no effect, so a new one needs a score.
        var isNew = element.Attribute("rsc") is null && !element.HasElements;
        var hasScoredSet = definition.Sets?.Any(set => set?.Score is not null) == true;
        if (!hasScoredSet && (isNew || element.Attribute("score") is not null))
        {
            DefinitionShape.Required("score", definition.Score);
        }

        element.SetText("rsc", definition.Resource);
        element.SetText("with-rsc", definition.WithResource);
        element.SetText("score", definition.Score);
        element.SetChoice("rsc-role", definition.Role);
        element.SetChoice("with-rsc-role", definition.WithRole);
        element.SetText("node-attribute", definition.NodeAttribute);
        ResourceSets.Write(draft, element, definition.Sets);
    }
}
