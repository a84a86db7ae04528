namespace Mainstay.Scheduler.Tests;

/// <summary>What a resilience check costs, counted in steps as in <see cref="WorkTests"/>.</summary>
public sealed class ResilienceWorkTests
{
    private const int Nodes = 3;
    private const int Resources = 40;
    private const int Factor = 4;
    private const double GrowthMax = 1.25;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Work_grows_like_the_number_of_resources(bool isChain)
    {
        double small = Steps(Resources, isChain);
        double large = Steps(Factor * Resources, isChain);
        Assert.InRange(large / small, Factor / GrowthMax, Factor * GrowthMax);
    }

    [Fact]
    public void The_work_of_carrying_a_plan_out_is_counted()
    {
        var cluster = Cluster(Resources, isChain: false);
        var plan = cluster.Plan();
        new SimulatedExecution(cluster.Document(), plan.State, TestCluster.Now).Run(plan.Graph, []);
        int probes = Nodes * Resources;
        Assert.InRange(plan.State.Work.Simulated, 2 * probes, 10 * probes);
    }

    private static long Steps(int resources, bool isChain)
    {
        var options = new PlannerOptions { Now = TestCluster.Now };
        var check = new ResilienceCheck(Cluster(resources, isChain).Document(), options, QuorumAssumption.Majority);
        var outcomes = check.Nodes.Select(node => check.Evaluate([node])).ToList();
        Assert.Equal(resources, outcomes.Sum(outcome => outcome.Recovered));
        return check.Steps + outcomes.Sum(outcome => outcome.Steps);
    }

    // No resource has been probed yet, so the first transition has an action for each resource on each node.
    private static TestCluster Cluster(int resources, bool isChain)
    {
        var cluster = new TestCluster(Nodes, fencing: true);
        for (int index = 0; index < resources; index++)
        {
            cluster.Primitive($"r{index}");
            if (!isChain || index == 0) continue;
            cluster.Colocation($"r{index}", $"r{index - 1}", "INFINITY").Order($"r{index - 1}", $"r{index}");
        }

        return cluster;
    }
}
