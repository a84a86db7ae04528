using Mainstay.Cib;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Nodes;

/// <summary>Refuses remote and guest nodes where a command needs a member, and names the command that fits them.</summary>
public static class NonMembers
{
    /// <summary>Refuses the first name that belongs to a remote or guest node.</summary>
    /// <exception cref="CommandFailure">There is such a name.</exception>
    public static void Refuse(RemoteNodeList remotes, IEnumerable<string> names, MemberWork work)
    {
        if (names.Select(remotes.Find).FirstOrDefault(node => node is not null) is not { } node) return;
        throw CommandFailure.Of(
            "node-is-no-member",
            $"{node.Name:node} is {RemoteNodeAdvice.Kind(node):kind}, and this command is only for members: {Remedy(node, work):remedy}");
    }

    /// <summary>Refuses the hosts of an operation likewise. The CIB is read only for names that corosync.conf lacks.</summary>
    /// <exception cref="CommandFailure">A name belongs to a remote or guest node.</exception>
    public static void Refuse(HostSession session, IEnumerable<string> names, MemberWork work)
    {
        var others = names.Except(RingNames(session), StringComparer.Ordinal).ToList();
        if (others.Count > 0 && session.Cluster.RemoteNodes() is { } remotes) Refuse(remotes, others, work);
    }

    /// <summary>Refuses work on the daemons of this host if it is a remote or guest node.</summary>
    /// <exception cref="CommandFailure">The host is such a node.</exception>
    public static void RefuseThisHost(HostSession session, MemberWork work)
    {
        if (!session.Peers.Local.IsRemoteHost) return;
        var verb = work.ToString().ToLowerInvariant();
        throw CommandFailure.Of(
            "host-is-no-member",
            $"this host is a remote node, and this command is only for members: 'systemctl {verb:verb} mainstay-remote' acts on "
            + $"the daemon of this host");
    }

    /// <summary>How the cluster fences a guest node or the node of a bundle.</summary>
    public static Message GuestFencing(ConfiguredRemoteNode node) => Message.Of(
        "remedy-fence-guest",
        $"the cluster fences {node.Name:node} by stopping {node.Definition.Id():resource}, without a fence device; "
        + $"'mainstay resource restart {node.Definition.Id():_}' resets it");

    // A mistake in corosync.conf must not keep an administrator from stopping the cluster.
    private static IReadOnlyList<string> RingNames(HostSession session) =>
        Peers.Try(session.Paths.Name, _ => session.Paths.ReadConf()).Value?.NodeNames ?? [];

    private static Message Remedy(ConfiguredRemoteNode node, MemberWork work)
    {
        var resource = node.Definition.Id();
        return work switch
        {
            MemberWork.Delete => RemoteNodeAdvice.Deletion(node),
            MemberWork.FencingDrill when node.Kind != RemoteNodeKind.Remote => GuestFencing(node),
            MemberWork.FencingDrill => Message.Of(
                "remedy-fence-remote",
                $"to test its fencing, run 'mainstay node standby {node.Name:node} --wait' and then "
                + $"'mainstay stonith fence {node.Name:_}'"),
            MemberWork.FailoverDrill => Message.Of(
                "remedy-drain-remote", $"'mainstay node standby {node.Name:node}' moves its services away"),
            MemberWork.Enable or MemberWork.Disable when node.Kind != RemoteNodeKind.Bundle => Message.Of(
                "remedy-remote-boot",
                $"run 'systemctl {(work == MemberWork.Enable ? "enable" : "disable"):verb} mainstay-remote' on {node.Name:node}"),
            MemberWork.Start or MemberWork.Enable => Message.Of(
                "remedy-start-remote", $"'mainstay resource enable {resource:resource}' brings it online"),
            MemberWork.Stop or MemberWork.Disable => Message.Of(
                "remedy-stop-remote", $"'mainstay resource disable {resource:resource}' takes it offline"),
            MemberWork.Restart => Message.Of(
                "remedy-restart-remote", $"'mainstay resource restart {resource:resource}' takes it offline and brings it back"),
            _ => throw new ArgumentOutOfRangeException(nameof(work)),
        };
    }
}
