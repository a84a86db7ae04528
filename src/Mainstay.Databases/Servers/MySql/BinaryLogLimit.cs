using System.Diagnostics;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Keeps the binary log within the parameter <c>log_size</c>, so that a log which Mainstay has switched on fills no disk.
/// </summary>
internal sealed class BinaryLogLimit(LocalDatabase database, MySqlDialect dialect)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(20);

    private Task _running = Task.CompletedTask;
    private long _last = Stopwatch.GetTimestamp();

    /// <summary>The statements wait behind waiting commits, so they run in the background. A failure is made up for next time.</summary>
    public void Enforce()
    {
        if (database.Server.LogMegabytes is not { } megabytes || !_running.IsCompleted || Stopwatch.GetElapsedTime(_last) < s_interval)
        {
            return;
        }

        _last = Stopwatch.GetTimestamp();
        _running = OwnThread.Run(() => Purge((ulong)megabytes << 20));
    }

    private void Purge(ulong limit)
    {
        using var session = dialect.ConnectLocally();
        var size = 0UL;
        foreach (var file in session.Rows("SHOW BINARY LOGS", SqlSession.NoLimit).Skip(1).Reverse())
        {
            size += file.Number("File_size");
            if (size < limit) continue;
            session.Run($"PURGE BINARY LOGS TO {MySqlDialect.Quote(file["Log_name"])}", SqlSession.NoLimit);
            return;
        }
    }
}
