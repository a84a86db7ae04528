namespace Mainstay.Simulator.Arbitration;

/// <summary>Time and the network of a simulated cluster with its arbiter, which is host 0. Times are milliseconds.</summary>
internal sealed class DeviceWorld(ulong seed, TextWriter? trace)
{
    public const uint ArbiterHost = 0;
    private readonly PriorityQueue<Action, (long Time, long Order)> _events = new();
    private long _order;

    public Prng Random { get; } = new(seed, 0);

    public long Now { get; private set; } = 1000;

    /// <summary>The directions in which nothing passes.</summary>
    public HashSet<(uint From, uint To)> Cuts { get; } = [];

    public int LossPercent { get; set; }

    public void After(long delay, Action action) => _events.Enqueue(action, (Now + delay, _order++));

    public bool Passes(uint from, uint to) => from == to || (!Cuts.Contains((from, to)) && Random.Below(100) >= LossPercent);

    public void Trace(string text) => trace?.WriteLine($"{Now / 1000.0,8:0.000} {text}");

    /// <summary>Lets time pass, unless the check after an event finds something.</summary>
    public string? Run(long duration, Func<string?> check)
    {
        var end = Now + duration;
        while (_events.TryPeek(out _, out var due) && due.Time <= end)
        {
            Now = due.Time;
            _events.Dequeue()();
            if (check() is { } finding) return finding;
        }

        Now = end;
        return null;
    }
}
