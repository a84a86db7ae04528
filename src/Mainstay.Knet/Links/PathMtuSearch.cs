using Mainstay.Totem;

namespace Mainstay.Knet.Links;

/// <summary>
/// A binary search for a path's MTU (spec/knet-wire.md section 5). A reply confirms a size. A size is too large if the
/// kernel rejects it or no reply arrives. The caller builds and sends the probes.
/// </summary>
/// <remarks>
/// Unlike kronosnet, the search tries each size twice, so that a lost probe is not mistaken for a small MTU.
/// </remarks>
internal sealed class PathMtuSearch
{
    private const int TriesPerSize = 2;

    private readonly int _minimum;
    private int _good;
    private int _bad;
    private int _steps;
    private int _tries;
    private int _granularity;
    private TimeSpan _patience;

    public PathMtuSearch(int minimum) => _minimum = minimum;

    /// <summary>The size to probe now or being probed, in bytes on the wire; 0 while there is no search.</summary>
    public int Current { get; private set; }

    /// <summary>When a reply is overdue; never while there is no search.</summary>
    public Instant Deadline { get; private set; } = Instant.Never;

    /// <summary>The least size that is known to be too large.</summary>
    public int Bad => _bad;

    public bool IsRunning => Current > 0;

    /// <summary>The MTU that a finished search found, or 0 if even the minimum size failed.</summary>
    public int Found => _good;

    /// <summary>Begins a search; the caller sends a probe of <see cref="Current"/>.</summary>
    /// <param name="now">The time.</param>
    /// <param name="patience">How long a reply may take.</param>
    /// <param name="granularity">Sizes closer than this hold the same data: 16 with a cipher, else 1.</param>
    public void Begin(Instant now, TimeSpan patience, int granularity)
    {
        _good = 0;
        _bad = MtuRules.OnWireMax + 1;
        _steps = 0;
        _granularity = granularity;
        _patience = patience;
        Try(now, MtuRules.OnWireMax);
    }

    public void Stop()
    {
        Current = 0;
        Deadline = Instant.Never;
    }

    /// <summary>
    /// Handles a probe that the kernel rejected. Returns true to probe another size, or false if the search has ended.
    /// </summary>
    /// <param name="now">The time.</param>
    /// <param name="interfaceMtu">The interface MTU, or 0 if it is unknown.</param>
    public bool HandleRefused(Instant now, int interfaceMtu)
    {
        if (!IsRunning) return false;
        var isHint = interfaceMtu >= _minimum && interfaceMtu < Current && interfaceMtu > _good;
        _bad = isHint ? interfaceMtu + 1 : Current;
        return Next(now, isHint ? interfaceMtu : 0);
    }

    /// <summary>
    /// Handles a reply. Returns true to probe another size, or false if the search has ended or the reply is stale.
    /// </summary>
    public bool HandleReply(Instant now, int size)
    {
        if (!IsRunning || size != Current) return false;
        _good = size;
        return Next(now, 0);
    }

    /// <summary>
    /// Handles a missing reply. Returns true to probe <see cref="Current"/>, or false if the search has ended.
    /// </summary>
    public bool HandleTimeout(Instant now)
    {
        if (!IsRunning) return false;
        if (_tries < TriesPerSize)
        {
            _tries++;
            Deadline = now + _patience;
            return true;
        }

        _bad = Current;
        return Next(now, 0);
    }

    private bool Next(Instant now, int hint)
    {
        _steps++;
        var low = Math.Max(_good, _minimum - 1);
        if (_steps < KnetLimits.PathMtuStepsMax)
        {
            if (hint > 0) return Try(now, hint);
            if (_bad - low > _granularity) return Try(now, low + ((_bad - low) / 2));
            if (_good == 0 && _bad > _minimum) return Try(now, _minimum);
        }

        Stop();
        return false;
    }

    private bool Try(Instant now, int size)
    {
        Current = size;
        _tries = 1;
        Deadline = now + _patience;
        return true;
    }
}
