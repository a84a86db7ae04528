using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Resource templates, from which primitives inherit their agent and their settings.</summary>
internal sealed class TemplateMapping : ObjectMapping<ResourceDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        CibTree.Configuration(cib).Elements("resources").Elements("template");

    /// <inheritdoc/>
    public override ResourceDefinition Read(XElement element) => ResourceMapping.ReadPrimitive(element);

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("resources", "template", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, ResourceDefinition definition)
    {
        DefinitionShape.Required("agent", definition.Agent);
        ResourceMapping.UpdatePrimitive(draft, element, definition);
    }

    /// <inheritdoc/>
    public override void Delete(ObjectDraft draft, XElement element)
    {
        var users = CibTree.Resources(draft.Cib).Where(resource => resource.Text("template") == element.Id()).ToList();
        if (users.Count > 0)
        {
            var names = Message.Join(ListStyle.And, users.Select(CibTree.Id));
            throw CommandFailure.Of(
                "template-still-used",
                $"'{element.Id():id}' is the template of {names:resources}: change or delete those first");
        }

        draft.Remove(element);
    }
}
