using System.Xml.Linq;
using Mainstay.Operations.Backups;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.Guided;

/// <summary>How far a host has come on its way into the cluster.</summary>
internal enum NodeStage
{
    /// <summary>corosync.conf lacks it.</summary>
    Outside,

    /// <summary>It is in corosync.conf and has the ring's key, but has never run the cluster.</summary>
    Listed,

    /// <summary>It has run the cluster, so its files may be newer than this node's.</summary>
    Started,
}

/// <summary>Examines a host before it becomes a node, and changes nothing. It claims hosts, so give it a session of its own.</summary>
internal sealed class NewHostCheck(HostSession session, NodeWish wish)
{
    private string Name => wish.Node.Name;

    public static CommandFailure AlreadyNode(string name) => CommandFailure.Of(
        "add-node-exists",
        $"{name:node} is a node already: switch it on, or use 'mainstay cluster node rejoin {name:_}' if it was reinstalled");

    /// <exception cref="CommandFailure">The host cannot join.</exception>
    public NodeStage Run()
    {
        var ring = session.ReadRing();
        if (ring.NodeNames.Contains(Name, StringComparer.Ordinal)) return StageOfMember(ring);
        var members = new ClusterMembers(session);
        if (wish.Replaced is { } old && ring.NodeNames.Contains(old, StringComparer.Ordinal))
        {
            members.CheckReplacement(old, wish.Node);
            members.RehearseReplace(old, wish.Node);
        }
        else
        {
            members.CheckAddition(wish.Node);
        }

        CheckPackages(ring);
        return NodeStage.Outside;
    }

    private NodeStage StageOfMember(CorosyncConf ring)
    {
        var checkup = Checkup.OfMembers(session, ring, [session.Paths.Name, Name]);
        checkup.StopIfAny();
        if (checkup.Reports.DistinctBy(host => host.Facts?.Key, StringComparer.Ordinal).Count() > 1) throw AlreadyNode(Name);
        return checkup.Reports[^1].HasState ? NodeStage.Started : NodeStage.Listed;
    }

    private void CheckPackages(CorosyncConf ring)
    {
        var images = new HostImages(session);
        var checkup = new Checkup(session, ring, []);
        images.Check([images.Collect([session.Paths.Name], WithoutOthersServices(ring), [])[0].For(Name)], checkup);
        checkup.StopIfAny();
    }

    private XDocument WithoutOthersServices(CorosyncConf ring)
    {
        var cib = new XDocument(CibSource.Of(session.Context).Read());
        var foreign = GroupsOn(ring.NodeNames).Except(GroupsOn([Name, wish.Replaced ?? Name]), StringComparer.Ordinal).ToList();
        foreach (var group in foreign) CibTree.FindResource(cib, group)?.Remove();
        return cib;

        IEnumerable<string> GroupsOn(IEnumerable<string> nodes) =>
            nodes.SelectMany(node => ProtectedUnits.On(cib, node)).Select(service => service.Group);
    }
}
