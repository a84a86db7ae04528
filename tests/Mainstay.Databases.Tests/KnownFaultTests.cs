using Mainstay.Databases.Core.Keeping;
using Mainstay.Testing;
using static Mainstay.Databases.Tests.KeeperHost;

namespace Mainstay.Databases.Tests;

/// <summary>The faults of <c>docs/known-faults.md</c> that show without a server. The lab scripts have the others.</summary>
public sealed class KnownFaultTests
{
    [Fact]
    public void A_host_that_was_turned_back_by_less_than_a_minute_does_not_serve_older_data()
    {
        var record = DatabaseRecord.First("n1") with { IsBeingAdopted = false, Members = ["n2"], Base = Position(10) };
        var host = new KeeperHost(record, new KeeperPeer("n2", Report: null, IsDown: true)) { IsPromoted = true };
        host.Observe(new ServerFacts(ServerState.Writable) { Applied = Position(20) });
        host.IsPromoted = false;

        host.RestartKeeper();
        host.Observe(AtRest(15));
        host.IsPromoted = host.Report.Score is not null;
        var steps = host.Observe(AtRest(15));

        KnownFault.Expect("database-host-turned-back", () => Assert.DoesNotContain(steps, step => step is KeeperStep.Promote));
    }
}
