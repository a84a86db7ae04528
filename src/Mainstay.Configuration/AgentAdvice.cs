using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Edits;

namespace Mainstay.Configuration;

/// <summary>What an agent advises for the operations of a resource.</summary>
public static class AgentAdvice
{
    /// <summary>The advice for an operation in its role, or else in any role.</summary>
    public static AgentAction? For(AgentMetadata metadata, string? name, string? role) => metadata.Actions
        .Where(action => action.Name == name)
        .OrderBy(action => CurrentName(action.Role) != CurrentName(role))
        .FirstOrDefault();

    /// <summary>The operations that the cluster runs whether they are configured or not.</summary>
    public static string[] ImpliedOperations(XElement primitive) =>
        primitive.Ancestors().Any(CibTree.IsPromotable) ? ["start", "stop", "promote", "demote"] : ["start", "stop"];

    private static string CurrentName(string? role) => role switch
    {
        "Master" => "Promoted",
        "Slave" => "Unpromoted",
        _ => role ?? "",
    };
}
