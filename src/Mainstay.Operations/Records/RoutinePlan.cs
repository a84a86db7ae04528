using static Mainstay.Operations.Records.RoutineStep;

namespace Mainstay.Operations.Records;

/// <summary>The steps of each kind of routine, and their names.</summary>
public static class RoutinePlan
{
    /// <summary>The steps on each node.</summary>
    public static IReadOnlyList<RoutineStep> Steps(RoutineRecord record)
    {
        RoutineStep[] work = record.Kind switch
        {
            RoutineKind.Restart => [Drain, Stop, Start, Release],
            RoutineKind.Reboot => [Drain, Stop, Reboot, Start, Release],
            RoutineKind.Run => [Drain, Stop, Run, Start, Release],
            RoutineKind.RunAndReboot => [Drain, Stop, Run, Reboot, Start, Release],
            RoutineKind.Drill => [Drain, Fence, Boot, Start, Release],
            RoutineKind.Failover => [Move],
            RoutineKind.FailoverByFencing => [Crash, Boot, Start],
            _ => throw new ArgumentOutOfRangeException(nameof(record)),
        };
        return record.ReturnsServices ? [Check, .. work, Return, Verify] : [Check, .. work, Verify];
    }

    /// <summary>The command that begins a routine.</summary>
    public static string Command(RoutineKind kind) => kind switch
    {
        RoutineKind.Restart => "cluster rolling restart",
        RoutineKind.Reboot => "cluster rolling reboot",
        RoutineKind.Run => "cluster rolling run",
        RoutineKind.RunAndReboot => "cluster rolling run --reboot",
        RoutineKind.Drill => "drill",
        RoutineKind.Failover => "drill failover",
        RoutineKind.FailoverByFencing => "drill failover --fence",
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    /// <summary>How a routine stands, in one word.</summary>
    /// <param name="record">The routine.</param>
    /// <param name="isDriven">Whether its process lives; null if that is unknown.</param>
    public static string Condition(RoutineRecord record, bool? isDriven) => record.State switch
    {
        RoutineState.Finished => "finished",
        RoutineState.Aborted => "aborted",
        RoutineState.Stopped => "stopped",
        _ when isDriven is null => "unknown",
        _ when isDriven == false => "interrupted",
        _ => record.IsAborting ? "aborting" : "running",
    };

    /// <summary>What happens in a step.</summary>
    public static Message Describe(RoutineStep step) => step switch
    {
        Check => Message.Of("routine-step-check", "checking that the cluster can spare the node"),
        Drain => Message.Of("routine-step-drain", "moving the services away"),
        Stop => Message.Of("routine-step-stop", "stopping the cluster daemons"),
        Run => Message.Of("routine-step-run", "running the command"),
        Reboot => Message.Of("routine-step-reboot", "rebooting"),
        Start => Message.Of("routine-step-start", "starting the cluster daemons"),
        Release => Message.Of("routine-step-release", "letting the node run services again"),
        Return => Message.Of("routine-step-return", "moving the services back"),
        Verify => Message.Of("routine-step-verify", "checking the health of the cluster"),
        Fence => Message.Of("routine-step-fence", "fencing the node"),
        Boot => Message.Of("routine-step-boot", "waiting for the host to boot"),
        Move => Message.Of("routine-step-move", "forcing the service off the node"),
        Crash => Message.Of("routine-step-crash", "fencing the node under the service"),
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };

    /// <summary>Whether the hosts boot in the course of a routine.</summary>
    internal static bool Reboots(RoutineRecord record) => Steps(record).Any(step => step is Reboot or Boot);

    /// <summary>The record after its step has succeeded.</summary>
    internal static RoutineRecord Advance(RoutineRecord record)
    {
        if (record.Step != Verify)
        {
            return record with { Step = Steps(record).SkipWhile(step => step != record.Step).ElementAt(1) };
        }

        var next = record with { Done = record.Done + 1, Step = Check, Boot = null, Places = [] };
        return next.Done == next.Nodes.Count ? next.Closed(RoutineState.Finished) : next;
    }
}
