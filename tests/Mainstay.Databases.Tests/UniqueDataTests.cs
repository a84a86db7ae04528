using Mainstay.Databases.Core.Keeping;
using static Mainstay.Databases.Tests.KeeperHost;

namespace Mainstay.Databases.Tests;

/// <summary>A copy is given up only if it is proven to hold nothing unique, and replaced data never passes for the newest.</summary>
public sealed class UniqueDataTests
{
    /// <summary>The node n1 was the primary. Its successor n2 has the first ten of its changes.</summary>
    private static readonly DatabaseRecord s_afterFailover = DatabaseRecord.First("n2") with
    {
        IsBeingAdopted = false,
        Base = Position(10),
        Suspects = [new SuspectCopy("n1", SurplusKind.Unacknowledged) { Fork = Position(10), WasPrimary = true }],
    };

    private static readonly DatabaseRecord s_ofN1 =
        DatabaseRecord.First("n1") with { IsBeingAdopted = false, Members = ["n2"], Base = Position(10) };

    private static readonly KeeperPeer s_primary = new("n2", new KeeperReport(KeeperPhase.Primary), IsDown: false);
    private static readonly KeeperPeer s_down = new("n2", Report: null, IsDown: true);

    [Theory]
    [InlineData(1, false, true, OldDataFate.KeepForNow)]
    [InlineData(1, false, false, OldDataFate.Keep)]
    [InlineData(1, true, true, OldDataFate.Keep)]
    [InlineData(2, false, true, OldDataFate.Keep)]
    [InlineData(null, false, true, OldDataFate.Keep)]
    public void A_tail_is_expendable_only_in_an_unwritten_first_run(int? starts, bool hasRunOutside, bool isUnwritten, OldDataFate fate)
    {
        var host = new KeeperHost(s_afterFailover, s_primary) { Starts = starts, MayHaveRunOutside = hasRunOutside };

        var steps = host.Observe(AtRest(11) with { CanHideWrites = true, IsUnwrittenSinceStart = isUnwritten });

        Assert.Equal(fate, Assert.Single(steps.OfType<KeeperStep.Rebuild>()).OldData);
    }

    [Fact]
    public void An_engine_that_hides_no_write_rewinds_after_any_number_of_starts()
    {
        var steps = new KeeperHost(s_afterFailover, s_primary).Observe(AtRest(11));

        Assert.True(Assert.Single(steps.OfType<KeeperStep.Rebuild>()).Rewinds);
    }

    [Fact]
    public void A_write_on_a_former_primary_is_kept_although_its_keeper_restarts()
    {
        var host = new KeeperHost(s_afterFailover, s_primary with { Report = null }) { Starts = 1 };
        host.Observe(AtRest(11));
        host.Peer = s_primary;

        host.RestartKeeper();
        var steps = host.Observe(AtRest(12) with { HasCommittedSinceStart = true });

        Assert.Equal(OldDataFate.Keep, Assert.Single(steps.OfType<KeeperStep.Rebuild>()).OldData);
    }

    [Theory]
    [InlineData(0, true, true)]
    [InlineData(1, false, true)]
    [InlineData(1, true, false)]
    [InlineData(2, false, false)]
    public void A_former_primary_rejoins_only_if_no_write_can_have_the_number_of_a_dropped_commit(int starts, bool hasCommit, bool rejoins)
    {
        var host = new KeeperHost(s_afterFailover, s_primary) { Starts = starts };

        var steps = host.Observe(AtRest(10) with { CanHideWrites = true, CanReuseNumbers = true, HasCommittedSinceStart = hasCommit });

        Assert.Equal(rejoins, host.Record.SuspectOf("n1") is null);
        Assert.Equal(!rejoins, steps.Exists(step => step is KeeperStep.Rebuild { OldData: OldDataFate.Keep }));
    }

    [Fact]
    public void A_primary_with_replaced_data_neither_starts_nor_votes()
    {
        var host = new KeeperHost(s_ofN1, s_down) { Copy = CopyState.Replaced };

        Assert.Empty(host.Observe(Stopped));

        Assert.Equal((KeeperPhase.Held, "keeper-older-data", null), (host.Report.Phase, host.Report.Problem?.Code, host.Report.Score));
    }

    [Fact]
    public void Replaced_data_is_kept_beside_a_copy_of_the_next_primary()
    {
        var steps = new KeeperHost(s_afterFailover, s_primary) { Copy = CopyState.Replaced }.Observe(Stopped);

        Assert.Equal(OldDataFate.Keep, Assert.Single(steps.OfType<KeeperStep.Rebuild>()).OldData);
    }

    [Fact]
    public void A_primary_that_has_served_outside_the_cluster_keeps_its_role_and_loses_its_members()
    {
        var host = new KeeperHost(s_ofN1, s_down) { Copy = CopyState.Diverged, IsPromoted = true };

        Assert.IsType<KeeperStep.Start>(host.Observe(Stopped, rounds: 3)[^1]);

        Assert.Equal((CopyState.Complete, 0), (host.Copy, host.Record.Members.Count));
    }

    [Fact]
    public void No_copy_fits_replaced_data_that_an_administrator_has_promoted()
    {
        var host = new KeeperHost(s_ofN1.Force("n1", ["n1", "n2"]), s_down) { Copy = CopyState.Replaced };
        host.Observe(Stopped, rounds: 2);
        host.IsPromoted = true;

        Assert.Contains(host.Observe(AtRest(30)), step => step is KeeperStep.Promote);

        Assert.Equal((SurplusKind.Unknown, 0UL), (host.Record.SuspectOf("n2")?.Surplus, host.Record.SuspectOf("n2")?.Fork?.Count));
        Assert.False(host.Record.IsRestored);
    }

    [Theory]
    [InlineData(20, true)]
    [InlineData(15, false)]
    public void A_host_that_was_turned_back_as_a_whole_does_not_serve_older_data(int found, bool serves)
    {
        var host = new KeeperHost(s_ofN1, s_primary with { Report = new KeeperReport(KeeperPhase.Following) }) { IsPromoted = true };
        var serving = new ServerFacts(ServerState.Writable)
        {
            Applied = Position(20),
            Rule = new CommitRule(Waits: true, ["n2"]),
            IsSettled = true,
            Links = [new StandbyLink("n2", Position(20), Position(20), Progress: 1)],
        };
        host.Observe(serving);
        host.Now += 60_000;
        host.Observe(serving);
        host.IsPromoted = false;
        host.Peer = s_down;

        host.RestartKeeper();
        host.Observe(AtRest(found));
        host.IsPromoted = host.Report.Score is not null;

        Assert.Equal(serves, host.Observe(AtRest(found)).Exists(step => step is KeeperStep.Promote));
    }
}
