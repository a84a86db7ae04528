namespace Mainstay.Agents.Fencing;

/// <summary>A device of the table and what is known of it at run time.</summary>
internal sealed class RegisteredDevice(FenceDevice device)
{
    private readonly SemaphoreSlim? _slots = device.ActionLimit == int.MaxValue ? null : new SemaphoreSlim(device.ActionLimit);

    public FenceDevice Device { get; } = device;

    public FenceDeviceOrigin Origin { get; set; }

    /// <summary>Whether the device has worked on this node.</summary>
    public volatile bool IsVerified;

    /// <summary>Whether <c>list</c> failed while no check was configured. <c>status</c> is then used instead.</summary>
    public volatile bool HasListFailed;

    private volatile TargetList? _targets;

    /// <summary>The last good <c>list</c>.</summary>
    public IReadOnlyList<string>? Targets => _targets?.Names;

    /// <summary>When the target list was read.</summary>
    public TimeSpan TargetsAt => _targets?.TakenAt ?? TimeSpan.Zero;

    /// <summary>The <c>list</c> in progress, or the last one.</summary>
    public Task<IReadOnlyList<string>?>? Listing { get; set; }

    /// <summary>Whether that run gives up after one try. A fencing needs its retries.</summary>
    public bool ListingTriesOnce { get; set; }

    /// <summary>Waits until another run is allowed (<c>pcmk_action_limit</c>), in order of arrival.</summary>
    public Task EnterAsync(CancellationToken cancellationToken) => _slots?.WaitAsync(cancellationToken) ?? Task.CompletedTask;

    public void Leave() => _slots?.Release();

    /// <summary>Takes a new list.</summary>
    public void SetTargets(IReadOnlyList<string> names, TimeSpan now) => _targets = new TargetList(names, now);

    private sealed record TargetList(IReadOnlyList<string> Names, TimeSpan TakenAt);
}
