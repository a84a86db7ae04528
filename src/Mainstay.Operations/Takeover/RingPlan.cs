namespace Mainstay.Operations.Takeover;

/// <summary>How a takeover changes the ring daemons.</summary>
public enum RingSwitch
{
    /// <summary>Each new daemon joins the running ring.</summary>
    OneByOne,

    /// <summary>All old daemons stop first, because a new one might be unable to join them.</summary>
    Together,

    /// <summary>All old daemons stop first, and corosync.conf is exchanged, because one of the stacks has Corosync 2.</summary>
    Converted,
}

/// <summary>What the check has decided about the ring.</summary>
/// <param name="Change">How the daemons are changed.</param>
public sealed record RingPlan(RingSwitch Change)
{
    /// <summary>Mainstay's corosync.conf in place of that of Corosync 2. It is null if no such file was made.</summary>
    public string? ConvertedConf { get; init; }

    /// <summary>Whether that file needs a new key.</summary>
    public bool NeedsNewKey { get; init; }
}
