using System.Net;
using Mainstay.Agents;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Scheduler;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Health.Readiness;

/// <summary>Works out what each node has to be asked.</summary>
internal sealed class ReadinessQuestions
{
    private static readonly string[] s_networkWords = ["iface-", "vpn", "wg-", "network", "ifup", "ipsec", "route"];

    private readonly ClusterFacts _wanted;
    private readonly ClusterFacts _present;
    private readonly List<ClusterResource> _primitives;
    private readonly ILookup<string, ClusterResource> _instances;
    private readonly HashSet<string> _afterUnknownProvider;

    /// <summary>Reads the configuration.</summary>
    /// <param name="wanted">The configuration to check, which may be a draft.</param>
    /// <param name="present">The running cluster.</param>
    public ReadinessQuestions(ClusterFacts wanted, ClusterFacts present)
    {
        _wanted = wanted;
        _present = present;
        _primitives = [.. PrimitivesOf(wanted.State).DistinctBy(ResourceFamily.ConfiguredId, StringComparer.Ordinal)];
        _instances = PrimitivesOf(present.State).ToLookup(ResourceFamily.ConfiguredId, StringComparer.Ordinal);
        ManagesFirewall = _primitives.Exists(primitive => primitive.AgentType == "portblock");
        Relations = new ServiceRelations(wanted);
        var unknown = _primitives.Where(primitive =>
            !IsAddress(primitive) && !IsOfVolume(primitive) && primitive.AgentType is not ("Filesystem" or "Dummy"));
        _afterUnknownProvider = Relations.After(unknown.Select(ResourceFamily.ConfiguredId));
    }

    public ServiceRelations Relations { get; }

    /// <summary>Whether a resource closes ports on purpose while its service runs elsewhere.</summary>
    public bool ManagesFirewall { get; }

    /// <summary>Whether actions are under way, during which a service may be anywhere.</summary>
    public bool IsClusterBusy => _present.Status is { Transition.IsRunning: true };

    /// <summary>The primitives that run on hosts. Those of a bundle are represented by its containers.</summary>
    public static IEnumerable<ClusterResource> PrimitivesOf(ClusterState state) => state.Resources
        .SelectMany(resource => resource.Variant == ResourceVariant.Bundle
            ? resource.Replicas.Select(replica => replica.Container)
            : ResourceStatus.Primitives(resource))
        .Where(primitive => primitive is { IsRemoved: false, AgentClass: not "stonith" });

    /// <summary>The request for a node of the configuration to check.</summary>
    public ReadinessRequest For(ClusterNode node, bool includesHost)
    {
        var isAllowed = _primitives.ToLookup(primitive => _wanted.AllowedNodes.Includes(primitive, node));
        var bound = Relations.BoundTo(isAllowed[false].Select(ResourceFamily.ConfiguredId));

        // A node that a draft bans is still the model for the others.
        var running = _primitives.Where(primitive => ActiveInstances(primitive, node.Name).Count > 0);
        var possible = isAllowed[true].Where(primitive => !bound.Contains(ResourceFamily.ConfiguredId(primitive)))
            .Union(running)
            .Select(primitive => (Primitive: primitive, Question: QuestionOf(primitive, node.Name)))
            .ToList();
        var networks = possible.Where(entry => ProvidesNetwork(entry.Primitive)).Select(entry => entry.Question.Resource);
        var afterNetwork = Relations.After(networks);
        var subnets = possible.Where(entry => IsAddress(entry.Primitive) && entry.Question.Parameters.ContainsKey("nic"));
        var afterSubnet = Relations.After(subnets.Select(entry => entry.Question.Resource));
        var services = possible.Where(entry => !ResourceStatus.IsDisabled(entry.Primitive)).Select(entry => entry.Question with
        {
            // An address without an interface may lie in the network that an earlier address brings.
            FollowsNetworkProvider = afterNetwork.Contains(entry.Question.Resource)
                || (IsAddress(entry.Primitive) && !entry.Question.Parameters.ContainsKey("nic")
                    && afterSubnet.Contains(entry.Question.Resource)),
        });
        var alerts = includesHost && !node.IsRemoteOrGuest ? _wanted.Cib.Section("alerts")?.Elements("alert") : null;
        return new ReadinessRequest(
            [.. services],
            [.. possible.SelectMany(entry => ProvisionsOf(entry.Primitive, entry.Question))],
            [.. (alerts ?? []).Select(alert => alert.Text("path")).OfType<string>()],
            ChecksBoot: includesHost);
    }

    /// <summary>For each service of a request, a digest of the settings on which its answer depends.</summary>
    public Dictionary<string, string> DigestsOf(ReadinessRequest request)
    {
        const int DigestLength = 16;
        var provided = request.Provisions.Select(provision => $"{provision.Resource} {provision.Name}");
        var provisions = HostInspector.DigestOf(string.Join('\0', provided));
        return request.Services.ToDictionary(service => service.Resource, DigestOf, StringComparer.Ordinal);

        string DigestOf(ServiceQuestion service)
        {
            string[] parts =
            [
                service.Agent,
                provisions,
                $"{service.IsPlainClone} {service.IsGuestConnection} {ManagesFirewall} {service.MayBeActive}",
                $"{service.FollowsUnknownProvider} {service.FollowsNetworkProvider}",
                .. service.Parameters.Select(pair => $"{pair.Key}={pair.Value}").Order(StringComparer.Ordinal),
                .. Relations.RivalsOf(service.Resource).Order(StringComparer.Ordinal),
            ];
            return HostInspector.DigestOf(string.Join('\0', parts))[..DigestLength];
        }
    }

    private static bool IsAddress(ClusterResource primitive) =>
        primitive is { AgentClass: "ocf", AgentType: "Address" or "IPaddr" or "IPaddr2" or "IPv6addr" };

    private static bool IsOfVolume(ClusterResource primitive) =>
        primitive is { Provider: "mainstay", AgentType: VolumeNames.Agent or VolumeNames.FolderAgent };

    private static bool ProvidesNetwork(ClusterResource primitive) =>
        Array.Exists(s_networkWords, word => primitive.AgentType?.Contains(word, StringComparison.OrdinalIgnoreCase) == true);

    private static IEnumerable<Provision> ProvisionsOf(ClusterResource primitive, ServiceQuestion question)
    {
        var parameters = question.Parameters;
        if (IPAddress.TryParse(parameters.GetValueOrDefault("ip") ?? parameters.GetValueOrDefault("ipv6addr"), out var address)
            && primitive.AgentType != "portblock")
        {
            yield return new Provision(question.Resource, ProvisionKind.Address, address.ToString());
        }

        var path = primitive.AgentType switch
        {
            "Filesystem" => parameters.GetValueOrDefault("directory"),
            VolumeNames.Agent when IsOfVolume(primitive) => parameters.GetValueOrDefault("mount"),
            VolumeNames.FolderAgent when IsOfVolume(primitive) => parameters.GetValueOrDefault("directory"),
            "symlink" => parameters.GetValueOrDefault("link"),
            var type when Path.GetExtension(type) == ".mount" =>
                "/" + UnitDefinition.Unescape(Path.GetFileNameWithoutExtension(type!)),
            _ => null,
        };
        if (path is not null) yield return new Provision(question.Resource, ProvisionKind.Path, path);
        if (primitive.AgentClass is "systemd" or "service" or "lsb")
        {
            yield return new Provision(question.Resource, ProvisionKind.Unit, UnitDefinition.NameOf(primitive.AgentType ?? ""));
        }
    }

    private List<ClusterResource> ActiveInstances(ClusterResource primitive, string node) =>
        [.. _instances[ResourceFamily.ConfiguredId(primitive)].Where(instance => instance.ActiveNodes.Any(host => host.Name == node))];

    private ServiceQuestion QuestionOf(ClusterResource primitive, string node)
    {
        var id = ResourceFamily.ConfiguredId(primitive);
        var parameters = _wanted.Definitions.ParametersOf(primitive.Id, node)
            .Where(pair => pair.Value != SecretFiles.Marker && !SecretMask.IsSecret(pair.Key, pair.Value))
            .ToDictionary(pair => pair.Key, pair => EmbeddedSecrets.Hide(pair.Value), StringComparer.Ordinal);
        var active = ActiveInstances(primitive, node);
        return new ServiceQuestion(id, ResourceStatus.Agent(primitive), parameters)
        {
            Node = node,

            // A new resource has not been probed, and may take over a service that runs already.
            MayBeActive = active.Count > 0 || IsClusterBusy || !primitive.IsManaged || !_instances.Contains(id),
            Works = active.Exists(instance => instance is { IsFailed: false, PendingTask: null or "monitor" }),
            IsPlainClone = ResourceFamily.TopOf(primitive) is { Variant: ResourceVariant.Clone, IsPromotable: false },
            IsGuestConnection = _wanted.State.FindNode(id) is { IsGuest: true },
            FollowsUnknownProvider = _afterUnknownProvider.Contains(id),
        };
    }
}
