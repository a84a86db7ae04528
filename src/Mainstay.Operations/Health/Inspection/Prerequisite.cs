using Mainstay.Agents;
using Mainstay.Scheduler;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Health.Inspection;

/// <summary>What a resource needs on a host: its agent or unit, or one of its secrets.</summary>
/// <param name="Resource">The id of the primitive in the configuration.</param>
/// <param name="Agent">The agent of the primitive.</param>
/// <param name="Secret">The name of the secret parameter. If it is null, the prerequisite is the agent.</param>
/// <param name="Nodes">The cluster nodes that may run the resource, or may have to use the fence device.</param>
internal sealed record Prerequisite(string Resource, AgentId Agent, string? Secret, IReadOnlyList<ClusterNode> Nodes)
{
    /// <summary>Its name in <see cref="HostInspection.Digests"/>.</summary>
    public string Key => Secret is null ? Agent.ToString() : $"{Resource}/{Secret}";

    /// <summary>The remote and guest nodes that may run the resource. Their secrets are not inspected.</summary>
    public IReadOnlyList<string> RemoteNodes { get; init; } = [];

    /// <summary>The prerequisites of all resources that are not disabled.</summary>
    public static List<Prerequisite> AllOf(ClusterFacts cluster)
    {
        var state = cluster.State;
        var definitions = EffectiveResource.Primitives(cluster.Cib.Section("resources"))
            .ToLookup(definition => definition.Id, StringComparer.Ordinal);

        // The agent of a resource in a bundle is part of the container's image.
        var primitives = state.Resources.Where(resource => resource.Variant != ResourceVariant.Bundle)
            .SelectMany(ResourceStatus.Primitives)
            .Where(primitive => !primitive.IsRemoved && !primitive.IsImplicit && !ResourceStatus.IsDisabled(primitive))
            .DistinctBy(ResourceFamily.ConfiguredId, StringComparer.Ordinal);
        var remotes = state.Nodes.Where(node => node is { IsRemoteOrGuest: true, IsBundleNode: false }).ToList();
        var all = new List<Prerequisite>();
        foreach (var primitive in primitives)
        {
            var id = ResourceFamily.ConfiguredId(primitive);
            var agent = AgentId.FromAttributes(primitive.AgentClass ?? "", primitive.Provider, primitive.AgentType ?? "");
            var nodes = state.Nodes.Where(node => node.Kind == NodeKind.Cluster).ToList();
            nodes = agent.Standard == AgentStandard.Stonith
                ? nodes.FindAll(node => cluster.DevicesOf(node.Name).Exists(device => device.Id == id))
                : nodes.FindAll(node => cluster.AllowedNodes.Includes(primitive, node));
            var hosts = remotes.FindAll(node => cluster.AllowedNodes.Includes(primitive, node));
            var needed = new Prerequisite(id, agent, Secret: null, nodes) { RemoteNodes = hosts.ConvertAll(node => node.Name) };
            all.Add(needed);
            all.AddRange(definitions[id].SelectMany(ConfiguredAgent.SecretNames).Select(name => needed with { Secret = name }));
        }

        return all;
    }
}
