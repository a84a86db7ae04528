using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Storage;

/// <summary>
/// Writes revisions in sequence, outside the loop. If several are queued, only the newest is written, and those
/// that the rollback of a commit-confirm change needs.
/// </summary>
internal sealed class StoreQueue(ConfigurationStore store, Action<StoredInput> report, TimeProvider clock)
{
    /// <summary>The export takes longer than the revision itself, so the changes of this period share one.</summary>
    public static readonly TimeSpan ExportDelay = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan s_writeLimit = TimeSpan.FromSeconds(10);

    private readonly Channel<CoreOutput> _waiting = Channel.CreateUnbounded<CoreOutput>();
    private volatile StrongBox<long>? _writingSince;

    /// <summary>Says that the disk hangs; null while it does not. The core learns only of writes that have ended.</summary>
    public string? Stall => _writingSince is { } since && clock.GetElapsedTime(since.Value) is var waited && waited >= s_writeLimit
        ? $"the disk has not finished a write for {(long)waited.TotalSeconds} s"
        : null;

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
            Timed(store.Export);
        }
        while (await _waiting.Reader.WaitToReadAsync(stopping).ConfigureAwait(false));
    }

    private static bool IsNeededByTrial(StoreRevision revision) =>
        !revision.IsOnlyPromise
        && revision.Xml.Contains(TrialRecord.Prefix, StringComparison.Ordinal)
        && CibDocument.ParsePrinted(revision.Xml).Document is { } document
        && TrialRecord.NeedsRevision(document);

    private void Timed(Action write)
    {
        _writingSince = new StrongBox<long>(clock.GetTimestamp());
        write();
        _writingSince = null;
    }

    private void WriteWaiting()
    {
        List<CoreOutput> orders = [];
        while (_waiting.Reader.TryRead(out var order)) orders.Add(order);

        // The core waits only for the newest ticket, and the store logs a failure itself.
        foreach (var older in orders.OfType<StoreRevision>().SkipLast(1).Where(IsNeededByTrial)) _ = store.Write(older);
        if (orders.OfType<StoreRevision>().LastOrDefault() is { } newest) report(new StoredInput(newest.Ticket, store.Write(newest)));
        if (orders.OfType<NoteCommitted>().LastOrDefault() is { } note) store.NoteCommitted(note.Change);
    }

    private async Task WriteUntilAsync(CancellationToken end)
    {
        try
        {
            while (await _waiting.Reader.WaitToReadAsync(end).ConfigureAwait(false))
            {
                Timed(WriteWaiting);
            }
        }
        catch (OperationCanceledException)
        {
            // The export is due, or the manager is ending and must leave a current one.
        }
    }
}
