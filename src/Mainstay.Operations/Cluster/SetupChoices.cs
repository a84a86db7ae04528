namespace Mainstay.Operations.Cluster;

/// <summary>How a new cluster differs from the usual one.</summary>
public sealed record SetupChoices
{
    /// <summary>Self-fencing stays off even if all hosts have watchdogs.</summary>
    public bool WithoutWatchdog { get; init; }

    /// <summary>The set-up says why self-fencing is on or off.</summary>
    public bool ExplainsWatchdogs { get; init; } = true;

    /// <summary>The cluster gets no UUID.</summary>
    public bool WithoutUuid { get; init; }

    /// <summary>The hosts keep the keys that they have.</summary>
    public bool WithoutKeys { get; init; }

    /// <summary>The hosts are checked, and nothing is written.</summary>
    public bool IsDryRun { get; init; }
}

/// <summary>The outcome of a set-up.</summary>
/// <param name="Hosts">The hosts that have the files.</param>
/// <param name="RingConfiguration">The text of the corosync.conf that the plan amounts to.</param>
public sealed record SetupResult(IReadOnlyList<string> Hosts, string RingConfiguration);
