using static Mainstay.Databases.Core.Keeping.KeeperDecision;

namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// Deals with data that somebody has put in the place of a copy. It neither runs nor votes, so the members elect a primary among
/// themselves. The node then takes a new copy, and keeps that data. Only an administrator can declare it the best copy.
/// </summary>
internal static class ReplacedData
{
    public static KeeperDecision Decide(KeeperView view, Rebuilder rebuilder)
    {
        var held = Stuck(KeeperPhase.Held, KeeperProblems.OlderData);
        if (view.Record is not { } record || view.IsUnmanaged) return held;
        if (view.Server.State != ServerState.Stopped) return held with { Step = new KeeperStep.Stop() };
        if (record.Primary != view.Node) return view.ServingPrimary is null ? held : rebuilder.Request(view, RebuildNeed.NoData);
        if (record.IsRestored) return Of(KeeperPhase.Starting, new KeeperStep.NoteCopy(CopyState.Complete));

        // Only a forced promotion leaves a suspect without a fork.
        if (!record.Suspects.Any(suspect => suspect.Fork is null)) return held;

        // No comparison with this data can show that it has the changes of another copy.
        var suspects = record.Suspects.Select(suspect => suspect with { Fork = LogPosition.Empty });
        return Of(KeeperPhase.Starting, new KeeperStep.WriteRecord(record with { Suspects = [.. suspects], IsRestored = true }));
    }
}
