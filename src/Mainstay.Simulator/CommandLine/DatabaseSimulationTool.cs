using Mainstay.Simulator.Databases;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay-sim database</c>.</summary>
internal sealed record DatabaseSimulationTool : KeeperCampaign<DatabaseMutation>
{
    protected override string Usage => """
        usage: mainstay-sim database [--seed=N|random] [--count=N] [--jobs=N] [--mutation=NAME] [--trace] [--coverage]

        The keepers of a replicated database and its record under faults. Exit code 1: a commit was lost, two servers accepted
        writes, a copy was destroyed wrongly, or the database did not heal. --coverage lists the points at which something crashed.
        """;

    public static int Run(Terminal terminal, IReadOnlyList<string> args) => new DatabaseSimulationTool().RunCampaign(terminal, args);

    protected override KeeperRun Simulate(ulong seed, TextWriter? trace) => new DatabaseSimulation(seed, Mutation, trace).Run();
}
