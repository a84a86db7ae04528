using Mainstay.Agents;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Commands.Crm.Language;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>The agents of this host, each asked once.</summary>
internal sealed class KnownAgents(IAgentCatalog catalog)
{
    private readonly Dictionary<AgentId, AgentMetadata?> _described = [];

    /// <summary>The catalog.</summary>
    public IAgentCatalog Catalog => catalog;

    private ILookup<string, string> ProvidersByType => field ??= catalog.Providers()
        .SelectMany(provider => catalog.Types(AgentStandard.Ocf, provider), (provider, type) => (provider, type))
        .ToLookup(one => one.type, one => one.provider, StringComparer.Ordinal);

    /// <summary>The providers that have an agent.</summary>
    public IEnumerable<string> Providers(string type) => ProvidersByType[type];

    /// <summary>The provider that is meant where none is typed.</summary>
    public string ProviderOf(string type) => Providers(type)
        .OrderBy(provider => provider != ResourceSyntax.UsualProvider)
        .FirstOrDefault(ResourceSyntax.UsualProvider);

    /// <summary>The agent of <c>[CLASS:[PROVIDER:]]TYPE</c>.</summary>
    public AgentId Parse(string name) => name.Split(':', 3) switch
    {
        ["ocf", var provider, var type] => new AgentId(AgentStandard.Ocf, provider, type),
        ["ocf", var type] => new AgentId(AgentStandard.Ocf, ProviderOf(type), type),
        [var standard, _, ..] => AgentId.FromAttributes(standard, null, name[(standard.Length + 1)..]),
        _ => new AgentId(AgentStandard.Ocf, ProviderOf(name), name),
    };

    /// <summary>What an agent says of itself; null where this host has none. A loaded file must not run a program of its choice.</summary>
    public AgentMetadata? Describe(AgentId agent)
    {
        if (agent.Standard == AgentStandard.Unknown || ConfiguredAgent.IsPath(agent)) return null;
        return _described.TryGetValue(agent, out var known) ? known : _described[agent] = catalog.Describe(agent);
    }

    /// <summary>The nearest agent that this host has, in brackets, or nothing.</summary>
    public string Hint(AgentId agent) => agent.Standard switch
    {
        AgentStandard.Ocf when agent.Type.StartsWith("fence_", StringComparison.Ordinal) => $" (did you mean 'stonith:{agent.Type}'?)",
        AgentStandard.Ocf => Suggestion.For(agent.Type, ProvidersByType.Select(type => type.Key))?.Text ?? "",
        AgentStandard.Unknown => $" (the classes are {string.Join(", ", catalog.Standards())})",
        _ => Suggestion.For(agent.Type, catalog.Types(agent.Standard, ""))?.Text ?? "",
    };
}
