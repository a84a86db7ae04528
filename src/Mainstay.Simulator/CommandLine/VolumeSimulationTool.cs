using Mainstay.Simulator.Databases;
using Mainstay.Simulator.Volumes;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay-sim volume</c>.</summary>
internal sealed record VolumeSimulationTool : KeeperCampaign<VolumeMutation>
{
    protected override string Usage => """
        usage: mainstay-sim volume [--seed=N|random] [--count=N] [--jobs=N] [--mutation=NAME] [--trace] [--coverage]

        The keepers of a replicated volume and its record under faults, with a model of DRBD. Exit code 1: a write was lost, two nodes
        wrote, a copy was overwritten wrongly, or the volume did not heal. --coverage lists the points at which something crashed.
        """;

    public static int Run(Terminal terminal, IReadOnlyList<string> args) => new VolumeSimulationTool().RunCampaign(terminal, args);

    protected override KeeperRun Simulate(ulong seed, TextWriter? trace) => new VolumeSimulation(seed, Mutation, trace).Run();
}
