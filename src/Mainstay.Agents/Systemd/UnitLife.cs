namespace Mainstay.Agents.Systemd;

/// <summary>
/// Recognises a unit that ends soon after each start. To systemd each such start is a success, so the cluster would restart the unit
/// on the same node for ever. Only the actions of one resource change an instance, and those never overlap.
/// </summary>
internal sealed class UnitLife
{
    private static readonly TimeSpan EarlyEnd = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ProofMargin = TimeSpan.FromSeconds(2);

    private TimeSpan? _startedAt;
    private int _earlyEnds;
    private volatile bool _hasEnded;

    /// <summary>Whether a monitor has reported the unit's end, and the cluster has not acted on that yet. Any thread may ask.</summary>
    public bool HasEnded => _hasEnded;

    /// <summary>Whether the unit ran when it was last judged.</summary>
    public bool IsRunning { get; private set; }

    /// <summary>How long the unit has to stay up before its next start counts as a success.</summary>
    public TimeSpan ProofTime { get; private set; }

    /// <summary>Whether the unit counts as ended without a process, although systemd calls it active.</summary>
    public bool NeedsProcess { get; set; }

    public void NoteStart(TimeSpan now)
    {
        _startedAt = now;
        NoteRunning();
    }

    public void NoteRunning()
    {
        IsRunning = true;
        _hasEnded = false;
    }

    /// <summary>The cluster stops the unit. If it has run until now, its earlier ends no longer count.</summary>
    public void NoteStop()
    {
        if (IsRunning) ResetEarlyExits();
        IsRunning = false;
        _hasEnded = false;
        _startedAt = null;
    }

    /// <summary>The unit has ended without the cluster's doing.</summary>
    /// <param name="at">When it ended.</param>
    /// <param name="result">The service's property <c>Result</c>.</param>
    public void NoteEnd(TimeSpan at, string result)
    {
        if (at - _startedAt is { } life && life <= EarlyEnd)
        {
            _earlyEnds++;
            if (_earlyEnds >= SuspiciousCount(result)) ProofTime = (life * 1.5) + ProofMargin;
        }
        else
        {
            ResetEarlyExits();
        }

        IsRunning = false;
        _hasEnded = true;
        _startedAt = null;
    }

    /// <summary>A program that fails by itself will probably do so again. A kill mostly comes from somebody who tests.</summary>
    private static int SuspiciousCount(string result) => result switch
    {
        "exit-code" or "core-dump" => 1,
        "signal" => 3,
        _ => 2,
    };

    private void ResetEarlyExits()
    {
        _earlyEnds = 0;
        ProofTime = TimeSpan.Zero;
    }
}
