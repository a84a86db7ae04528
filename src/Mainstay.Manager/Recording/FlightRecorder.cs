using System.Threading.Channels;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Recording;

/// <summary>
/// Records the core's most recent inputs on disk. The loop queues steps without waiting, and a separate task writes
/// them. A disk problem affects only the recording. If the queue is full or no file is open, steps are dropped and
/// counted, and recording resumes with a new segment.
/// </summary>
internal sealed class FlightRecorder : IAsyncDisposable
{
    private const int QueueMax = 16 * 1024;
    private const long QueueBytesMax = 64L << 20;

    // The space is divided into this many segments. When it is full, a whole segment is deleted.
    private const int SegmentsMax = 8;

    private static readonly TimeSpan GatherPeriod = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan FlushPeriod = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryPeriod = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan EndLimit = TimeSpan.FromSeconds(2);

    private readonly Channel<Item> _queue = Channel.CreateBounded<Item>(
        new BoundedChannelOptions(QueueMax) { SingleReader = true, SingleWriter = true });

    private readonly CancellationTokenSource _ending = new();
    private readonly FlightFolder _folder;
    private readonly long _sizeMax;
    private readonly ILogger _logger;
    private readonly TimeProvider _clock;
    private readonly Task _writing;

    // Only the loop uses these fields.
    private bool _isOpen;
    private long _lost;

    // Only the writing task uses these fields.
    private FileStream? _file;
    private FlightWriter? _writer;
    private Task<bool>? _arriving;
    private long _fullAt;
    private long _flushed;
    private bool _isFlushed = true;
    private bool _isReported;

    // The loop and the writing task share these fields.
    private long _queuedBytes;
    private long _dropped;
    private long _retryAt;
    private volatile bool _isSegmentFull;
    private volatile bool _hasFailed;

    /// <summary>Creates a recorder. It does not access the disk until the first segment begins.</summary>
    /// <param name="directory">Where the segments go.</param>
    /// <param name="sizeMax">Bytes on disk at most.</param>
    /// <param name="logger">Logs once when recording fails, and once when it resumes.</param>
    /// <param name="clock">Paces writing.</param>
    public FlightRecorder(string directory, long sizeMax, ILogger logger, TimeProvider clock)
    {
        _folder = new FlightFolder(directory, sizeMax);
        _sizeMax = sizeMax;
        _logger = logger;
        _clock = clock;
        _writing = Task.Run(WriteAsync);
    }

    /// <summary>
    /// Whether a new segment should begin as soon as the core can describe its state. The loop reads this.
    /// </summary>
    public bool WantsStart => _isOpen && !_hasFailed
        ? _isSegmentFull
        : _clock.GetTimestamp() >= Interlocked.Read(ref _retryAt) && _queue.Reader.Count < QueueMax / 2;

    /// <summary>Steps are lost until a new segment begins.</summary>
    public bool HasFailed => _hasFailed;

    /// <summary>Begins a segment at the core's present state. Called by the loop.</summary>
    public void Begin(FlightStart start)
    {
        var lost = _lost + Interlocked.Exchange(ref _dropped, 0);

        // Clear the flags before queueing the start. The writing task may fail at once, and that failure must not be
        // overwritten.
        _isSegmentFull = false;
        _hasFailed = false;
        _isOpen = _queue.Writer.TryWrite(new Item(start with { Lost = lost }, default, Input: null, [], Failure: null, Size: 0));
        _lost = _isOpen ? 0 : lost;
    }

    /// <summary>Queues a step for recording. The loop calls this, and it returns at once.</summary>
    /// <param name="now">The time of the input.</param>
    /// <param name="input">The input.</param>
    /// <param name="outputs">What the core answered to it.</param>
    /// <param name="failure">What the core threw, or null.</param>
    public void Add(CoreTime now, CoreInput input, ReadOnlySpan<CoreOutput> outputs, string? failure)
    {
        var size = SizeOf(input, outputs);
        _isOpen &= !_hasFailed && Interlocked.Read(ref _queuedBytes) <= QueueBytesMax;
        if (_isOpen)
        {
            Interlocked.Add(ref _queuedBytes, size);
            _isOpen = _queue.Writer.TryWrite(new Item(Start: null, now, input, outputs.ToArray(), failure, size));
            if (!_isOpen) Interlocked.Add(ref _queuedBytes, -size);
        }

        if (!_isOpen) _lost++;
    }

    /// <summary>Writes the queued steps, but waits only briefly for the disk.</summary>
    public async ValueTask DisposeAsync()
    {
        _queue.Writer.TryComplete();
        await _ending.CancelAsync().ConfigureAwait(false);
        try
        {
            await _writing.WaitAsync(EndLimit, _clock).ConfigureAwait(false);
            _ending.Dispose();
        }
        catch (TimeoutException)
        {
            // The disk hangs. The unwritten steps are lost, and the process exits anyway.
        }
    }

    private static long SizeOf(CoreInput input, ReadOnlySpan<CoreOutput> outputs)
    {
        long size = input is MessageInput message ? message.Payload.Length : 0;
        foreach (var output in outputs)
        {
            size += output switch
            {
                Multicast multicast => multicast.Payload.Length,
                StoreRevision store => store.Xml.Length * sizeof(char),
                _ => 0,
            };
        }

        return size;
    }

    private async Task WriteAsync()
    {
        while (await WaitForStepsAsync().ConfigureAwait(false))
        {
            try
            {
                while (_queue.Reader.TryRead(out var item)) Take(item);
                Write();
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // This is usually a disk error. A bug in the recorder must not affect more than the recording either.
                Fail(exception.Message);
            }

            // The steps that arrive during this delay are written as one block.
            await Task.Delay(GatherPeriod, _clock, _ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Close();
    }

    /// <summary>
    /// Waits for steps. Meanwhile it flushes written data to disk, so that the data survives a power loss.
    /// </summary>
    private async Task<bool> WaitForStepsAsync()
    {
        _arriving ??= _queue.Reader.WaitToReadAsync().AsTask();
        if (!_isFlushed)
        {
            try
            {
                var left = FlushPeriod - _clock.GetElapsedTime(_flushed);
                if (left > TimeSpan.Zero) _ = await _arriving.WaitAsync(left, _clock).ConfigureAwait(false);
                else Flush();
            }
            catch (TimeoutException)
            {
                Flush();
            }
        }

        var arrives = await _arriving.ConfigureAwait(false);
        _arriving = null;
        return arrives;
    }

    private void Take(Item item)
    {
        Interlocked.Add(ref _queuedBytes, -item.Size);
        if (item.Start is { } start)
        {
            // If the file cannot be created, the count of lost steps carries over to the next segment.
            Close();
            Interlocked.Add(ref _dropped, start.Lost);
            BeginFile(start);
            Interlocked.Add(ref _dropped, -start.Lost);
            if (_isReported) _logger.Recording(_folder.Path);
            _isReported = false;
        }
        else if (_writer is { } writer && item.Input is { } input)
        {
            writer.Add(item.Now, input, item.Outputs, item.Failure);
        }
        else
        {
            Interlocked.Increment(ref _dropped);
        }
    }

    private void BeginFile(FlightStart start)
    {
        var file = _folder.Create();
        try
        {
            _writer = new FlightWriter(file, start);
            _file = file;
            _fullAt = Math.Max(_sizeMax / SegmentsMax, 2 * _writer.Size);
        }
        catch
        {
            file.Dispose();
            _folder.Discard();
            throw;
        }
    }

    private void Write()
    {
        if (_writer is not { } writer) return;
        writer.Flush();
        _isFlushed = false;
        _folder.Prune(writer.Size);

        // Request a new segment only once, and only when the steps are larger than the state that begins a segment.
        if (writer.Size >= _fullAt) (_isSegmentFull, _fullAt) = (true, long.MaxValue);
        if (writer.Size <= _sizeMax) return;

        // The segment has exceeded the total limit, because the core was never at rest to begin another. Recording
        // resumes when a segment can begin.
        Close();
        _hasFailed = true;
    }

    private void Flush()
    {
        _flushed = _clock.GetTimestamp();
        _isFlushed = true;
        try
        {
            if (_file is not null) DurableFile.Flush(_file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Fail(exception.Message);
        }
    }

    private void Fail(string reason)
    {
        if (!_isReported) _logger.NotRecording(_folder.Path, reason);
        _isReported = true;
        Interlocked.Exchange(ref _retryAt, _clock.GetTimestamp() + (long)(RetryPeriod.TotalSeconds * _clock.TimestampFrequency));
        _hasFailed = true;
        Close();
    }

    private void Close()
    {
        if (_writer is not { } writer) return;
        _writer = null;
        _file = null;
        _isFlushed = true;
        try
        {
            writer.Dispose();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The failure is logged already, or is logged when the next segment cannot begin.
        }

        _folder.Complete(writer.Size);
    }

    /// <summary>The beginning of a segment, or a step.</summary>
    private readonly record struct Item(
        FlightStart? Start, CoreTime Now, CoreInput? Input, CoreOutput[] Outputs, string? Failure, long Size);
}
