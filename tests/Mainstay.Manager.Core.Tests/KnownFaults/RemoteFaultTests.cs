using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests.KnownFaults;

/// <summary>The known faults that concern remote nodes and guests.</summary>
public sealed class RemoteFaultTests
{
    [Fact]
    public void A_recovery_does_not_wait_for_a_remote_node_that_was_never_reached()
    {
        var cluster = UnreachedRemoteTests.StartMembers("stonith-enabled");
        cluster.RunUntil(() => cluster.Where("svc1").Count > 0, "the first start", limitMs: 300_000);
        cluster.RunFor(15_000);

        cluster.Nodes.Single(node => node.Agents.IsActive("svc1")).PowerOff();
        var hasStarted = cluster.TryRunUntil(() => cluster.Where("svc1").Count > 0, limitMs: 20_000);

        KnownFault.Expect("unreached-remote", () => Assert.True(hasStarted, "The service waits for a try to connect."));
    }
}
