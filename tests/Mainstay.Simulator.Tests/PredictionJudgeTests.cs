using Mainstay.Simulator.Predictions;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

public sealed class PredictionJudgeTests
{
    [Fact]
    [Suite(Suite.Long)]
    public void Predictions_come_true_and_few_of_them_are_doubts()
    {
        var verdicts = Seeds(1, count: 20).Select(comparison => comparison.Verdict).ToList();

        Assert.DoesNotContain(PredictionVerdict.FalseSafe, verdicts);
        Assert.DoesNotContain(PredictionVerdict.IncompleteAlarm, verdicts);
        Assert.True(verdicts.Count(verdict => verdict == PredictionVerdict.TrueSafe) > verdicts.Count / 2);
        Assert.True(verdicts.Count(verdict => verdict == PredictionVerdict.TrueAlarm) > verdicts.Count / 5);
    }

    [Theory]
    [InlineData(1366)] // With full nodes, a new plan in mid-transition drops the start of an instance.
    [InlineData(4085)] // An instance on a full node is promoted, so its address finds no room.
    [InlineData(5654)] // The cluster is idle although a new plan would move resources to make room.
    [InlineData(7829)] // After a loss, a newly started instance on a full node is promoted.
    [InlineData(3589079943407807)] // The agent is missing, and the failure of its start is ignored.
    [Suite(Suite.Long)]
    public void A_cluster_that_was_once_called_safe_wrongly_gets_a_doubt(long seed)
    {
        var verdicts = Seeds(seed, count: 1).Select(comparison => comparison.Verdict).ToList();

        Assert.DoesNotContain(PredictionVerdict.FalseSafe, verdicts);
        Assert.Contains(PredictionVerdict.JustifiedDoubt, verdicts);
    }

    [Theory]
    [InlineData(88)] // A primary is reloaded.
    [InlineData(887)] // A level of a topology fails on the one node that cannot use its device.
    [InlineData(7120)] // The last node is lost under no-quorum-policy=ignore.
    [Suite(Suite.Long)]
    public void A_cluster_that_was_once_judged_wrongly_has_no_surprise(int seed) =>
        Assert.DoesNotContain(
            Seeds(seed, count: 1),
            comparison => comparison.Verdict is PredictionVerdict.FalseSafe or PredictionVerdict.IncompleteAlarm);

    [Fact]
    [Suite(Suite.Long)]
    public void Full_nodes_give_no_false_safe_and_few_doubts()
    {
        var verdicts = Enumerable.Range(70, 10)
            .SelectMany(seed => Run(new PredictionJudge((ulong)seed, needsUtilization: true)))
            .Select(comparison => comparison.Verdict)
            .ToList();

        Assert.DoesNotContain(PredictionVerdict.FalseSafe, verdicts);
        Assert.DoesNotContain(PredictionVerdict.IncompleteAlarm, verdicts);
        Assert.True(verdicts.Count(verdict => verdict == PredictionVerdict.NeedlessDoubt) < verdicts.Count / 5);
    }

    [Fact]
    public void Instances_that_a_new_plan_would_stop_are_not_called_safe() =>
        Assert.DoesNotContain(
            new PredictionJudge(10064, needsUtilization: true).Run(),
            comparison => comparison.Verdict == PredictionVerdict.FalseSafe);

    // The search begins at a seed that is known to fail, and goes on if a change of the simulator moves the failure.
    [Theory]
    [InlineData("votes", 15)]
    [InlineData("host-lists", 3)]
    [InlineData("watchdogs", 9)]
    [InlineData("agents", 1)]
    [InlineData("device-checks", 5)]
    [InlineData("unchecked-nodes", 31)]
    [Suite(Suite.Long)]
    public void The_judge_catches_a_predictor_that_is_blind_to_one_kind_of_fact(string blindness, int firstSeed)
    {
        var verdicts = Seeds(firstSeed, count: 500, blindness).Select(comparison => comparison.Verdict);

        var found = verdicts.FirstOrDefault(verdict => verdict == PredictionVerdict.FalseSafe);

        Assert.Equal(PredictionVerdict.FalseSafe, found);
    }

    private static IEnumerable<Comparison> Seeds(long first, int count, string? blindness = null) =>
        Enumerable.Range(0, count).SelectMany(index => Run(new PredictionJudge((ulong)(first + index), blindness)));

    private static List<Comparison> Run(PredictionJudge judge)
    {
        var comparisons = judge.Run();
        TestContext.Current.TestOutputHelper?.WriteLine(judge.Excused.ToString());
        return comparisons;
    }
}
