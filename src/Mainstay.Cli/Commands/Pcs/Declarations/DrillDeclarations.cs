using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Drills of fencing and failover.</summary>
internal static class DrillDeclarations
{
    private static PcsCommand Default => new("drill", "[NODE... | --all] [--failback] [--yes]", DrillCommands.Fence)
    {
        Summary = "Prove that a node can be fenced, by really fencing it",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.RunsDrill,
        Plan = DrillCommands.PlanFencing,
        Description = """
            Moves the services away from a node, has the cluster fence it, waits until it has booted, and brings it
            back. Without arguments, it takes the node whose last proof is oldest. The host loses its power, so programs
            that run on it outside the cluster lose their unwritten data.

            A success is recorded in the node attribute `mainstay-fence-proven`. If the drill stops, use
            `cluster rolling status`, `cluster rolling resume` and `cluster rolling abort`.
            """,
        Options = [Flag("all", "Fence all nodes, one after the other."), Yes, .. RollingDeclarations.RoutineOptions],
        Examples = [new("drill node2"), new("drill --all --failback --yes")],
    };

    private static PcsCommand Failover => new(
        "drill failover", "SERVICE [probe=ADDRESS:PORT] [--fence] [--failback] [--yes]", DrillCommands.Failover)
    {
        Summary = "Make a service fail over, and measure the gap",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.RunsDrill,
        Plan = DrillCommands.PlanFailover,
        Description = """
            Forces a service off its node, and measures the time until it runs on another. With `probe=`, it also
            connects to that TCP port every 50 ms, and reports how long a client could not. The service is really
            interrupted. With `--fence`, all programs on the node lose their unwritten data.
            """,
        Options =
        [
            Flag("fence", "Fence the node while all its services run, instead of stopping one service in order."),
            Yes,
            .. RollingDeclarations.RoutineOptions,
        ],
        Examples = [new("drill failover web probe=192.0.2.10:443"), new("drill failover web --fence --failback")],
    };

    private static PcsCommand Schedule => new("drill schedule", "", DrillCommands.ShowSchedule)
    {
        Summary = "Show when drills run",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = "Prints the calendar of the fencing drills. A new cluster has none.",
        Examples = [new("drill schedule")],
    };

    private static PcsCommand SetSchedule => new("drill schedule set", "CALENDAR", DrillCommands.SetSchedule)
    {
        Summary = "Fence one node at regular times",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Installs the systemd timer `mainstay-drill.timer` on all nodes. At each time of the calendar, the node with
            the oldest proof is drained and fenced. No drill begins while the health has a warning or is unknown.
            `man systemd.time` describes the calendar.
            """,
        Examples = [new("drill schedule set 'Sun 03:00 UTC'")],
    };

    private static PcsCommand DeleteSchedule => new("drill schedule delete|remove", "", DrillCommands.DeleteSchedule)
    {
        Summary = "End the regular drills",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = "Removes the schedule, also while nodes are down. A drill that has begun goes on.",
        Examples = [new("drill schedule delete")],
    };

    private static PcsCommand Trigger => new("drill schedule trigger", "CALENDAR", DrillCommands.Trigger)
    {
        Summary = "Run the scheduled drill now, as the timer does",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Fences a node without asking, so programs outside the cluster lose their unwritten data there. It does
            nothing if the cluster has another calendar, or if a drill or rolling work has begun within the last hour.
            """,
        Examples = [new("drill schedule trigger 'Sun 03:00 UTC'")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Default, Failover, Schedule, SetSchedule, DeleteSchedule, Trigger];
}
