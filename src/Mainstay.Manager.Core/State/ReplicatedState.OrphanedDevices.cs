namespace Mainstay.Manager.Core;

/// <content>
/// A merge keeps only one side's fencing operations, but the other side's devices may still be at work. Their targets get no
/// actions until they have answered. Such an answer proves nothing, because its operation may have needed further devices.
/// </content>
internal sealed partial class ReplicatedState
{
    private void AdoptOrphanedDeviceRuns(ExchangeRound round)
    {
        // An earlier release would drop the runs from its state, and its digest would differ.
        var hellos = round.Hellos.Values;
        var isKnownToAll = hellos.All(hello => hello.Protocol >= HelloCommand.Release4Protocol);
        var runs = hellos.SelectMany(hello => hello.DeviceRuns ?? []).Where(run => !HasOperation(run) && !HasAnswered(run)).ToList();
        Data.OrphanedDeviceRuns = isKnownToAll && runs.Count > 0 ? runs : null;

        bool HasOperation(DeviceRun run) =>
            Data.Fencing.GetValueOrDefault(run.FenceId)?.Running is { } attempt && run.Matches(attempt.NodeId, run.FenceId, attempt.Number);

        bool HasAnswered(DeviceRun run) => round.DeviceAnswers.Contains((run.NodeId, run.FenceId, run.Attempt));
    }

    /// <summary>Returns whether there was such a run.</summary>
    private bool EndOrphanedDeviceRuns(Predicate<DeviceRun> hasEnded)
    {
        if (Data.OrphanedDeviceRuns is not { } runs || runs.RemoveAll(hasEnded) == 0) return false;
        if (runs.Count == 0) Data.OrphanedDeviceRuns = null;
        Trigger();
        return true;
    }
}
