using System.Threading.Channels;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Storage;

/// <summary>Writes revisions one after another, off the loop; of several that wait only the newest is written.</summary>
internal sealed class StoreQueue(ConfigurationStore store, Action<StoredInput> report, TimeProvider clock)
{
    /// <summary>The export takes longer than the revision itself, so the changes of this period share one.</summary>
    public static readonly TimeSpan ExportDelay = TimeSpan.FromSeconds(5);

    private readonly Channel<StoreRevision> _waiting = Channel.CreateUnbounded<StoreRevision>();

    public void Enqueue(StoreRevision revision) => _waiting.Writer.TryWrite(revision);

    public async Task RunAsync(CancellationToken stopping)
    {
        // The first period needs no revision, because a crash may have left an outdated copy.
        do
        {
            using var exportDue = new CancellationTokenSource(ExportDelay, clock);
            using var period = CancellationTokenSource.CreateLinkedTokenSource(stopping, exportDue.Token);
            await WriteUntilAsync(period.Token).ConfigureAwait(false);
            store.Export();
        }
        while (await _waiting.Reader.WaitToReadAsync(stopping).ConfigureAwait(false));
    }

    private async Task WriteUntilAsync(CancellationToken end)
    {
        try
        {
            while (await _waiting.Reader.WaitToReadAsync(end).ConfigureAwait(false))
            {
                StoreRevision? newest = null;
                while (_waiting.Reader.TryRead(out var next)) newest = next;
                if (newest is not null) report(new StoredInput(newest.Ticket, store.Write(newest)));
            }
        }
        catch (OperationCanceledException)
        {
            // The export is due, or the manager is ending and must leave a current one.
        }
    }
}
