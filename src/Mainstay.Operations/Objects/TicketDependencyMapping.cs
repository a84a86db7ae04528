using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Ticket constraints.</summary>
internal sealed class TicketDependencyMapping : ObjectMapping<TicketDependencyDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        CibTree.Configuration(cib).Elements("constraints").Elements("rsc_ticket");

    /// <inheritdoc/>
    public override TicketDependencyDefinition Read(XElement element) => new(
        element.Text("ticket") ?? "",
        element.Text("rsc"),
        ResourceSets.Read(element),
        element.Choice<DefinedRole>("rsc-role"),
        element.Choice<TicketLossResponse>("loss-policy"));

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("constraints", "rsc_ticket", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, TicketDependencyDefinition definition)
    {
        DefinitionShape.RequireOneOf(("resource", definition.Resource), ("sets", definition.Sets));
        element.SetText("ticket", definition.Ticket);
        element.SetText("rsc", definition.Resource);
        element.SetChoice("rsc-role", definition.Role);
        element.SetChoice("loss-policy", definition.LossPolicy);
        ResourceSets.Write(draft, element, definition.Sets);
    }
}
