namespace Mainstay.Scheduler;

/// <summary>What a sequence of additions does to the score of one node. The default value changes nothing.</summary>
/// <param name="Sum">The sum of all additions.</param>
/// <param name="Low">The lowest partial sum.</param>
/// <param name="High">The highest partial sum.</param>
/// <param name="IsBan">Whether one of the additions is -INFINITY.</param>
internal readonly record struct AddedScores(long Sum, long Low, long High, bool IsBan)
{
    /// <summary>A sum beyond this bound has made any score infinite long before, so its exact value does not matter.</summary>
    private const long Bound = 1L << 40;

    /// <summary>One addition. INFINITY counts twice, because it makes even a negative score infinite.</summary>
    public static AddedScores Of(int score) => score switch
    {
        <= -Scores.Infinity => new AddedScores(0, 0, 0, IsBan: true),
        >= Scores.Infinity => new AddedScores(2 * Scores.Infinity, 0, 2 * Scores.Infinity, IsBan: false),
        _ => new AddedScores(score, Math.Min(score, 0), Math.Max(score, 0), IsBan: false),
    };

    public AddedScores Then(AddedScores next) => new(
        Math.Clamp(Sum + next.Sum, -Bound, Bound),
        Math.Max(Math.Min(Low, Sum + next.Low), -Bound),
        Math.Min(Math.Max(High, Sum + next.High), Bound),
        IsBan || next.IsBan);

    /// <summary>Whether a score is at least 0 after each of the additions.</summary>
    public bool KeepsUsable(int score) => !IsBan && (score == Scores.Infinity || score + Low >= 0);

    /// <summary>
    /// Returns the score after all additions. Returns null if the score reaches both INFINITY and -INFINITY, because
    /// the result then depends on which comes first.
    /// </summary>
    public int? ApplyTo(int score)
    {
        if (IsBan) return -Scores.Infinity;
        if (Math.Abs(score) == Scores.Infinity) return score;
        var reachesTop = score + High >= Scores.Infinity;
        var reachesBottom = score + Low <= -Scores.Infinity;
        return (reachesTop, reachesBottom) switch
        {
            (true, true) => null,
            (true, false) => Scores.Infinity,
            (false, true) => -Scores.Infinity,
            _ => (int)(score + Sum),
        };
    }
}
