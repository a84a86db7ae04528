using System.Diagnostics;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Work that goes with the keeper's looks at a server. Its failure must neither spoil the look nor slow each one down.</summary>
internal sealed class Chore(LocalDatabase database, string purpose)
{
    private static readonly TimeSpan s_pauseAfterFailure = TimeSpan.FromSeconds(10);

    private (string Reason, long Time)? _failure;

    public void Try(Action work)
    {
        if (_failure is { } last && Stopwatch.GetElapsedTime(last.Time) < s_pauseAfterFailure) return;
        try
        {
            work();
            _failure = null;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            if (error.Message != _failure?.Reason) new DatabaseJournal(database).Write($"The keeper cannot {purpose}: {error.Message}");
            _failure = (error.Message, Stopwatch.GetTimestamp());
        }
    }
}
