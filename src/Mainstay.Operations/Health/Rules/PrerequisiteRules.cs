using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds agents, units and secrets that are missing or differ on a node that may need them.</summary>
internal static class PrerequisiteRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        foreach (var users in cluster.Prerequisites.GroupBy(needed => needed.Key, StringComparer.Ordinal))
        {
            var needed = users.First();
            var resourcesByNode = users.SelectMany(user => user.Nodes, (user, node) => (user.Resource, Node: node.Name))
                .ToLookup(use => use.Node, use => use.Resource, StringComparer.Ordinal);
            var concerned = hosts.Where(host => resourcesByNode.Contains(host.Node)).ToList();
            foreach (var host in concerned.Where(host => IsMissing(needed, host)))
            {
                yield return Missing(needed, host.Node, resourcesByNode[host.Node]);
            }

            var versions = HostRules.Variants(concerned, inspection => inspection.Digests.GetValueOrDefault(needed.Key));
            if (versions.Count > 1) yield return Differing(needed, versions);
        }
    }

    /// <summary>Whether a host has looked for a prerequisite, and has not found it.</summary>
    public static bool IsMissing(Prerequisite needed, InspectedHost host) =>
        host.Inspection is { } inspection && inspection.Digests.TryGetValue(needed.Key, out var digest) && digest is null;

    /// <summary>Says what a node lacks.</summary>
    public static Message DescribeMissing(Prerequisite needed, string node) => needed switch
    {
        { Secret: { } name } => Message.Of(
            "health-secret-missing",
            $"{node:node} has no intact copy of the secret '{name:parameter}' of {needed.Resource:resource}"),
        { Agent.Standard: AgentStandard.Systemd } => Message.Of(
            "health-unit-missing", $"{node:node} lacks the unit {needed.Agent.Type:unit}, or has masked it"),
        _ => Message.Of(
            "health-agent-missing",
            $"{node:node} lacks the agent {needed.Agent:agent}, or cannot execute it{HostFacts.PackageHint(needed.Agent):advice}"),
    };

    private static HealthFinding Missing(Prerequisite needed, string node, IEnumerable<string> resources)
    {
        var code = needed.Secret is null ? "agent-missing" : "secret-missing";
        var users = Message.Join(ListStyle.And, resources);
        return new HealthFinding(code, HealthSeverity.Warning, HealthArea.Agent, DescribeMissing(needed, node))
        {
            Node = node,
            Subject = needed.Key,
            Evidence = [Message.Of("health-needed-by", $"The node needs it for {users:resources}.")],
            Command = CommandFor(needed),
        };
    }

    private static HealthFinding Differing(Prerequisite needed, List<Message> versions)
    {
        var code = needed.Secret is null ? "agent-differs" : "secret-differs";
        var summary = needed.Secret is null
            ? Message.Of("health-agent-differs", $"The nodes have different versions of {needed.Agent:agent}.")
            : Message.Of(
                "health-secret-differs",
                $"The nodes have different values of the secret '{needed.Secret:parameter}' of "
                + $"{needed.Resource:resource}.");
        return new HealthFinding(code, HealthSeverity.Warning, HealthArea.Agent, summary)
        {
            Subject = needed.Key,
            Evidence = versions,
            Command = CommandFor(needed),
        };
    }

    private static string CommandFor(Prerequisite needed)
    {
        if (needed.Secret is { } name) return HealthRules.Command("cibsecret set", needed.Resource, name);
        var agent = needed.Agent;
        return agent.Standard switch
        {
            AgentStandard.Ocf => HealthRules.Command("ls -lL", $"/usr/lib/ocf/resource.d/{agent.Provider}/{agent.Type}"),
            AgentStandard.Stonith => HealthRules.Command("mainstay stonith describe", agent.Type),
            AgentStandard.Lsb => HealthRules.Command("ls -lL", Path.Combine("/etc/init.d", agent.Type)),
            _ => HealthRules.Command("systemctl cat", agent.Type),
        };
    }
}
