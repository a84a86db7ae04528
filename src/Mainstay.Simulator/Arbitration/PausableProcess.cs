namespace Mainstay.Simulator.Arbitration;

/// <summary>
/// One life of a simulated process: it can be stopped, with or without its clock, and finds its input waiting afterwards.
/// </summary>
internal sealed class PausableProcess(DeviceWorld world)
{
    private readonly Queue<Action> _waiting = [];
    private long _clockResumes;
    private long _behind;
    private long _alarm = long.MaxValue;

    public bool IsAlive { get; set; } = true;

    public bool IsPaused { get; private set; }

    /// <summary>The clock of its host; null if the process has a clock of its own.</summary>
    public Func<long>? HostClock { get; init; }

    /// <summary>How fast the clock of its host goes, true time being 100.</summary>
    public int ClockPercent { get; init; } = 100;

    public long Clock => HostClock?.Invoke() ?? Math.Max(world.Now, _clockResumes) - _behind;

    public void Do(Action input)
    {
        if (IsPaused) _waiting.Enqueue(input);
        else if (IsAlive) input();
    }

    public void StopClock(long duration)
    {
        if (world.Now >= _clockResumes) (_clockResumes, _behind) = (world.Now + duration, _behind + duration);
    }

    public void Pause(long duration)
    {
        if (IsPaused) return;
        Pause();
        world.After(duration, Resume);
    }

    public void Pause() => IsPaused = true;

    public void Resume()
    {
        IsPaused = false;
        while (_waiting.TryDequeue(out var input)) Do(input);
    }

    /// <summary>Wakes it no later than at a time of its clock.</summary>
    public void WakeAt(long time, Action wake)
    {
        if (time >= _alarm) return;
        _alarm = time;
        var delay = Math.Min(time - Clock, 60_000) * 100 / ClockPercent;
        world.After(Math.Max(1, delay), () => Do(() =>
        {
            if (_alarm != time) return;
            _alarm = long.MaxValue;
            wake();
        }));
    }
}
