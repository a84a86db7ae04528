using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Nodes;

/// <summary>Finds the node that a command means, and lists the nodes of a configuration.</summary>
public static class NodeNames
{
    /// <summary>
    /// The node that a command works on (spec/agents.md section 14.2). No name, <c>localhost</c> and <c>auto</c> mean
    /// the local node. For an agent in a container whose attributes belong to the physical host, they mean that host.
    /// </summary>
    public static string Target(OperationContext context, string? given)
    {
        if (given is { Length: > 0 } and not ("localhost" or "auto")) return given;
        var usesHost = context.Environment("OCF_RESKEY_CRM_meta_container_attribute_target") == "host";
        var host = context.Environment("OCF_RESKEY_CRM_meta_physical_host");
        return usesHost && !string.IsNullOrEmpty(host) ? host : LocalNode.Name(context);
    }

    /// <summary>Finds a node by its name or its id.</summary>
    /// <exception cref="CommandFailure">The CIB does not know the node.</exception>
    public static NamedNode Resolve(CibDocument cib, string wanted)
    {
        var configured = All(cib).ToList();
        var recorded = (cib.Status?.Elements("node_state") ?? []).Select(EntryOf);

        // The nodes of bundles have no primitive of their own, and an entry can outlast the resource of its node.
        var defined = RemoteNodeList.Read(cib.Section("resources")).Nodes.Select(node => new NamedNode("remote", node.Name, node.Name));
        var listed = (cib.Section("nodes")?.Elements("node") ?? []).Where(node => node.Text("type") == "remote").Select(EntryOf);
        var named = configured.Concat(defined).Concat(listed).Concat(recorded)
            .FirstOrDefault(node => node.Name.Equals(wanted, StringComparison.OrdinalIgnoreCase));
        return named ?? configured.Find(node => node.Id == wanted) ?? throw CommandFailure.Of(
            "native-node-unknown", $"Could not map name={wanted:node} to a UUID", exitCode: NativeExit.NoSuchObject);
    }

    /// <summary>All configured nodes: members, then guests, then remote nodes, each in document order.</summary>
    public static IEnumerable<NamedNode> All(CibDocument cib)
    {
        var members = (cib.Section("nodes")?.Elements("node") ?? [])
            .Where(node => node.Text("type") is null or "member")
            .Select(EntryOf);
        var primitives = (cib.Section("resources")?.Descendants("primitive") ?? []).ToList();
        var guests = primitives
            .Select(primitive => NvSetEditor.Value(primitive, "meta_attributes", "remote-node"))
            .OfType<string>()
            .Select(name => new NamedNode("guest", name, name));
        var remotes = primitives
            .Where(primitive => primitive.Effective().IsRemoteConnection)
            .Select(primitive => CibTree.Id(primitive))
            .Select(name => new NamedNode("remote", name, name));
        return members.Concat(guests).Concat(remotes);
    }

    private static NamedNode EntryOf(XElement element)
    {
        var isRemote = element.Text("type") == "remote" || CibBoolean.IsTrue(element.Text("remote_node"));
        return new NamedNode(isRemote ? "remote" : "cluster", CibTree.Id(element), element.Text("uname") ?? "");
    }
}
