using System.Text.Json;
using System.Threading.Channels;
using Mainstay.Manager.Core.Records;
using Mainstay.Manager.Storage;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Records;

/// <summary>The file of the durable records. It lies beside the revisions, so it ends with the cluster.</summary>
internal sealed class RecordDisk(string stateDirectory, ILogger logger)
{
    private static readonly TimeSpan s_writeLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_retryPause = TimeSpan.FromSeconds(15);

    private readonly string _path = Path.Combine(stateDirectory, "cib", "records.json");
    private readonly Channel<RecordOutput.Store> _waiting =
        Channel.CreateBounded<RecordOutput.Store>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });

    /// <summary>Reads the file. Returns null if it is unusable, in which case the node must not take part in storing.</summary>
    public RecordFile? Load()
    {
        try
        {
            if (StoredFile.Read(_path) is not { } bytes) return RecordFile.Empty;
            var header = JsonSerializer.Deserialize(bytes, StorageJson.Default.FormatHeader);
            if (header?.Format > RecordFile.Empty.Format) throw StoredFile.OfLaterFormat(_path);
            return JsonSerializer.Deserialize(bytes, StorageJson.Default.RecordFile);
        }
        catch (Exception exception) when (exception is IOException or JsonException)
        {
            logger.Broken("storage", $"This node stores no records until you remove {_path} and restart it: {exception.Message}");
            return null;
        }
    }

    public void Enqueue(RecordOutput.Store store) => _waiting.Writer.TryWrite(store);

    /// <summary>Writes the waiting files, and repeats a failed write until it succeeds.</summary>
    public async Task RunAsync(Action<long> stored, Action failed, CancellationToken stopping)
    {
        await foreach (var store in _waiting.Reader.ReadAllAsync(stopping).ConfigureAwait(false))
        {
            while (!await TryWriteAsync(store.File, failed, stopping).ConfigureAwait(false))
            {
                failed();
                await Task.Delay(s_retryPause, stopping).ConfigureAwait(false);
            }

            stored(store.Ticket);
        }
    }

    private async Task<bool> TryWriteAsync(RecordFile file, Action late, CancellationToken stopping)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(file, StorageJson.Default.RecordFile);
        using var limit = new CancellationTokenSource(s_writeLimit);
        using var warning = limit.Token.Register(late);
        try
        {
            await Task.Run(() => DurableFile.Write(_path, bytes), stopping).WaitAsync(stopping).ConfigureAwait(false);
            if (limit.IsCancellationRequested) throw new IOException($"the write took more than {s_writeLimit.TotalSeconds} s");
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            logger.Degraded("storage", $"This node cannot store {_path}: {exception.Message}");
            return false;
        }
    }
}
