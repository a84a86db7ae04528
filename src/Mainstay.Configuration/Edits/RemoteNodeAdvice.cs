using ConfiguredRemoteNode = Mainstay.Cib.ConfiguredRemoteNode;
using RemoteNodeKind = Mainstay.Cib.RemoteNodeKind;

namespace Mainstay.Configuration.Edits;

/// <summary>The parts of errors that tell a user what kind of node a name belongs to.</summary>
public static class RemoteNodeAdvice
{
    /// <summary>The kind of a node, with its article.</summary>
    public static Message Kind(ConfiguredRemoteNode node) => node.Kind switch
    {
        RemoteNodeKind.Remote => Message.Of("node-kind-remote", "a remote node"),
        RemoteNodeKind.Guest => Message.Of("node-kind-guest", "a guest node"),
        _ => Message.Of("node-kind-bundle", $"a node of the bundle {node.Definition.Id():bundle}"),
    };

    /// <summary>The command that deletes a node.</summary>
    public static Message Deletion(ConfiguredRemoteNode node) => DeletionBy(node.Kind switch
    {
        RemoteNodeKind.Remote => $"cluster node delete-remote {node.Name}",
        RemoteNodeKind.Guest => $"cluster node delete-guest {node.Name}",
        _ => $"resource delete {node.Definition.Id()}",
    });

    /// <summary>What a name belongs to, and which command deletes that. It is null if no node has the name.</summary>
    public static Message? KindAndDeletion(ICibDraft draft, string name)
    {
        var nodes = NodeSection.Remotes(draft.Cib).Nodes;
        if (nodes.FirstOrDefault(node => node.Name == name || node.Definition.Id() == name) is { } attached)
        {
            return Sentence(attached.Name, Kind(attached), Deletion(attached));
        }

        var isMember = CibTree.Nodes(draft.Cib).Any(node => node.Text("type") != "remote" && node.Text("uname") == name);
        return isMember ? Sentence(name, Message.Of("node-kind-member", "a member"), DeletionBy($"cluster node delete {name}")) : null;
    }

    private static Message DeletionBy(string command) => Message.Of("remedy-delete-node", $"'mainstay {command:command}' deletes it");

    private static Message Sentence(string node, Message kind, Message remedy) =>
        Message.Of("node-kind-and-remedy", $"{node:node} is {kind:kind}, and {remedy:remedy}");
}
