namespace Mainstay.Totem;

/// <summary>The last disturbance that this member saw from a node before it was held out.</summary>
public enum HoldOutCause : byte
{
    /// <summary>It was lost, or did not answer while a ring was formed.</summary>
    Lost = 1,

    /// <summary>The ring had to wait for it.</summary>
    Stalled = 2,

    /// <summary>The node demanded a new ring although the token circulated and no member was missing.</summary>
    Restless = 3,

    /// <summary>The node left without a leave message and returned before its absence was detected.</summary>
    Returned = 4,

    /// <summary>No ring could be formed with it: it loses too many packets.</summary>
    Obstructing = 5,
}
