using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Local;

namespace Mainstay.Operations;

/// <summary>What work on hosts has to know from the cluster's CIB.</summary>
public interface ILocalCluster
{
    /// <summary>
    /// The means of fencing that two nodes lose when their ring goes over to <c>two_node</c>, or null.
    /// </summary>
    Report? FencingLossUnderTwoNode(IReadOnlyList<string> nodes);

    /// <summary>Checks the health of the cluster. The result is null if no manager runs on this host.</summary>
    HealthReport? CheckHealth();

    /// <summary>The remote and guest nodes; null if the manager runs and does not give this host the CIB.</summary>
    RemoteNodeList? RemoteNodes();

    /// <summary>The remote and guest nodes that a member is connected to. The list is empty unless this host is a running member.</summary>
    IReadOnlyList<string> ConnectedRemoteNodes();

    /// <summary>Whether the running cluster counts on the watchdogs of its nodes.</summary>
    bool UsesSelfFencing();

    /// <summary>What the nodes of the running cluster have promised about their watchdogs.</summary>
    IReadOnlyList<NodeWatchdog> Promises();

    /// <summary>The means of fencing that the cluster loses when self-fencing is switched off, or null.</summary>
    FencingLoss? FencingLossWithoutWatchdogs();
}
