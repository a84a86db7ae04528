using Mainstay.Client;

namespace Mainstay.Volumes.Folders;

/// <summary>The entry of a folder in its volume's record. The mark on the volume decides, so nothing here waits long or fails.</summary>
internal sealed class FolderRecordNote(LocalFolder folder, TimeSpan limit)
{
    private readonly ManagerClient _manager =
        new(ManagerClient.ResolveSocketPath(option: null, Environment.GetEnvironmentVariable(ManagerClient.SocketVariable)));

    private string RecordName => VolumeNames.Record(folder.Volume.Name);

    /// <summary>Whether the record is known to list the folder.</summary>
    public bool IsListed() => Try(async cancellation =>
    {
        var stored = await _manager.GetRecordAsync(RecordName, cancellation);
        return VolumeJson.ReadRecord(stored.Value)?.Folders.Contains(folder.Name, StringComparer.Ordinal) == true;
    });

    /// <summary>Lists the folder if it is missing. The next monitor makes up for a failure.</summary>
    public void Add() => Waiter.Uninterrupted.Until(limit, IsSettled);

    /// <summary>Returns false only if a write has failed, because the keeper may have changed the record meanwhile.</summary>
    private bool IsSettled()
    {
        var isWriting = false;
        return Try(async cancellation =>
        {
            var stored = await _manager.GetRecordAsync(RecordName, cancellation);
            if (!stored.IsCurrent || VolumeJson.ReadRecord(stored.Value) is not { } record) return true;
            if (record.Folders.Contains(folder.Name, StringComparer.Ordinal)) return true;
            isWriting = true;
            var text = VolumeJson.Write(record with { Folders = [.. record.Folders, folder.Name] });
            await _manager.SetRecordAsync(new DurableRecordUpdate(RecordName, stored.Version, text), cancellation);
            return true;
        }) || !isWriting;
    }

    private bool Try(Func<CancellationToken, Task<bool>> call)
    {
        try
        {
            using var cancellation = new CancellationTokenSource(limit);
            return call(cancellation.Token).GetAwaiter().GetResult();
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return false;
        }
    }
}
