namespace Mainstay.Simulator.Manager;

/// <summary>What a seed of the profile <c>combined</c> switches on or off, besides the ordinary kinds of fault.</summary>
internal enum CombinedFeature
{
    /// <summary>The cluster counts on watchdogs. Together with sbd, it can count only on those of remote hosts.</summary>
    Watchdogs,

    /// <summary>Members are fenced by poison pills, and lose the disks that hold them.</summary>
    SbdDisks,

    /// <summary>An even number of members has an arbiter, and loses it.</summary>
    QuorumDevice,

    /// <summary>A pair of power strips follows the first device, and members cannot reach some devices.</summary>
    FencingLevels,

    /// <summary>Services run on remote hosts.</summary>
    RemoteNodes,

    /// <summary>Services run in a virtual machine that the cluster manages.</summary>
    Guests,

    /// <summary>A service runs in the containers of a bundle.</summary>
    Bundles,

    /// <summary>The ring reloads its timeouts, and agents reload a parameter.</summary>
    Reloads,

    /// <summary>Services and fence devices take their agents from templates.</summary>
    Templates,

    /// <summary>Wall clocks step in both directions.</summary>
    SteppingClocks,

    /// <summary>Disks are full or slow, hang, or lose their newest revisions.</summary>
    FailingDisks,

    /// <summary>Members return from snapshots.</summary>
    RolledBackDisks,

    /// <summary>One manager or several are stopped in order.</summary>
    StoppedManagers,

    /// <summary>Two members have no arbiter, and take changes while they split.</summary>
    TwoNode,

    /// <summary>A running resource is deleted, also just after its history was lost.</summary>
    Deletions,

    /// <summary>Some services have <c>resource-discovery=never</c> on all hosts, so no plan probes them of its own accord.</summary>
    Unprobed,
}
