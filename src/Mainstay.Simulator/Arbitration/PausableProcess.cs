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

    public long Clock => Math.Max(world.Now, _clockResumes) - _behind;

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
        IsPaused = true;
        world.After(duration, () =>
        {
            IsPaused = false;
            while (_waiting.TryDequeue(out var input)) Do(input);
        });
    }

    /// <summary>Wakes it no later than at a time of its clock.</summary>
    public void WakeAt(long time, Action wake)
    {
        if (time >= _alarm) return;
        _alarm = time;
        world.After(Math.Clamp(time - Clock, 1, 60_000), () => Do(() =>
        {
            if (_alarm != time) return;
            _alarm = long.MaxValue;
            wake();
        }));
    }
}
