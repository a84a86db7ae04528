using System.Globalization;
using Mainstay.Client;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Nodes;

/// <summary>Removes a node that has left the cluster from the CIB.</summary>
public static class NodeRemoval
{
    /// <summary>Whether a node is in the manager's partition, even if it has not finished joining.</summary>
    public static bool IsMember(NodeStatus node) => node.Online || node.Pending;

    /// <summary>Asks the manager for the members, and removes the node that has this name or id.</summary>
    /// <exception cref="CommandFailure">The node is unknown or still a member.</exception>
    public static void Remove(OperationContext context, string name)
    {
        var status = LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token));
        Remove(context, status, name);
    }

    /// <summary>Removes the node that has this name or id, for a caller that has the manager's status.</summary>
    /// <exception cref="CommandFailure">The node is unknown or still a member.</exception>
    public static void Remove(OperationContext context, ManagerStatus status, string name)
    {
        // The entry is found below without regard to case, so this guard must match in the same way.
        var member = status.Nodes.Where(IsMember).FirstOrDefault(
            node => node.Name.Equals(name, StringComparison.OrdinalIgnoreCase) || node.Id.ToString(CultureInfo.InvariantCulture) == name);
        if (member is not null)
        {
            throw CommandFailure.Of(
                "native-node-is-member",
                $"Node {member.Name:node} is a member of the cluster: stop the cluster there first");
        }

        if (status.RemoteNodes.FirstOrDefault(node => node.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { Owner: { } owner })
        {
            throw CommandFailure.Of(
                "native-node-is-connected",
                $"Node {name:node} is connected to {owner:owner}: use 'mainstay cluster node delete-remote' or 'delete-guest'");
        }

        var editor = CibEditor.Open(context);
        var id = NodeNames.Resolve(editor.Document, name).Id;
        editor.Delete("status", "node_state", id);
        editor.Delete("nodes", "node", id);
    }
}
