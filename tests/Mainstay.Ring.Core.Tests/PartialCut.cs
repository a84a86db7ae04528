using Mainstay.Testing;

namespace Mainstay.Ring.Core.Tests;

/// <summary>
/// Three nodes with the default timers, of which two lose each other. The third, the hub, belongs to every possible
/// majority. It keeps asking the others, and a silence lasts until it gets an answer while it has quorum.
/// </summary>
internal sealed class PartialCut
{
    /// <summary>A client reacts within this time.</summary>
    private const int StepMs = 100;
    private const int Client = 1;

    private readonly List<uint> _running = [1, 2, 3];
    private readonly SplitMix _random;
    private readonly uint _source;
    private readonly uint _target;
    private int _nowMs;
    private int _answeredMs;

    /// <summary>Six seeds in a row cut each pair in each direction.</summary>
    public PartialCut(uint seed, bool isOneWay)
    {
        _random = new SplitMix(seed);
        Hub = 1 + (seed % 3);
        uint[] ends = [.. _running.Where(id => id != Hub)];
        _source = ends[seed % 2];
        _target = ends[1 - (seed % 2)];
        int[] delays = [.. Enumerable.Range(0, 16).Select(_ => 100_000 + _random.Below(900_000))];
        Ring = new VirtualRing([.. _running], announces: _ => true, hasDefaultTimers: true);
        Ring.Delay = (source, target) => source == target ? 10_000 : delays[(4 * source) + target];
        Ring.RunUntilFormed(1, 2, 3);
        foreach (var id in _running) Ring.Join(id, Client, "g", pid: id);
        Ring.Run(500 + _random.Below(200));
        Ring.Cut(_source, _target);
        if (!isOneWay) Ring.Cut(_target, _source);
    }

    public VirtualRing Ring { get; }

    public uint Hub { get; }

    public int LongestSilenceMs { get; private set; }

    /// <summary>When the hub first held a running node out; null if it never did.</summary>
    public int? HeldOutAtMs { get; private set; }

    /// <summary>Switches one end of the cut off at a random time within the limit.</summary>
    public void LoseAnEnd(int withinMs)
    {
        Run(_random.Below(withinMs));
        var lost = _random.Below(2) == 0 ? _source : _target;
        Ring.Crash(lost);
        _running.Remove(lost);
    }

    public void Run(int milliseconds)
    {
        for (var passed = 0; passed < milliseconds; passed += StepMs)
        {
            Ring.Send(Hub, Client, "question");
            Ring.Run(StepMs);
            _nowMs += StepMs;
            LongestSilenceMs = Math.Max(LongestSilenceMs, _nowMs - _answeredMs);
            foreach (var id in _running) React(id);
            if (Ring[Hub].HeldOutAt(Ring.Now).Any(held => _running.Contains(held.Node.Value))) HeldOutAtMs ??= _nowMs;
        }
    }

    private void React(uint id)
    {
        var events = Ring.Events(id, Client);
        var awaited = id == Hub ? "answer" : "question";
        var hasArrived = events.Exists(line => line.EndsWith(awaited, StringComparison.Ordinal));
        events.Clear();
        if (!hasArrived) return;
        if (id != Hub) Ring.Send(id, Client, "answer");
        else if (Ring[Hub].Quorum.IsQuorate) _answeredMs = _nowMs;
    }
}
