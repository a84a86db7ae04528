using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Primitives of the class <c>stonith</c>.</summary>
internal sealed class FenceDeviceMapping : ObjectMapping<FenceDeviceDefinition>
{
    private const string Prefix = "stonith:";

    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) => CibTree.Resources(cib).Where(CibTree.IsFenceDevice);

    /// <inheritdoc/>
    public override FenceDeviceDefinition Read(XElement element)
    {
        var primitive = ResourceMapping.ReadPrimitive(element);
        return new FenceDeviceDefinition(
            element.Text("type"), primitive.Parameters, primitive.Meta, primitive.Operations, primitive.Template,
            primitive.Description);
    }

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("resources", "primitive", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, FenceDeviceDefinition definition)
    {
        var agent = definition.Agent;
        if (agent is not null && !agent.StartsWith(Prefix, StringComparison.Ordinal)) agent = Prefix + agent;
        var primitive = new ResourceDefinition(
            agent, definition.Parameters, definition.Meta, definition.Operations, PairSets.Utilization(element).Read(),
            definition.Template, definition.Description);
        ResourceMapping.UpdatePrimitive(draft, element, primitive);
        if (CibTree.IsFenceDevice(element)) return;
        throw CommandFailure.Of(
            "definition-template-not-fence",
            $"'{definition.Template:value}' is not a {"template":option} of a fence device",
            ReportCategory.ValueInvalid);
    }

    /// <inheritdoc/>
    public override void Delete(ObjectDraft draft, XElement element) =>
        new ResourceRemoval(draft.Cib).Remove([element]);
}
