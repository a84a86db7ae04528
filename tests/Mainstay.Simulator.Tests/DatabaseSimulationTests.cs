using Mainstay.Simulator.Databases;
using Mainstay.Simulator.Excusing;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

public sealed class DatabaseSimulationTests
{
    public static TheoryData<DatabaseMutation> Mutations => [.. Enum.GetValues<DatabaseMutation>().Except([DatabaseMutation.None])];

    [Fact]
    public void A_database_loses_no_commit_and_heals_after_each_storm()
    {
        var runs = Runs(40, DatabaseMutation.None).ToList();

        var excused = new ExcuseCounts();
        runs.ForEach(run => excused.Add(run.Excused));
        TestContext.Current.TestOutputHelper?.WriteLine(excused.ToString());
        Assert.All(runs, run => Assert.Null(run.Violation));
        Assert.InRange(runs.Sum(run => run.Failovers), 100, int.MaxValue);
    }

    [Theory]
    [InlineData(2227141066667283UL)]
    [InlineData(2227141066670912UL)]
    public void A_standby_that_has_missed_an_election_heals_by_itself(ulong seed) =>
        Assert.Null(new DatabaseSimulation(seed).Run().Violation);

    [Fact]
    public void An_unacknowledged_change_may_have_the_number_of_a_commit_that_a_restore_has_erased() =>
        Assert.Null(new DatabaseSimulation(3554354025874727UL).Run().Violation);

    [Fact]
    public void A_write_on_a_standby_just_before_its_rebuild_is_kept() =>
        Assert.Null(new DatabaseSimulation(3391324537954339UL).Run().Violation);

    [Fact]
    public void A_second_start_does_not_hide_a_write_on_a_former_primary() =>
        Assert.Null(new DatabaseSimulation(2162515682405674UL).Run().Violation);

    [Fact]
    public void The_quick_seeds_restore_a_primary_behind_a_standby_that_is_no_member() => Assert.Contains(
        Runs(40, DatabaseMutation.TrustsOutsiders), run => run.Violation?.Contains("restored primary", StringComparison.Ordinal) == true);

    [Theory]
    [MemberData(nameof(Mutations))]
    [Suite(Suite.Long)]
    public void The_checks_notice_each_broken_rule(DatabaseMutation mutation) =>
        Assert.NotNull(Runs(1000, mutation).FirstOrDefault(run => run.Violation is not null));

    [Fact]
    public void A_seed_repeats_its_run()
    {
        using var first = new StringWriter();
        using var second = new StringWriter();

        new DatabaseSimulation(7, trace: first).Run();
        new DatabaseSimulation(7, trace: second).Run();

        Assert.Contains("fault", first.ToString(), StringComparison.Ordinal);
        Assert.Equal(first.ToString(), second.ToString());
    }

    private static IEnumerable<KeeperRun> Runs(int count, DatabaseMutation mutation) =>
        Enumerable.Range(1, count).Select(seed => new DatabaseSimulation((ulong)seed, mutation).Run());
}
