namespace Mainstay.Simulator.Interruptions;

/// <summary>What comes between the steps of an operation.</summary>
internal enum InterruptionKind
{
    Refresh,
    Cleanup,

    /// <summary>A cleanup after the service has failed on the source, and was recovered there.</summary>
    CleanupFailure,

    Delete,

    /// <summary>The cluster or one node goes into maintenance. This opens a window.</summary>
    Maintenance,

    /// <summary>The service becomes unmanaged. This opens a window.</summary>
    Unmanage,

    /// <summary>The window is closed by the very next request.</summary>
    Undo,

    /// <summary>The daemons of a node stop in order.</summary>
    Stop,

    /// <summary>A manager or a remote daemon is killed, and is back after a second.</summary>
    Restart,

    /// <summary>A host loses its power.</summary>
    Loss,
}

/// <summary>One interruption.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Host">The host at which it is aimed; null for the whole cluster.</param>
internal sealed record Interruption(InterruptionKind Kind, string? Host = null)
{
    public bool OpensWindow => Kind is InterruptionKind.Maintenance or InterruptionKind.Unmanage;

    /// <summary>Whether it hits a host. All others are requests, which the ring orders.</summary>
    public bool HitsHost => Kind is InterruptionKind.Stop or InterruptionKind.Restart or InterruptionKind.Loss;

    public string Name { get; } = Host is null ? CaseWords.Of(Kind) : $"{CaseWords.Of(Kind)}@{Host}";
}

/// <summary>One run of the enumeration.</summary>
/// <param name="Scene">The cluster and its operation.</param>
/// <param name="Moment">The name of the <see cref="SceneMoment"/> at which the first interruption comes.</param>
/// <param name="First">The first interruption; null for the undisturbed operation.</param>
/// <param name="Second">What happens inside the window that the first one opens; null for nothing.</param>
internal sealed record InterruptionCase(Scene Scene, string Moment, Interruption? First, Interruption? Second = null)
{
    public IEnumerable<Interruption> Interruptions => new[] { First, Second }.OfType<Interruption>();

    /// <summary>The parts of its name, in the order of <see cref="CaseWords.Dimensions"/>.</summary>
    public string[] Words =>
        [.. Scene.Words, Moment, First is null ? "none" : string.Join('+', Interruptions.Select(interruption => interruption.Name))];

    public string Name => string.Join('/', Words);

    public static InterruptionCase Undisturbed(Scene scene) => new(scene, SceneMoment.After, First: null);
}
