using System.Globalization;
using System.Text;

namespace Mainstay.Volumes.Local;

/// <summary>The number of rule 9. It lies on the system disk, so it goes back with a snapshot of the host.</summary>
internal sealed class CountFile(string path)
{
    private long _value =
        File.Exists(path) && long.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var stored) ? stored : 0;
    private Task _writing = Task.CompletedTask;

    /// <summary>The number. A missing or damaged file counts as a host that has gone back to its beginning.</summary>
    public long Value => Interlocked.Read(ref _value);

    /// <summary>Waits for the disk.</summary>
    public void Write(long count)
    {
        _writing.Wait();
        Store(count);
    }

    /// <summary>A slow system disk must not hold up the thread that ends a freeze. The number stands still meanwhile.</summary>
    public void WriteInBackground(long count, KeeperJournal journal)
    {
        if (_writing.IsCompleted) _writing = OwnThread.Run(() => journal.FailureOf(() => Store(count)));
    }

    /// <summary>The number changes only once the disk has it, so the record never has a higher one.</summary>
    private void Store(long count)
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(path)!, LocalVolume.PrivateFolder);
        DurableFile.Write(path, Encoding.ASCII.GetBytes($"{count}\n"));
        Interlocked.Exchange(ref _value, count);
    }
}
