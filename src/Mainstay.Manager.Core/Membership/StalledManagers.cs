namespace Mainstay.Manager.Core;

/// <summary>
/// A manager that missed a roll call still exists, and may go on when its host has recovered. Fencing that host would stop healthy
/// services, so the others wait longer than after a crash.
/// </summary>
internal static class StalledManagers
{
    /// <summary>With the roll call and <see cref="ManagerGrace.ReturnMs"/>, the cluster outlasts a stall of 40 s.</summary>
    private const int ExtraWaitMs = 20_000 - ManagerGrace.ReturnMs;

    /// <summary>The wait also delays recoveries on other nodes, so a node without services does not get it.</summary>
    public static int ExtraWaitFor(NodeRecord? node) => node is not null && LocalRest.RunsServices(node.History.Values) ? ExtraWaitMs : 0;
}
