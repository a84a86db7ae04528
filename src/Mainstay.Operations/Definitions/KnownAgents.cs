using Mainstay.Agents;

namespace Mainstay.Operations.Definitions;

/// <summary>The agents of this host. Each is asked for its description only once.</summary>
/// <param name="catalog">The agents.</param>
/// <param name="ringOwnerOf">See <see cref="HostFacts.RingOwnerOf"/>.</param>
public sealed class KnownAgents(IAgentCatalog catalog, Func<string, string?>? ringOwnerOf = null)
{
    /// <summary>The agents as the checks see them.</summary>
    public HostFacts Host { get; } = new(catalog) { RingOwnerOf = ringOwnerOf ?? (static _ => null) };

    /// <summary>The catalog.</summary>
    public IAgentCatalog Catalog => catalog;

    private ILookup<string, string> ProvidersByType => field ??= catalog.Providers()
        .SelectMany(provider => catalog.Types(AgentStandard.Ocf, provider), (provider, type) => (provider, type))
        .ToLookup(agent => agent.type, agent => agent.provider, StringComparer.Ordinal);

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

    /// <summary>The description of an agent; null if this host lacks the agent or its name is a path.</summary>
    public AgentMetadata? Describe(AgentId agent) => Host.Describe(agent);

    /// <summary>The nearest agent that this host has, in brackets, or nothing.</summary>
    public Message? Hint(AgentId agent) => Host.Hint(agent);
}
