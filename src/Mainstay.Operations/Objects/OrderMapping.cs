using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Order constraints.</summary>
internal sealed class OrderMapping : ObjectMapping<OrderDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        CibTree.Configuration(cib).Elements("constraints").Elements("rsc_order");

    /// <inheritdoc/>
    public override OrderDefinition Read(XElement element) => new(
        element.Text("first"),
        element.Text("then"),
        ResourceSets.Read(element),
        element.Choice<OrderedAction>("first-action"),
        element.Choice<OrderedAction>("then-action"),
        element.Choice<OrderStrength>("kind"),
        element.Flag("symmetrical"));

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("constraints", "rsc_order", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, OrderDefinition definition)
    {
        DefinitionShape.RequireOneOf(("first", definition.First), ("sets", definition.Sets));
        DefinitionShape.RequireOneOf(("then", definition.Then), ("sets", definition.Sets));
        element.SetText("first", definition.First);
        element.SetText("then", definition.Then);
        element.SetChoice("first-action", definition.FirstAction);
        element.SetChoice("then-action", definition.ThenAction);

        // The score is the older way to say the kind, and the schema allows only one of them.
        if (definition.Kind is not null) element.SetText("score", null);
        element.SetChoice("kind", definition.Kind);
        element.SetFlag("symmetrical", definition.Symmetrical);
        ResourceSets.Write(draft, element, definition.Sets);
    }
}
