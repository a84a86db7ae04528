using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Mainstay.Manager.Local;

/// <summary>The messages that wait for one connection to the ring. Any thread may add, and one task takes them.</summary>
/// <param name="isDirect">Whether that task goes on in the thread that calls <see cref="Flush"/>.</param>
internal sealed class MulticastQueue(bool isDirect)
{
    /// <summary>Messages that wait are handed to the ring together, until they have this size.</summary>
    private const int BatchBytes = 32 * 1024;

    private readonly ConcurrentQueue<ReadOnlyMemory<byte>> _payloads = new();
    private readonly Channel<bool> _flushes =
        Channel.CreateUnbounded<bool>(new UnboundedChannelOptions { AllowSynchronousContinuations = isDirect });

    public void Add(ReadOnlyMemory<byte> payload) => _payloads.Enqueue(payload);

    /// <summary>Ends the wait of <see cref="TakeAsync"/> if there is a message.</summary>
    public void Flush()
    {
        if (!_payloads.IsEmpty) _flushes.Writer.TryWrite(true);
    }

    /// <summary>Waits for messages, and returns the next batch.</summary>
    public async ValueTask<List<ReadOnlyMemory<byte>>> TakeAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        while (_payloads.IsEmpty) await _flushes.Reader.ReadAsync(cancellationToken).ConfigureAwait(false);
        var batch = new List<ReadOnlyMemory<byte>>();
        var size = 0;
        while (size < BatchBytes && _payloads.TryDequeue(out var payload))
        {
            batch.Add(payload);
            size += payload.Length;
        }

        return batch;
    }
}
