using Mainstay.Databases.Servers;

namespace Mainstay.Databases.Keeping;

/// <summary>Makes a primary ready to be copied, for as long as the record names a node that rebuilds.</summary>
internal sealed class CopyOffer(LocalDatabase database, DatabaseServer server) : IDisposable
{
    private Task<(long Bytes, DataLayout Layout)>? _size;
    private IDisposable? _offer;

    /// <summary>Where the data lies. It is known whenever an update has returned the size.</summary>
    public DataLayout? Layout => _size is { IsCompletedSuccessfully: true } ? _size.Result.Layout : null;

    /// <summary>Returns the size of the data once the primary is ready.</summary>
    public long? Update(KeeperView view, KeeperReport report, Action ready)
    {
        if (!view.IsPromoted || view.Record is { Rebuilding: null } || _size is { IsFaulted: true })
        {
            Dispose();
        }
        else if (_size is null && view.Record is not null && report.Phase == KeeperPhase.Primary && TryOffer())
        {
            _size = OwnThread.Run(() => (FolderFacts.DataBytes(database.Server.DataFolder), DataParts.Measure(database)));
            _size.GetAwaiter().OnCompleted(ready);
        }

        return _size is { IsCompletedSuccessfully: true } ? _size.Result.Bytes : null;
    }

    public void Dispose()
    {
        _offer?.Dispose();
        _offer = null;
        _size = null;
    }

    private bool TryOffer()
    {
        try
        {
            _offer = server.OfferCopy();
            return true;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            new DatabaseJournal(database).Write($"This node cannot offer a copy: {error.Message}");
            return false;
        }
    }
}
