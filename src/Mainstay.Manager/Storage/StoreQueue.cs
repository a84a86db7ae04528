using System.Threading.Channels;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Storage;

/// <summary>
/// Writes revisions in sequence, outside the loop. If several are queued, only the newest is written.
/// </summary>
internal sealed class StoreQueue(ConfigurationStore store, Action<StoredInput> report, TimeProvider clock)
{
    /// <summary>The export takes longer than the revision itself, so the changes of this period share one.</summary>
    public static readonly TimeSpan ExportDelay = TimeSpan.FromSeconds(5);

    private readonly Channel<CoreOutput> _waiting = Channel.CreateUnbounded<CoreOutput>();

    public void Enqueue(StoreRevision revision) => _waiting.Writer.TryWrite(revision);

    public void Enqueue(NoteCommitted note) => _waiting.Writer.TryWrite(note);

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

    private void WriteWaiting()
    {
        List<CoreOutput> orders = [];
        while (_waiting.Reader.TryRead(out var order)) orders.Add(order);
        if (orders.OfType<StoreRevision>().LastOrDefault() is { } newest) report(new StoredInput(newest.Ticket, store.Write(newest)));
        if (orders.OfType<NoteCommitted>().LastOrDefault() is { } note) store.NoteCommitted(note.Change);
    }

    private async Task WriteUntilAsync(CancellationToken end)
    {
        try
        {
            while (await _waiting.Reader.WaitToReadAsync(end).ConfigureAwait(false))
            {
                WriteWaiting();
            }
        }
        catch (OperationCanceledException)
        {
            // The export is due, or the manager is ending and must leave a current one.
        }
    }
}
