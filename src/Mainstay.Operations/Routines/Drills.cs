using System.Xml.Linq;
using Mainstay.Operations.Health;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>Chooses what a drill works on.</summary>
public sealed class Drills(OperationContext context)
{
    private readonly XDocument _cib = CibSource.Of(context).Read();
    private readonly RoutineView _view = LiveRoutineCluster.Of(context).View();

    /// <summary>The drill of the node whose proof is missing or oldest.</summary>
    public RoutineRequest MostOverdue()
    {
        // Somebody may be working on a node in standby.
        var node = _view.Nodes.Where(node => node is { IsOnline: true, IsStandby: false })
            .MinBy(node => ProofOf(node.Name).PassedAt ?? 0)
            ?? throw CommandFailure.Of("drill-no-node", "no node is online and out of standby: name the node to fence");
        return new RoutineRequest(RoutineKind.Drill, [node.Name]);
    }

    /// <summary>The drill that takes a service off its node.</summary>
    /// <param name="service">A resource. A member of a group or clone stands for the whole.</param>
    /// <param name="fences">Whether the node is fenced under the running service.</param>
    /// <param name="probe">The address and TCP port to which clients connect, or null.</param>
    public RoutineRequest Failover(XElement service, bool fences, string? probe)
    {
        var id = CibTree.Outermost(service).Id();
        var node = _view.Service(id)?.Home ?? throw CommandFailure.Of(
            "drill-service-unsuitable",
            $"{id:resource} has no failover to measure: name a service that runs, or is promoted, on exactly one node");
        NonMembers.Refuse(NodeSection.Remotes(_cib), [node], fences ? MemberWork.FencingDrill : MemberWork.FailoverDrill);
        if (fences) RequireProof(node, id);
        else RequireMovable(node, id);
        if (probe is not null) ConnectionProbe.Check(probe);
        var kind = fences ? RoutineKind.FailoverByFencing : RoutineKind.Failover;
        return new RoutineRequest(kind, [node]) { Service = id, Probe = probe };
    }

    /// <summary>Refuses to fence a node under a service unless the node has passed a drill.</summary>
    internal void RequireProof(string node, string service)
    {
        // A device that the drill has passed over may work by now, and switch the wrong plug.
        if (ProofOf(node) is { PassedAt: not null, Scope: null or { PassedOver.Count: 0 } }) return;
        throw CommandFailure.Of(
            "drill-fencing-unproven",
            $"a faulty fence device would let {service:resource} run twice: first run 'mainstay drill {node:node}'");
    }

    // A service that survives the loss of its node may still be unable to leave alone, as the address of a promoted role is.
    private void RequireMovable(string node, string service)
    {
        if (!LiveRoutineCluster.Of(context).WouldStopIfBanned(_view.Service(service)!)) return;
        throw CommandFailure.Of(
            "drill-service-immovable",
            $"{service:resource} would stop instead of leaving {node:node}. If it follows another resource, such as a promoted role, "
            + $"name that resource. 'mainstay explain {service:_}' shows what holds it");
    }

    private FencingProof ProofOf(string node) => FencingProof.Read(_cib, node, context.Now.ToUnixTimeSeconds());
}
