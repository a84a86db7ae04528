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

    /// <summary>The remote and guest nodes. The list is empty if this host cannot read a CIB.</summary>
    /// <param name="isRunning">Whether the list is that of the running cluster. The one on the disk may be outdated.</param>
    RemoteNodeList RemoteNodes(out bool isRunning);

    /// <summary>Whether the running cluster counts on the watchdogs of its nodes.</summary>
    bool UsesSelfFencing();

    /// <summary>What the nodes of the running cluster have promised about their watchdogs.</summary>
    IReadOnlyList<NodeWatchdog> Promises();

    /// <summary>The means of fencing that the cluster loses when self-fencing is switched off, or null.</summary>
    FencingLoss? FencingLossWithoutWatchdogs();
}
