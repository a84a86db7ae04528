namespace Mainstay.Manager.Core;

/// <content>
/// An administrator may start a service by hand while the cluster leaves it alone. When the cluster takes the service back, each
/// node on which it was stopped therefore gets a possible copy. The next plan probes it, and no start passes the gate before that.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>An unknown OCF agent gets only the calls that Pacemaker makes, because its probe may change anything.</summary>
    private static bool HasHarmlessProbe(ResourceHistory history) =>
        history.Class != "ocf" || history.Provider is "mainstay" or "heartbeat" or "linbit";

    /// <summary>Follows a change of the configuration that may have ended a maintenance.</summary>
    private void DoubtTakenBack(ManagedResources before)
    {
        if (before.LeavesAnyAlone) DoubtTakenBack((resource, node) => before.IsLeftAlone(resource, node.Name));
    }

    /// <param name="wasLeftAlone">Whether the cluster has left a resource alone on a node until now.</param>
    private void DoubtTakenBack(Func<string, NodeRecord, bool> wasLeftAlone)
    {
        if (!Data.AllSpeakRelease5) return;

        // A node that shuts down may leave before its probes, and its entries would then block every start.
        foreach (var node in Data.Nodes.Values.Where(node => node is { IsMember: true, IsShuttingDown: false }))
        {
            foreach (var (resource, history) in node.History)
            {
                if (!IsService(history) || !HasHarmlessProbe(history) || !Managed.Contains(resource)) continue;
                if (!LocalRest.IsStopped(history) || Copies.Find(resource, node.Id) is not null) continue;

                // The scheduler takes an empty probe for the end of a failure, which must last until a cleanup here.
                var failures = history.Entries.Values.Where(AwaitedProbes.IsFailure);
                if (failures.Any(failure => Managed.HasLastingFailure(resource, failure.Operation))) continue;

                // The maintenance of one node also lets its services be moved to the others by hand.
                var hosts = Copies.OfPrimitive(resource).Where(copy => !IsUnrecorded(copy)).Select(copy => Data.Nodes[copy.NodeId]);
                if (!hosts.Append(node).Any(host => IsTakenBack(resource, host))) continue;
                Copies.Put(CopyFor(node, resource, history.Class, history.Provider, history.Type));
            }
        }

        bool IsTakenBack(string resource, NodeRecord node) =>
            wasLeftAlone(resource, node) && !node.HasTransientMaintenance && !Managed.IsLeftAlone(resource, node.Name);
    }
}
