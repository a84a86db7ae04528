using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Edits;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Configuration;

/// <summary>Which agent a primitive has, and which parameters it may be given.</summary>
public static class ConfiguredAgent
{
    private static readonly string[] s_fenceActions =
        ["list", "metadata", "monitor", "off", "on", "reboot", "status", "validate"];

    // Understood by the fencer itself, whatever the agent (spec/fencing.md).
    private static readonly string[] s_fencer =
    [
        "pcmk_action_limit", "pcmk_delay_base", "pcmk_delay_max", "pcmk_host_argument", "pcmk_host_check",
        "pcmk_host_list",
        "pcmk_host_map", "priority", "provides", "stonith-timeout",
    ];

    /// <summary>The options that every fence device has beside its agent's.</summary>
    public static IEnumerable<string> FencerOptions => s_fencer.Concat(
        s_fenceActions.SelectMany(a => new[] { $"pcmk_{a}_action", $"pcmk_{a}_timeout", $"pcmk_{a}_retries" }));

    /// <summary>The parameters that mean something to an agent, or to the cluster for it.</summary>
    public static HashSet<string> KnownNames(AgentId agent, AgentMetadata metadata) =>
        metadata.Parameters.Select(p => p.Name)
        .Concat(agent.Standard == AgentStandard.Stonith ? FencerOptions : ["trace_ra", "trace_file"])
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>
    /// Whether the name could lead to any program. The slash of <c>stonith:external/ipmi</c> cannot: such a fence
    /// agent is run only if cluster-glue lists it.
    /// </summary>
    public static bool IsPath(AgentId agent) => agent.Standard != AgentStandard.Stonith
        && ($"{agent.Provider}{agent.Type}".Contains('/', StringComparison.Ordinal) || agent.Provider == "..");

    /// <summary>The agent of a primitive, through its template where it has one.</summary>
    public static AgentId? AgentOf(XElement primitive) => primitive.Effective() is { Class: { } standard, Type: { } type } resource
        ? AgentId.FromAttributes(standard, resource.Provider, type)
        : null;

    /// <summary>The parameters of a primitive whose values are kept in secret files under its id.</summary>
    public static IEnumerable<string> SecretNames(EffectiveResource primitive) => primitive.Possible(EffectiveResource.ParameterSet)
        .Where(parameter => parameter.Value == SecretFiles.Marker)
        .Select(parameter => parameter.Name)
        .Distinct(StringComparer.Ordinal);
}
