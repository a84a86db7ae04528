namespace Mainstay.Simulator.Arbitration;

/// <summary>Time and the network of a simulated cluster with its arbiter, which is host 0. Times are milliseconds.</summary>
internal sealed class DeviceWorld(EventQueue<Action> events, Prng random, TextWriter? trace)
{
    public const uint ArbiterHost = 0;
    private const long StartMs = 1000;

    /// <summary>Makes a world with a time of its own.</summary>
    public DeviceWorld(ulong seed, TextWriter? trace)
        : this(new EventQueue<Action>(), new Prng(seed, stream: 0), trace) => Run(StartMs, static () => null);

    public Prng Random { get; } = random;

    public long Now => events.Now;

    /// <summary>The directions in which nothing passes.</summary>
    public HashSet<(uint From, uint To)> Cuts { get; } = [];

    public int LossPercent { get; set; }

    public void After(long delay, Action action) => events.Schedule(Now + delay, action);

    public bool Passes(uint from, uint to) => from == to || (!Cuts.Contains((from, to)) && Random.Below(100) >= LossPercent);

    public void Trace(string text) => trace?.WriteLine($"{Now / 1000.0,8:0.000} {text}");

    /// <summary>Lets time pass, unless the check after an event finds something.</summary>
    public string? Run(long duration, Func<string?> check)
    {
        var end = Now + duration;
        while (events.TryTake(end, out var action))
        {
            action!();
            if (check() is { } finding) return finding;
        }

        return null;
    }
}
