using Mainstay.Simulator.Databases;
using Mainstay.Simulator.Volumes;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

public sealed class VolumeSimulationTests
{
    [Fact]
    public void A_volume_loses_no_write_and_heals_after_each_storm()
    {
        var runs = Runs(100, VolumeMutation.None).ToList();

        Assert.All(runs, run => Assert.Null(run.Violation));
        Assert.InRange(runs.Sum(run => run.Failovers), 400, int.MaxValue);
    }

    [Fact]
    public void A_frozen_primary_that_was_promoted_by_hand_is_reset() => Assert.Null(new VolumeSimulation(9012364).Run().Violation);

    [Fact]
    public void A_restored_copy_is_not_stale_after_its_forced_promotion() => Assert.Null(new VolumeSimulation(30002140).Run().Violation);

    [Fact]
    public void A_primary_that_was_forced_by_hand_mounts_only_after_its_lost_peer_is_struck_off() =>
        Assert.Null(new VolumeSimulation(985212283).Run().Violation);

    [Fact]
    public void A_promotion_by_hand_proves_nothing_if_the_manager_confirms_it_before_the_next_look() =>
        Assert.Null(new VolumeSimulation(985213942).Run().Violation);

    [Fact]
    [Suite(Suite.Long)]
    public void Host_keeper_and_manager_crash_before_and_after_each_kind_of_step()
    {
        string[] steps =
        [
            "Build", "EndBuild", "OrderBuild", "Attach", "Connect", "Disconnect", "EnterPromotion", "Promote", "ForcePromote", "Format",
            "HandOut", "Demote", "CloseRecord", "Resume", "NewGeneration", "SetCount", "Verify", "RequestFencing", "HandOver",
            "RenewRecord", "RecordAlone", "RecordJoining", "RecordMirrored",
        ];
        string[] moments = ["Power before", "Power after", "Keeper before", "Keeper after", "Manager before", "Manager after"];

        var runs = Runs(8000, VolumeMutation.None).ToList();

        Assert.All(runs, run => Assert.Null(run.Violation));
        var wanted = moments.SelectMany(moment => steps.Select(step => $"{moment} {step}"));
        Assert.Empty(wanted.Except(runs.SelectMany(run => run.CrashPoints), StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(VolumeMutation.ClosesForLostPrimary, "lacks an acknowledged write")]
    [InlineData(VolumeMutation.IgnoresTokens, "lacks an acknowledged write")]
    [InlineData(VolumeMutation.TrustsUpToDate, "lacks an acknowledged write")]
    [InlineData(VolumeMutation.ThawsAtOnce, "lacks an acknowledged write")]
    [InlineData(VolumeMutation.NeverHandsOver, "lacks an acknowledged write")]
    [InlineData(VolumeMutation.HoldsNothing, "the held copy")]
    [InlineData(VolumeMutation.DiscardsChanges, "only it has some writes")]
    [InlineData(VolumeMutation.FormatsAgain, "formats a volume")]
    [InlineData(VolumeMutation.IgnoresCounts, "the copies of a mirror differ")]
    [Suite(Suite.Long)]
    public void The_checks_notice_the_harm_of_each_broken_rule(VolumeMutation mutation, string harm) =>
        Assert.Contains(Runs(2000, mutation), run => run.Violation?.Contains(harm, StringComparison.Ordinal) == true);

    [Fact]
    public void A_seed_repeats_its_run()
    {
        using var first = new StringWriter();
        using var second = new StringWriter();

        new VolumeSimulation(7, trace: first).Run();
        new VolumeSimulation(7, trace: second).Run();

        Assert.Contains("fault", first.ToString(), StringComparison.Ordinal);
        Assert.Equal(first.ToString(), second.ToString());
    }

    private static IEnumerable<KeeperRun> Runs(int count, VolumeMutation mutation) =>
        Enumerable.Range(1, count).Select(seed => new VolumeSimulation((ulong)seed, mutation).Run());
}
