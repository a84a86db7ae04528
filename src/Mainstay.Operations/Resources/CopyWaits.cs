using System.Xml.Linq;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Resources;

/// <summary>The possible copies that keep a resource from starting, and the ways to end that wait.</summary>
public static class CopyWaits
{
    /// <summary>The copies that wait for an administrator. The fencing of a lost node ends the others.</summary>
    public static IEnumerable<AwaitedCopy> Find(ClusterState state) => state.AwaitedCopies
        .Concat(state.UnreachableCopies.Where(copy => copy.Resource.IsManaged && RunsElsewhere(copy)))
        .Where(copy => !copy.Node.Unclean || !state.Options.FencingEnabled);

    /// <summary>Whether the resource runs on another node, so that only its next start will wait.</summary>
    public static bool RunsElsewhere(AwaitedCopy copy) =>
        copy is { Mark.OldName: null, Resource.IsUnique: true } && copy.Resource.ActiveNodes.Any(node => node != copy.Node);

    /// <summary>The services that may run on a node, and that a stop of the cluster there would not end.</summary>
    public static IEnumerable<string> LeftOn(ClusterState state, string node) => state.Resources
        .SelectMany(ResourceStatus.Primitives)
        .Where(primitive => primitive.AgentClass != "stonith" && ResourceStatus.Agent(primitive) != "ocf:pacemaker:remote")
        .Where(primitive => primitive.ActiveNodes.Any(host => host.Name == node && (!primitive.IsManaged || !host.Online)))
        .Select(ResourceStatus.Name)
        .Concat(state.UnreachableCopies.Where(copy => copy.Node.Name == node).Select(ResourceOf))
        .Distinct(StringComparer.Ordinal);

    /// <summary>The configured id of the resource that waits.</summary>
    public static string ResourceOf(AwaitedCopy copy) => ResourceStatus.BaseId(copy.Mark.Resource);

    /// <summary>Says what waits for what, as a sentence.</summary>
    public static Message Describe(AwaitedCopy copy) => copy switch
    {
        { Mark.OldName: { } old } => Message.Of(
            "copy-renamed",
            $"{ResourceOf(copy):resource} does not start, because it may still run on {copy.Node:node} under its old name {old:old}."),
        { Resource.IsUnique: false } => Message.Of(
            "copy-promoted",
            $"{ResourceOf(copy):resource} may still be promoted on {copy.Node:node}, so no other node takes over that role."),
        _ when RunsElsewhere(copy) => Message.Of(
            "copy-beside", $"{ResourceOf(copy):resource} may also still run on {copy.Node:node}, so it cannot move or restart."),
        _ => Message.Of("copy-unseen", $"{ResourceOf(copy):resource} may still run on {copy.Node:node}, so it starts on no other node."),
    };

    /// <summary>Says how to end the wait, as a sentence.</summary>
    public static Message Advise(AwaitedCopy copy) => copy.Mark.OldName is null
        ? Message.Of(
            "copy-advice",
            $"Bring {copy.Node:node} back. Or make sure that the service has stopped there, and run '{ConfirmCommand(copy):command}'.")
        : Message.Of("copy-advice-renamed", $"Stop the service on {copy.Node:node}, and then run '{ConfirmCommand(copy):command}'.");

    /// <summary>The command with which an administrator says that the copy does not exist.</summary>
    public static string ConfirmCommand(AwaitedCopy copy) =>
        $"mainstay resource refresh {ShellScript.Words([ResourceOf(copy), $"node={copy.Node.Name}"])} --strict --confirm-stopped";

    /// <summary>Takes confirmed copies out of the status of a node, as the manager will.</summary>
    internal static void Confirm(XElement nodeState, Func<string, bool> isMeant)
    {
        var marks = nodeState.Elements(CopyMark.ListElement).Elements().Where(mark => isMeant(mark.Text("rsc") ?? "")).ToList();
        var marked = marks.Select(mark => mark.Text("old-name") ?? mark.Text("rsc")).ToHashSet(StringComparer.Ordinal);
        nodeState.Descendants("lrm_resource").Where(history => marked.Contains(history.Text("id"))).Remove();
        marks.Remove();
    }
}
