using System.Globalization;
using System.Text;

namespace Mainstay.Volumes.Local;

/// <summary>The number of rule 9. It lies on the system disk, so it goes back with a snapshot of the host.</summary>
internal sealed class CountFile(string path)
{
    /// <summary>The number. A missing or damaged file counts as a host that has gone back to its beginning.</summary>
    public long Value { get; private set; } =
        File.Exists(path) && long.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var stored) ? stored : 0;

    /// <summary>The number changes only once the disk has it, so the record never has a higher one.</summary>
    public void Write(long count)
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(path)!, LocalVolume.PrivateFolder);
        DurableFile.Write(path, Encoding.ASCII.GetBytes($"{count}\n"));
        Value = count;
    }
}
