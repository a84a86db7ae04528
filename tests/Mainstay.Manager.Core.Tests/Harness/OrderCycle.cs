using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests.Harness;

/// <summary>Two services, of which each must start before the other, beside the healthy service <c>db</c>.</summary>
internal static class OrderCycle
{
    /// <summary>The services, before they are ordered.</summary>
    public static ServicePlans Plans()
    {
        var plans = ServiceOn("node1");
        plans.AddSingle("a");
        plans.AddSingle("b");
        plans.Options["stop-all-resources"] = "true";
        return plans;
    }

    /// <summary>Adds the constraints, and lets all services start.</summary>
    public static void Close(SimCluster cluster)
    {
        cluster.Modify(cluster[1], "constraints", "<rsc_order id='a-b' first='a' then='b'/>");
        cluster.Modify(cluster[1], "constraints", "<rsc_order id='b-a' first='b' then='a'/>");
        cluster.Change(cluster[1], new CibChange { Operation = "delete", XPath = "//nvpair[@name='stop-all-resources']" });
        cluster.RunFor(10_000);
    }
}
