using Microsoft.AspNetCore.Components;

namespace Mainstay.Web;

/// <summary>A component that follows the cluster, and reads what else it shows whenever its <see cref="Key"/> changes.</summary>
public abstract class LivePart : Part
{
    private readonly CancellationTokenSource _end = new();
    private object? _loaded;
    private bool _isLoading;

    /// <summary>What the loaded data depend on.</summary>
    protected virtual object Key => (State.Version, State.Condition);

    /// <summary>How often it loads by itself, for figures that change without an event.</summary>
    protected virtual TimeSpan? Period => null;

    /// <summary>Whether the <see cref="Period"/> passes without a load.</summary>
    protected virtual bool IsPaused => false;

    [Inject]
    protected TimeProvider Clock { get; set; } = null!;

    protected override void Dispose(bool disposing)
    {
        Visitor.Acted -= OnActed;
        _end.Cancel();
        _end.Dispose();
        base.Dispose(disposing);
    }

    protected override Task OnStateChangedAsync() => FollowAsync();

    protected virtual Task LoadAsync() => Task.CompletedTask;

    protected override void OnInitialized()
    {
        if (!RendererInfo.IsInteractive) return;
        FollowState();
        Visitor.Acted += OnActed;
        if (Period is { } period) _ = RepeatAsync(period, _end.Token);
    }

    // The first view does not wait for more than the state.
    protected override Task OnParametersSetAsync() => RendererInfo.IsInteractive ? FollowAsync() : Task.CompletedTask;

    protected Task ReloadAsync()
    {
        _loaded = null;
        return FollowAsync();
    }

    // One request at a time, however quickly the cluster changes.
    private async Task FollowAsync()
    {
        StateHasChanged();
        while (!_isLoading && !_end.IsCancellationRequested && !Equals(_loaded, Key))
        {
            (_loaded, _isLoading) = (Key, true);
            await TryAsync(LoadAsync);
            _isLoading = false;
            StateHasChanged();
        }
    }

    private async Task RepeatAsync(TimeSpan period, CancellationToken cancellation)
    {
        using var timer = new PeriodicTimer(period, Clock);
        while (await timer.WaitForNextTickAsync(cancellation))
        {
            if (!IsPaused && !_isLoading) await InvokeAsync(ReloadAsync);
        }
    }

    private void OnActed(object? sender, EventArgs arguments) => _ = InvokeAsync(ReloadAsync);
}
