using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;

namespace Mainstay.Cli.Tests.Routines;

/// <summary>n1 directs the work on n2 and is lost. Only these two can run the service.</summary>
public sealed class RescueTests
{
    private const string Upgrade = "cluster rolling run upgrade n2";
    private const string Rescue = "cluster rolling rescue";
    private readonly PlayedCluster _cluster = new();

    public RescueTests() => _cluster.WebCanRunOn.Remove("n3");

    [Theory]
    [InlineData(RoutineStep.Drain)]
    [InlineData(RoutineStep.Stop)]
    [InlineData(RoutineStep.Start)]
    [InlineData(RoutineStep.Release)]
    public void A_sound_node_leaves_standby_and_the_work_can_be_resumed(RoutineStep step)
    {
        LoseDriverIn(step);

        _cluster.Expect(0, Rescue, "n2 has left standby", on: "n2");

        Assert.Equal(["n2"], Assert.Single(_cluster.View().Services).Nodes);
        _cluster.Expect(0, "cluster rolling status", "run: stopped", on: "n2");
        _cluster.Online.Add("n1");
        _cluster.Expect(0, "cluster rolling resume", "has finished");
        Assert.Single(_cluster.Deeds, "upgrade n2");
        Assert.Empty(_cluster.Standby);
    }

    [Fact]
    public void A_node_that_may_be_half_upgraded_stays_in_standby()
    {
        LoseDriverIn(RoutineStep.Run);

        AssertNothingHappens();
    }

    [Theory]
    [InlineData("the driver is not fenced yet")]
    [InlineData("fencing is off")]
    [InlineData("the driver's node is back")]
    [InlineData("a third node runs the service")]
    [InlineData("the node is stopping")]
    [InlineData("the node has no key")]
    public void The_standby_stays_if(string situation)
    {
        LoseDriverIn(RoutineStep.Drain);
        if (situation == "the driver is not fenced yet") _cluster.Unclean = "n1";
        if (situation == "fencing is off") _cluster.IsFencingOff = true;
        if (situation == "the driver's node is back") _cluster.Online.Add("n1");
        if (situation == "a third node runs the service") _cluster.WebCanRunOn.Add("n3");
        if (situation == "the node is stopping") _cluster.Stopping = "n2";
        if (situation == "the node has no key") _cluster.Keys.Clear();

        AssertNothingHappens();
    }

    [Fact]
    public void A_node_that_has_returned_unfit_stays_in_standby_beside_a_third_node()
    {
        LoseDriverIn(RoutineStep.Start);
        _cluster.Findings.Add(new Surprise("agent-missing/n2", Message.Verbatim("n2 lacks an agent")) { UnfitNode = "n2" });

        AssertNothingHappens();
    }

    [Fact]
    public void The_standby_of_an_administrator_stays()
    {
        _cluster.Expect(0, "node standby n2");
        LoseDriverIn(RoutineStep.Stop);

        AssertNothingHappens();
    }

    private void AssertNothingHappens()
    {
        var writes = _cluster.Store.Writes;
        _cluster.Expect(0, Rescue, "Nothing was changed", on: "n2");
        Assert.Equal(writes, _cluster.Store.Writes);
        Assert.Equal(["n2"], _cluster.Standby);
    }

    /// <summary>Kills the command in a step, while n2 is in standby. The daemons of n2 run afterwards.</summary>
    private void LoseDriverIn(RoutineStep step)
    {
        for (var write = 0; write < 30; write++) _cluster.Store.BeforeWrite[write] = KillInStep;
        Assert.Throws<ThreadInterruptedException>(() => _cluster.Run("n1", Upgrade));
        _cluster.Store.BeforeWrite.Clear();
        _cluster.Online.Remove("n1");
        _cluster.Online.Add("n2");

        void KillInStep()
        {
            var isInStep = RoutineStore.Read(_cluster.Store.Read())?.Step == step;
            if (isInStep && _cluster.Standby.Any()) throw new ThreadInterruptedException();
        }
    }
}
