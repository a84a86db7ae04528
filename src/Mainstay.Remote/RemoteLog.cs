using System.Globalization;
using System.Threading.Channels;

namespace Mainstay.Remote;

/// <summary>
/// The daemon's log. The journal gets the priority of each line, and any other reader the time. Lines wait in a bounded queue, because
/// a reader that stalls must not keep the daemon from answering the cluster.
/// </summary>
internal sealed class RemoteLog : IAsyncDisposable
{
    private const int WaitingMax = 4096;

    private readonly Channel<string> _lines = Channel.CreateBounded<string>(WaitingMax);
    private readonly bool _isJournal = IsJournal();
    private readonly TimeProvider _clock;
    private readonly Task _writing;

    public RemoteLog(TextWriter output, TimeProvider clock)
    {
        _clock = clock;
        _writing = Task.Run(async () =>
        {
            await foreach (var line in _lines.Reader.ReadAllAsync()) await output.WriteLineAsync(line);
        });
    }

    public void Info(string text) => Add(6, "info", text);

    public void Warning(string text) => Add(4, "warning", text);

    public void Error(string text) => Add(3, "error", text);

    /// <summary>Writes the queued lines. Waits at most one second.</summary>
    public async ValueTask DisposeAsync()
    {
        _lines.Writer.TryComplete();
        await _writing.WaitAsync(TimeSpan.FromSeconds(1), _clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static bool IsJournal() =>
        Environment.GetEnvironmentVariable("JOURNAL_STREAM")?.Split(':') is [_, var inode]
        && new FileInfo("/proc/self/fd/2").LinkTarget == $"socket:[{inode}]";

    private void Add(int priority, string level, string text)
    {
        var time = _clock.GetLocalNow().ToString("yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture);
        var prefix = _isJournal ? $"<{priority}>" : $"{time} {level}: ";
        _lines.Writer.TryWrite(prefix + text.ReplaceLineEndings(" "));
    }
}
