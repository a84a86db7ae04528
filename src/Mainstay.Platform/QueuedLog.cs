using System.Collections.Concurrent;
using System.Text;

namespace Mainstay.Platform;

/// <summary>Writes lines on a thread of its own. If the reader stalls, lines are dropped and counted, and no caller waits.</summary>
public sealed class QueuedLog : TextWriter
{
    private const int WaitingMax = 4096;

    private static readonly TimeSpan s_endLimit = TimeSpan.FromSeconds(1);

    private readonly BlockingCollection<string> _lines = new(WaitingMax);
    private readonly StringBuilder _line = new();
    private readonly Lock _gate = new();
    private readonly Thread _thread;
    private int _dropped;

    /// <summary>Starts the thread that writes to <paramref name="output"/>.</summary>
    public QueuedLog(TextWriter output)
    {
        _thread = new Thread(() => Drain(output)) { IsBackground = true, Name = "log" };
        _thread.Start();
    }

    /// <inheritdoc/>
    public override Encoding Encoding => Encoding.UTF8;

    /// <summary>Puts a queue in front of <see cref="Console.Error"/>, which also keeps the lines of several threads apart.</summary>
    public static QueuedLog ReplaceStandardError()
    {
        var log = new QueuedLog(Console.Error);
        Console.SetError(log);
        return log;
    }

    /// <inheritdoc/>
    public override void Write(char value)
    {
        lock (_gate)
        {
            _line.Append(value);
            if (value != '\n') return;
            if (_lines.IsAddingCompleted || !_lines.TryAdd(_line.ToString())) Interlocked.Increment(ref _dropped);
            _line.Clear();
        }
    }

    /// <summary>Writes the queued lines. Waits at most one second.</summary>
    protected override void Dispose(bool disposing)
    {
        lock (_gate) _lines.CompleteAdding();
        _thread.Join(s_endLimit);
        base.Dispose(disposing);
    }

    private void Drain(TextWriter output)
    {
        foreach (var line in _lines.GetConsumingEnumerable())
        {
            try
            {
                output.Write(line);
                var dropped = Interlocked.Exchange(ref _dropped, 0);
                if (dropped > 0) output.WriteLine($"{dropped} lines were dropped, because the log did not take them");
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                Interlocked.Increment(ref _dropped);
            }
        }
    }
}
