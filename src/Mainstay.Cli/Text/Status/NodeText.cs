using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Status;

/// <summary>Nodes in the words of crm_mon (spec/cli-crm.md section 4.1).</summary>
internal sealed class NodeText
{
    private readonly ClusterSnapshot _snapshot;
    private readonly MonitorOptions _options;
    private readonly StatusFilter _filter;
    private readonly ResourceText _resources;

    /// <summary>A printer for one snapshot.</summary>
    public NodeText(ClusterSnapshot snapshot, MonitorOptions options, StatusFilter filter, ResourceText resources)
    {
        _snapshot = snapshot;
        _options = options;
        _filter = filter;
        _resources = resources;
    }

    /// <summary>The lines of the node list: unusual nodes one by one, the others by state.</summary>
    public IEnumerable<string> Lines()
    {
        var nodes = _snapshot.State.Nodes.Where(_filter.Shows)
            .Where(n => !(_options is { Brief: true, GroupByNode: true } && n.ActiveResources.Count == 0))
            .ToLookup(n => _options.GroupByNode || _options.ShowDetail || NodeWords.IsUnusual(n));
        return nodes[true].SelectMany(Single)
            .Concat(NodeWords.Lists(nodes[false]).Select(l => $"{l.Key}: [ {string.Join(' ', l.Value)} ]"));
    }

    /// <summary>A node's name, with its id in detailed views.</summary>
    public static string Name(ClusterSnapshot snapshot, ClusterNode node, bool withId)
    {
        if (node.Kind == NodeKind.Guest)
        {
            return withId ? $"{node.Name}@{HostOf(snapshot, node)}" : node.Name;
        }

        return withId && node.Id != node.Name ? $"{node.Name} ({node.Id})" : node.Name;
    }

    /// <summary>The resource that a guest node runs in.</summary>
    public static string? ContainerOf(ClusterNode guest) => guest.Connection?.Meta["container"];

    // The node of the container: the connection may come from elsewhere.
    private static string HostOf(ClusterSnapshot snapshot, ClusterNode guest)
    {
        var container = ContainerOf(guest) is { } id ? snapshot.State.FindResource(id) : null;
        return (container ?? guest.Connection)?.ActiveNodes is [var host, ..] ? host.Name : "";
    }

    private IEnumerable<string> Single(ClusterNode node)
    {
        var features = _options.ShowDetail && _snapshot.FeatureSet(node) is { } set ? $", feature set {set}" : "";
        yield return $"{NodeWords.Kind(node)} {Name(_snapshot, node, _options.ShowDetail)}: {NodeWords.Text(node)}{features}"
            + (_options.GroupByNode ? ":" : "");
        if (!_options.GroupByNode)
        {
            yield break;
        }

        yield return "  * Resources:";
        foreach (var line in _options.Brief ? _resources.BriefLinesOn(node) : _resources.LinesOn(node))
        {
            yield return "    * " + line;
        }
    }
}
