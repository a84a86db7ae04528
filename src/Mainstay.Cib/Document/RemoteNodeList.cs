using System.Globalization;
using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>The ways in which a node that is no member of the ring is defined.</summary>
public enum RemoteNodeKind
{
    /// <summary>A resource of the agent <c>ocf:pacemaker:remote</c>.</summary>
    Remote,

    /// <summary>A resource with the meta attribute <c>remote-node</c>.</summary>
    Guest,

    /// <summary>A replica of a bundle that has a resource inside.</summary>
    Bundle,
}

/// <summary>A remote or guest node of a configuration.</summary>
/// <param name="Name">The node's name, which is also the id of its connection.</param>
/// <param name="Kind">How it is defined.</param>
/// <param name="Definition">The primitive or the bundle that defines it.</param>
public sealed record ConfiguredRemoteNode(string Name, RemoteNodeKind Kind, XElement Definition);

/// <summary>The nodes that the resources of a configuration define.</summary>
public sealed class RemoteNodeList
{
    /// <summary>The schema sets no limit, and a mistyped number must not exhaust the memory.</summary>
    private const int ReplicasMax = 10_000;

    private readonly Dictionary<string, ConfiguredRemoteNode> _byName = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<ConfiguredRemoteNode> _nodes = [];

    /// <summary>The nodes in the order of the document.</summary>
    public IReadOnlyList<ConfiguredRemoteNode> Nodes => _nodes;

    /// <summary>Whether an agent is the one that stands for a connection.</summary>
    public static bool IsConnectionAgent(string? standard, string? provider, string? type) =>
        type == "remote" && provider == "pacemaker" && standard == "ocf";

    /// <summary>Reads the section <c>resources</c>.</summary>
    public static RemoteNodeList Read(XElement? resources)
    {
        var list = new RemoteNodeList();
        var templates = (resources?.Elements("template") ?? []).Where(IsConnection).Select(template => template.Id())
            .ToHashSet(StringComparer.Ordinal);
        foreach (var primitive in resources?.Descendants("primitive") ?? [])
        {
            var isConnection = primitive.Value("template") is { } template ? templates.Contains(template) : IsConnection(primitive);
            if (isConnection) list.Add(primitive.Id(), RemoteNodeKind.Remote, primitive);
            list.Add(GuestName(primitive), RemoteNodeKind.Guest, primitive);
            if (primitive.Parent is { } bundle && bundle.Is("bundle")) list.AddReplicas(bundle);
        }

        return list;
    }

    /// <summary>Whether there is a node of this name, in any case.</summary>
    public bool Contains(string name) => _byName.ContainsKey(name);

    /// <summary>The node of this name, in any case, or null.</summary>
    public ConfiguredRemoteNode? Find(string name) => _byName.GetValueOrDefault(name);

    private static bool IsConnection(XElement agent) =>
        IsConnectionAgent(agent.Value("class"), agent.Value("provider"), agent.Value("type"));

    private static string? GuestName(XElement primitive) => primitive.Elements("meta_attributes").Elements("nvpair")
        .FirstOrDefault(pair => pair.Value("name") == "remote-node")?.Value("value");

    private static int? Number(XElement? element, string name) =>
        int.TryParse(element?.Value(name), NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;

    private void AddReplicas(XElement bundle)
    {
        var container = bundle.Elements().FirstOrDefault(element => element.Name.LocalName is "podman" or "docker" or "rkt");
        var count = Number(container, "replicas") ?? Number(container, "promoted-max") ?? Number(container, "masters") ?? 1;
        for (var replica = 0; replica < Math.Min(count, ReplicasMax); replica++)
        {
            Add(string.Create(CultureInfo.InvariantCulture, $"{bundle.Id()}-{replica}"), RemoteNodeKind.Bundle, bundle);
        }
    }

    private void Add(string? name, RemoteNodeKind kind, XElement definition)
    {
        if (string.IsNullOrEmpty(name)) return;
        var node = new ConfiguredRemoteNode(name, kind, definition);
        if (_byName.TryAdd(name, node)) _nodes.Add(node);
    }
}
