namespace Mainstay.Keeping.Core;

/// <summary>Measures how long a condition has held without a break.</summary>
public sealed class ConditionTimer
{
    private long? _since;

    /// <summary>Notes whether the condition holds now, and returns whether it has lasted for a time.</summary>
    public bool HasLasted(bool holds, long now, long milliseconds)
    {
        _since = holds ? _since ?? now : null;
        return now - _since >= milliseconds;
    }
}
