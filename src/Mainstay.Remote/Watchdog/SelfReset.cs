using System.Globalization;
using Mainstay.Agents;

namespace Mainstay.Remote.Watchdog;

/// <summary>
/// Guarantees that this host is down within a promised time after it loses the cluster (spec/remote.md section 12). The
/// daemon holds a lease. Each positive answer from the cluster renews it, counted from when the request was sent. If
/// the lease expires while a resource may be running, the daemon resets the host. The watchdog does the same if the
/// daemon hangs or dies.
/// </summary>
/// <param name="host">The watchdog.</param>
/// <param name="activity">The resources that may be running.</param>
/// <param name="isWanted">Asks the cluster whether it has quorum and is not fencing this node.</param>
/// <param name="clock">The clock.</param>
/// <param name="log">The log.</param>
internal sealed class SelfReset(
    IWatchdogAccess host, ActiveResources activity, Func<CancellationToken, Task<bool>> isWanted, TimeProvider clock, RemoteLog log)
{
    private const int FeedPeriodMs = 250;

    /// <summary>A shorter lease would end with every small delay of the network.</summary>
    private const int LeaseMinMs = 3000;

    private const int QuestionPeriodMaxMs = 5000;

    private readonly Lock _gate = new();
    private readonly TaskCompletionSource _armed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The length of the lease; 0 while there is no promise.</summary>
    private long _leaseMs;

    private long _leaseEndMs;
    private int _promisedMs;
    private bool _isResetting;

    private long NowMs => (long)clock.GetElapsedTime(0).TotalMilliseconds;

    /// <summary>Reads a time as Pacemaker writes it. A number without a unit is in seconds.</summary>
    /// <returns>Milliseconds, or null if the text is not a valid time.</returns>
    public static long? ParseTime(string text)
    {
        var trimmed = text.Trim();
        var number = trimmed.TrimEnd("abcdefghijklmnopqrstuvwxyz ".ToCharArray());
        if (!int.TryParse(number, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var count)) return null;
        return trimmed[number.Length..].Trim() switch
        {
            "ms" or "msec" => count,
            "" or "s" or "sec" => count * 1000L,
            "m" or "min" => count * 60_000L,
            "h" or "hr" => count * 3_600_000L,
            _ => null,
        };
    }

    /// <summary>Takes over the promise of an earlier daemon, whose watchdog is still counting. Its lease is over.</summary>
    public void Resume()
    {
        lock (_gate)
        {
            if (host.StoredPromiseMs is not (> 0 and var promisedMs)) return;
            if (activity.IsEmpty) _ = Arm(promisedMs, renews: false);
            else Reset("The daemon was restarted while resources ran, and the cluster counts on this host's reset.");
        }
    }

    /// <summary>
    /// Arms the watchdog to reset the host within the requested time. Disarms it if the time is missing or zero.
    /// </summary>
    /// <returns>Why the reset cannot be guaranteed, or null on success.</returns>
    public string? Promise(string? time)
    {
        lock (_gate)
        {
            if (_isResetting) return "this host is about to reset";
            var withinMs = time is null ? 0 : ParseTime(time);
            if (withinMs is null) return $"'{time}' is no time";

            // Pacemaker derives a negative value from the watchdog of the member that fences, which this host cannot know.
            if (withinMs < 0) return "its value is negative: give a time, such as 30s";
            if (withinMs > 0) return Arm((int)Math.Min(withinMs.Value, int.MaxValue), renews: true);
            Disarm();
            return null;
        }
    }

    /// <summary>
    /// Lengthens the promise. The lease still counts from the cluster's last answer, because this request may have been delayed.
    /// </summary>
    public void Extend(int withinMs)
    {
        lock (_gate)
        {
            if (_leaseMs == 0 || withinMs <= _promisedMs) return;
            var addedMs = withinMs - _promisedMs;
            _promisedMs = withinMs;
            _leaseMs += addedMs;
            _leaseEndMs += addedMs;
            log.Info($"This host now resets within {withinMs / 1000} s if it loses the cluster while resources run.");
        }
    }

    /// <summary>Disarms the watchdog, because the cluster no longer relies on this host's reset.</summary>
    public void Withdraw()
    {
        lock (_gate) Disarm();
    }

    /// <summary>The daemon ends. The watchdog goes on counting if a resource may still be running.</summary>
    public void End()
    {
        lock (_gate)
        {
            if (activity.IsEmpty) Disarm();
            else if (_leaseMs > 0) log.Error("The daemon ends while resources run, so the watchdog will reset this host.");
        }
    }

    /// <summary>Notes an action before its agent runs.</summary>
    /// <returns>Why the action must not run; null if it may.</returns>
    public string? TryBegin(ResourceAction action)
    {
        if (!ActiveResources.Begins(action)) return null;
        lock (_gate)
        {
            // The request may be stale, and the cluster may already assume that this host has reset.
            if (_isResetting || (_leaseMs > 0 && NowMs >= _leaseEndMs)) return "The node has not heard from a cluster with quorum in time";
            var problem = Record(() => activity.Begin(action));
            if (problem is null || _leaseMs == 0) return null;
            activity.Forget(action);
            return problem;
        }
    }

    public void NoteResult(ActionResult result)
    {
        lock (_gate) _ = Record(() => activity.End(result));
    }

    /// <summary>Feeds the watchdog and renews the lease. A daemon that has never promised anything does not wake up for this.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        await _armed.Task.WaitAsync(stopping);
        var feeding = Task.Factory.StartNew(() => Feed(stopping), stopping, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await await Task.WhenAny(feeding, RenewAsync(stopping));
    }

    /// <summary>Feeds the watchdog once, or resets the host if its time is over.</summary>
    public void Tick()
    {
        lock (_gate)
        {
            if (_isResetting) return;
            var isOver = _leaseMs > 0 && NowMs >= _leaseEndMs && !activity.IsEmpty;
            if (isOver) Reset($"This node has had no word from a cluster with quorum for {_leaseMs / 1000} s, or is being fenced.");
            else host.Feed();
        }
    }

    /// <summary>Asks the cluster once.</summary>
    public async Task AskAsync(CancellationToken stopping)
    {
        var askedMs = NowMs;
        if (!await isWanted(stopping)) return;
        lock (_gate) _leaseEndMs = Math.Max(_leaseEndMs, askedMs + _leaseMs);
    }

    private string? Arm(int withinMs, bool renews)
    {
        try
        {
            // After a restart, the daemon can keep this promise only for the resources in the file.
            activity.CompleteFile();
            var resetMs = host.Arm();
            var leaseMs = (long)withinMs - resetMs - (2 * FeedPeriodMs);
            if (leaseMs < LeaseMinMs)
            {
                if (_leaseMs == 0) Disarm();
                var neededSeconds = (withinMs - leaseMs + LeaseMinMs + 999) / 1000;
                return $"the watchdog can take {resetMs / 1000} s: raise the property to {neededSeconds} s, or lower SBD_WATCHDOG_TIMEOUT";
            }

            host.StoredPromiseMs = withinMs;
            _promisedMs = withinMs;
            _leaseMs = leaseMs;
            _leaseEndMs = renews ? NowMs + leaseMs : 0;
            _armed.TrySetResult();
            log.Info($"The watchdog is armed. This host resets within {withinMs / 1000} s if it loses the cluster while resources run.");
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error.Message;
        }
    }

    private void Disarm()
    {
        if (_isResetting) return;
        _leaseMs = 0;
        host.StoredPromiseMs = 0;
        if (!host.TryDisarm()) log.Warning("The watchdog cannot be stopped (nowayout). It resets this host unless the daemon runs.");
    }

    private void Reset(string reason)
    {
        _isResetting = true;
        log.Error($"{reason} The host resets now.");
        host.ResetHost();
    }

    private string? Record(Action change)
    {
        try
        {
            change();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var problem = $"The list of active resources cannot be written: {error.Message}";
            log.Warning(problem);
            return problem;
        }
    }

    private void Feed(CancellationToken stopping)
    {
        Thread.CurrentThread.Name = "watchdog";
        var priority = new FeedingPriority(HostPrivileges.Host, log.Warning);
        using var stopped = new ManualResetEventSlim();
        using var registration = stopping.Register(stopped.Set);
        try
        {
            while (!stopped.Wait(FeedPeriodMs, CancellationToken.None))
            {
                Tick();
                priority.Follow(isArmed: Interlocked.Read(ref _leaseMs) > 0);
            }
        }
        finally
        {
            // The code that awaits this thread may go on to run on it.
            priority.Follow(isArmed: false);
        }
    }

    private async Task RenewAsync(CancellationToken stopping)
    {
        while (true)
        {
            var leaseMs = Interlocked.Read(ref _leaseMs);
            var period = TimeSpan.FromMilliseconds(Math.Clamp(leaseMs / 6, 2 * FeedPeriodMs, QuestionPeriodMaxMs));

            // A lost member never answers, so the next question does not wait for the answer to this one.
            if (leaseMs > 0) _ = AskWithinAsync(TimeSpan.FromMilliseconds(leaseMs), stopping);
            await Task.Delay(period, clock, stopping);
        }
    }

    private async Task AskWithinAsync(TimeSpan lease, CancellationToken stopping)
    {
        using var late = new CancellationTokenSource(lease, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, stopping);
        await AskAsync(either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
