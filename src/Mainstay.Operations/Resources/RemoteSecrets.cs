using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cib;

namespace Mainstay.Operations.Resources;

/// <summary>The managers copy secrets only among the members. The daemon of a remote or guest node reads its own files.</summary>
public static class RemoteSecrets
{
    /// <summary>Says which files the nodes need.</summary>
    public static Message CopyAdvice(string resource, string name, IEnumerable<string> nodes)
    {
        var file = $"{SecretFiles.DefaultDirectory}/{resource}/{name}";
        return Message.Of(
            "secret-copy-to-remotes",
            $"The cluster does not copy secrets to remote or guest nodes. Before {resource:resource} runs on "
            + $"{Message.Join(ListStyle.And, nodes):nodes}, copy {file:file} and {file:_}.sign from a member to the same place there.");
    }

    /// <summary>A command that copies the secrets of a resource with their modes.</summary>
    public static string CopyCommand(string resource) =>
        $"rsync -aR {ShellScript.Quote($"{SecretFiles.DefaultDirectory}/{resource}")} NODE:/";

    /// <summary>The warning after a secret was stored or deleted. It is null if only members can run the resource.</summary>
    public static Report? AfterChange(XElement resource, string name, bool isDeleted)
    {
        var id = CibTree.Id(resource);
        var folder = $"{SecretFiles.DefaultDirectory}/{id}";
        if (resource.Parent?.Name == "bundle")
        {
            return isDeleted ? null : Report.Warning(
                "secret-mount-in-bundle",
                $"{id:resource} runs in a container, which does not see the secrets of its host: give the bundle a storage map "
                + $"that mounts {folder:folder} at the same place");
        }

        var nodes = HostsFor(resource);
        if (nodes.Count == 0) return null;
        if (!isDeleted) return new Report(ReportSeverity.Warning, CopyAdvice(id, name, nodes));
        return Report.Warning(
            "secret-remove-from-remotes",
            $"If you have copied this secret to {Message.Join(ListStyle.And, nodes):nodes}, remove '{name:name}' and its .sign "
            + $"file from {folder:folder} there");
    }

    /// <summary>The warnings about the secrets that a new node lacks. The CIB must already have the node.</summary>
    public static List<Report> ForNewNode(XDocument cib, string node) =>
    [
        .. from secret in SecretsIn(cib)
           where HostsFor(secret.Resource).Contains(node)
           select new Report(ReportSeverity.Warning, CopyAdvice(CibTree.Id(secret.Resource), secret.Name, [node])),
    ];

    /// <summary>The warnings after all secrets were copied to the members.</summary>
    public static IEnumerable<Report> AfterSynchronization(XDocument cib) =>
        SecretsIn(cib).Select(secret => AfterChange(secret.Resource, secret.Name, isDeleted: false)).OfType<Report>();

    private static IEnumerable<(XElement Resource, string Name)> SecretsIn(XDocument cib) =>
        from resource in CibTree.Resources(cib)
        where resource.Name == "primitive" && resource.Parent?.Name != "bundle"
        from name in ConfiguredAgent.SecretNames(resource.Effective())
        select (resource, name);

    // Fence devices and connections run only on members.
    private static List<string> HostsFor(XElement resource)
    {
        var nodes = RemoteNodeList.Read(resource.Ancestors("resources").FirstOrDefault()).Nodes;
        if (CibTree.IsFenceDevice(resource) || nodes.Any(node => node.Definition == resource)) return [];
        return [.. nodes.Where(node => node.Kind != RemoteNodeKind.Bundle).Select(node => node.Name)];
    }
}
