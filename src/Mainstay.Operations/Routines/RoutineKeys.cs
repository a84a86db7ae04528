using Mainstay.Operations.Hosts;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>
/// Gives the nodes the key of a routine, and takes it away at the end. The key of the ring would not do: a cluster may
/// have none, and with a lasting key the record of finished work could be put back and resumed.
/// </summary>
internal sealed class RoutineKeys(OperationContext context, IRoutineCluster cluster, IRoutineHosts hosts)
{
    /// <summary>Stores the key on this node, on the nodes of the plan, and on each other member that answers.</summary>
    public void Share(RoutineRecord record)
    {
        List<string> needed = [hosts.Self.Node, .. record.Nodes];
        Peers.Require(Store(needed, record.Id, record.Key!));
        Store(Members().Except(needed, StringComparer.Ordinal), record.Id, record.Key!);
    }

    /// <summary>Erases the key of a routine that has ended.</summary>
    public void Erase(RoutineRecord record)
    {
        // An aborted routine may have left its present node out of the cluster.
        var present = record.Nodes.ElementAtOrDefault(record.Done);
        var nodes = cluster.View().Nodes.Where(node => node.IsOnline || node.Name == present);
        var answers = Store(nodes.Select(node => node.Name), record.Id, key: []);
        foreach (var problem in answers.Select(answer => answer.Problem).OfType<Message>())
        {
            context.Emit(Report.Warning(
                "routine-key-left",
                $"{problem:problem}; remove {LiveRoutineHosts.KeyFileOf(record.Id):file} there, if it exists"));
        }
    }

    private IEnumerable<string> Members() =>
        cluster.View().Nodes.Where(node => node.IsOnline).Select(node => node.Name);

    private List<PeerAnswer<bool>> Store(IEnumerable<string> nodes, Guid id, byte[] key) => Peers.Each(nodes, node =>
    {
        hosts.StoreKey(node, id, key);
        return true;
    });
}
