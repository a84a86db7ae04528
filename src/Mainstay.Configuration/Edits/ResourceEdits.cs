using System.Xml.Linq;
using Mainstay.Agents;

namespace Mainstay.Configuration.Edits;

/// <summary>Adds resources and sets their values. An empty value removes its name.</summary>
public static class ResourceEdits
{
    /// <summary>Takes the id of a new primitive, or fails if it is malformed or in use.</summary>
    public static void ReserveId(ICibDraft draft, string id, AgentId agent) =>
        draft.Ids.TakeNamed(id, agent.Standard == AgentStandard.Stonith ? "stonith name" : "resource name");

    /// <summary>Adds a new resource that stands alone.</summary>
    public static void Add(ICibDraft draft, XElement resource) => CibTree.Section(draft.Cib, "resources").Add(resource);

    /// <summary>Sets parameters of the agent.</summary>
    public static void SetParameters(ICibDraft draft, XElement primitive, IReadOnlyDictionary<string, string> values)
    {
        var address = AddressChecks.AddressOf(primitive);
        NvSetEditor.Set(primitive, "instance_attributes", values, draft.Ids);
        if (address is not null) AddressChecks.Follow(draft, primitive, address);
    }

    /// <summary>Sets meta attributes. A hold of a container also reaches the members that have a value of their own.</summary>
    public static void SetMeta(ICibDraft draft, XElement resource, IEnumerable<KeyValuePair<string, string>> values)
    {
        foreach (var (name, value) in values)
        {
            NvSetEditor.Set(resource, "meta_attributes", [new(name, value)], draft.Ids);
            ResourceStateEdits.ExtendToMembers(resource, name, value, draft.Ids);
        }
    }

    /// <summary>Sets how much of a node's capacity the resource uses.</summary>
    public static void SetUtilization(ICibDraft draft, XElement resource, IReadOnlyDictionary<string, string> values) =>
        NvSetEditor.Set(resource, "utilization", values, draft.Ids);
}
