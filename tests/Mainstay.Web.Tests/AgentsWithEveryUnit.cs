using Mainstay.Agents;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Configuration;

namespace Mainstay.Web.Tests;

/// <summary>The agents of this host, and every systemd unit, so that a test does not depend on the services that are installed.</summary>
internal sealed class AgentsWithEveryUnit(IAgentCatalog installed) : IAgentCatalog
{
    public IReadOnlyList<string> Standards() => installed.Standards();

    public IReadOnlyList<string> Providers() => installed.Providers();

    public IReadOnlyList<string> Types(AgentStandard standard, string provider) => installed.Types(standard, provider);

    public IReadOnlyDictionary<AgentId, string> ShortDescriptions(IReadOnlyList<AgentId> agents) => installed.ShortDescriptions(agents);

    public AgentMetadata? Describe(AgentId agent) =>
        agent.Standard == AgentStandard.Systemd ? SystemdDefaults.Describe(agent.Type) : installed.Describe(agent);
}
