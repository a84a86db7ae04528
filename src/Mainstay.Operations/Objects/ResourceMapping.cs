using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Primitives other than fence devices, also those inside groups, clones and bundles.</summary>
internal sealed class ResourceMapping : ObjectMapping<ResourceDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        CibTree.Resources(cib).Where(element => element.Name == "primitive" && !CibTree.IsFenceDevice(element));

    /// <inheritdoc/>
    public override ResourceDefinition Read(XElement element) => ReadPrimitive(element);

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("resources", "primitive", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, ResourceDefinition definition)
    {
        UpdatePrimitive(draft, element, definition);
        if (!CibTree.IsFenceDevice(element)) return;
        throw CommandFailure.Of(
            "definition-is-fence-device",
            $"'{element.Id():id}' would be a fence device: write it below /configuration/fence-devices",
            ReportCategory.ValueInvalid);
    }

    /// <inheritdoc/>
    public override void Delete(ObjectDraft draft, XElement element) =>
        new ResourceRemoval(draft.Cib).Remove([element]);

    /// <summary>The definition of any primitive.</summary>
    public static ResourceDefinition ReadPrimitive(XElement primitive) => new(
        AgentOf(primitive),
        PairSets.Parameters(primitive).Read(),
        PairSets.Meta(primitive).Read(),
        OperationList.Read(primitive),
        PairSets.Utilization(primitive).Read(),
        primitive.Text("template"),
        primitive.Text("description"))
    {
        Id = primitive.Id(),
    };

    /// <summary>Gives any primitive a definition.</summary>
    public static void UpdatePrimitive(ObjectDraft draft, XElement primitive, ResourceDefinition definition)
    {
        DefinitionShape.RequireOneOf(("agent", definition.Agent), ("template", definition.Template));
        if (definition.Agent != AgentOf(primitive)) SetAgent(primitive, definition.Agent);
        primitive.SetText("template", definition.Template);
        primitive.SetText("description", definition.Description);
        PairSets.Parameters(primitive).Write(draft, definition.Parameters);
        PairSets.Meta(primitive).Write(draft, definition.Meta);
        OperationList.Write(draft, primitive, definition.Operations);
        PairSets.Utilization(primitive).Write(draft, definition.Utilization);
    }

    private static string? AgentOf(XElement primitive)
    {
        if (primitive.Text("class") is not { } standard) return null;
        var provider = standard == "ocf" ? primitive.Text("provider") + ":" : "";
        return $"{standard}:{provider}{primitive.Text("type")}";
    }

    private static void SetAgent(XElement primitive, string? name)
    {
        AgentId? agent = null;
        if (name is not null && (!AgentId.TryParse(name, out agent) || agent.Standard == AgentStandard.Unknown))
        {
            throw CommandFailure.Of(
                "definition-agent-invalid",
                $"'{name:value}' is not the full name of an {"agent":option}: write it like ocf:heartbeat:IPaddr2 or systemd:nginx",
                ReportCategory.ValueInvalid);
        }

        primitive.SetText("class", agent is null ? null : AgentId.StandardName(agent.Standard));
        primitive.SetText("provider", agent is { Provider.Length: > 0 } ? agent.Provider : null);
        primitive.SetText("type", agent?.Type);
    }
}
