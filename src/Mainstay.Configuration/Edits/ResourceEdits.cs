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
    public static void SetParameters(ICibDraft draft, XElement primitive, IReadOnlyDictionary<string, string> values) =>
        Set(draft, primitive, "instance_attributes", [.. values]);

    /// <summary>Sets meta attributes.</summary>
    public static void SetMeta(ICibDraft draft, XElement resource, IEnumerable<KeyValuePair<string, string>> values) =>
        Set(draft, resource, "meta_attributes", [.. values]);

    /// <summary>Sets how much of a node's capacity the resource uses.</summary>
    public static void SetUtilization(ICibDraft draft, XElement resource, IReadOnlyDictionary<string, string> values) =>
        Set(draft, resource, "utilization", [.. values]);

    private static void Set(ICibDraft draft, XElement resource, string kind, List<KeyValuePair<string, string>> values)
    {
        NvSetEditor.Set(resource, kind, values, draft.Ids);
        foreach (var (name, _) in values.Where(pair => pair.Value.Length == 0))
        {
            if (SharedSettings.Named(resource, kind, name) is [var remaining, ..] && !remaining.IsWrittenIn(resource))
            {
                draft.Emit(SharedSettings.Inherited(resource, name, remaining.Source).AsWarning());
            }
        }
    }
}
