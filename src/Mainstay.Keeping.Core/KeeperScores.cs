namespace Mainstay.Keeping.Core;

/// <summary>The promotion scores. The scheduler promotes the node with the highest, unless constraints say otherwise.</summary>
public static class KeeperScores
{
    /// <summary>The node has the promoted role.</summary>
    public const int Promoted = 2000;

    /// <summary>The node is the recorded primary, so its promotion makes no other copy suspect.</summary>
    public const int RecordedPrimary = 1000;

    /// <summary>The node is the target of a switchover.</summary>
    public const int Successor = 500;

    /// <summary>The node is a member that has caught up.</summary>
    public const int CaughtUp = 100;

    /// <summary>The same, but the node would lack a slot or serve differently.</summary>
    public const int WithReservation = 50;

    /// <summary>The node is a member that may have to catch up during its promotion.</summary>
    public const int Behind = 10;
}
