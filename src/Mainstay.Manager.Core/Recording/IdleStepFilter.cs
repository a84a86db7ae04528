namespace Mainstay.Manager.Core;

/// <summary>Receives a step for a recording. The parameters are those of <see cref="FlightWriter.Add"/>.</summary>
public delegate void StepWriter(CoreTime now, CoreInput input, ReadOnlySpan<CoreOutput> outputs, string? failure);

/// <summary>
/// Keeps the pulses of an idle cluster out of its recording, which they would fill in a day. One
/// <see cref="SkippedStepsInput"/> stands for a stretch of idle steps, and holds the fields that they have changed.
/// </summary>
/// <remarks>
/// A step is known to matter only when the core has handled it. The filter therefore copies the fields every few seconds,
/// and holds the steps since the last copy. It passes them on before the next step that matters.
/// </remarks>
/// <param name="core">The core whose steps are recorded.</param>
/// <param name="write">Receives the steps to record.</param>
public sealed class IdleStepFilter(ManagerCore core, StepWriter write)
{
    /// <summary>A stretch begins this long after the last step that mattered, so a busy core makes no copies.</summary>
    private const long FirstCopyMs = 500;

    private const long CopyPeriodMs = 5000;

    /// <summary>A stretch ends after this time, so that a recording shows about how long its manager has lived.</summary>
    private const long StretchMaxMs = 5 * 60_000;

    private readonly List<(CoreTime Now, CoreInput Input, CoreOutput[] Outputs)> _held = [];

    /// <summary>The fields after the last recorded step; null outside an idle stretch.</summary>
    private FieldCopy? _recorded;

    /// <summary>The fields before the held steps, if steps were skipped since <see cref="_recorded"/>.</summary>
    private FieldCopy? _latest;
    private long _skippedCount;
    private long _copyDueMs;

    /// <summary>Takes the step that the core has just handled.</summary>
    public void Add(CoreTime now, CoreInput input, ReadOnlySpan<CoreOutput> outputs, string? failure = null)
    {
        if (failure is not null || !core.WasIdleStep(outputs))
        {
            Flush();
            write(now, input, outputs, failure);
            _copyDueMs = now.MonotonicMs + FirstCopyMs;
            return;
        }

        if (_recorded is null) write(now, input, outputs, failure: null);
        else _held.Add((now, input, outputs.ToArray()));
        if (now.MonotonicMs >= _copyDueMs) CopyFields(now);
    }

    /// <summary>Ends the idle stretch, so that the recording leads to the core's present state.</summary>
    public void Flush()
    {
        WriteSkipped();
        foreach (var (now, input, outputs) in _held) write(now, input, outputs, failure: null);
        _held.Clear();
        _recorded = null;
    }

    private void CopyFields(CoreTime now)
    {
        _copyDueMs = now.MonotonicMs + CopyPeriodMs;
        var copy = new FieldCopy(now, core.CopyIdleFields());
        if (_recorded is null)
        {
            _recorded = copy;
            return;
        }

        _latest = copy;
        _skippedCount += _held.Count;
        _held.Clear();
        if (now.MonotonicMs - _recorded.Now.MonotonicMs >= StretchMaxMs) WriteSkipped();
    }

    private void WriteSkipped()
    {
        if (_recorded is null || _latest is null) return;
        var changed = new OrdinalMap<string[]>();
        foreach (var (name, value) in _latest.Fields)
        {
            if (!value.AsSpan().SequenceEqual(_recorded.Fields[name])) changed[name] = value;
        }

        write(_latest.Now, new SkippedStepsInput(_skippedCount, changed), [], failure: null);
        _recorded = _latest;
        _latest = null;
        _skippedCount = 0;
    }

    private sealed record FieldCopy(CoreTime Now, OrdinalMap<string[]> Fields);
}
