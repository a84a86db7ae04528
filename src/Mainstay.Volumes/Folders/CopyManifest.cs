using System.Runtime.InteropServices;

namespace Mainstay.Volumes.Folders;

/// <summary>
/// The copies that an earlier pass has found equal to their originals. An entry names both inodes with their times of change, so any
/// later change of either voids it, whichever paths they have by then. It takes 32 bytes.
/// </summary>
internal sealed class CopyManifest : IDisposable
{
    private readonly string _path;
    private readonly Entry[] _known;
    private readonly FileStream? _next;

    /// <param name="path">The file.</param>
    /// <param name="isRenewed">Whether this pass leaves a manifest too.</param>
    public CopyManifest(string path, bool isRenewed)
    {
        var boot = ReadBoot();
        _path = path;
        _known = Load(path, boot);
        if (!isRenewed) return;
        _next = new FileStream(path + ".next", FileMode.Create, FileAccess.Write, FileShare.ReadWrite);
        _next.Write(boot);
    }

    /// <summary>Whether a pass has been completed since this host has booted.</summary>
    public static bool IsValid(string path)
    {
        if (!File.Exists(path)) return false;
        using var file = File.OpenRead(path);
        return BeginsWith(file, ReadBoot());
    }

    public bool Has(in InodeStatus original, in InodeStatus copy) =>
        original.Kind == copy.Kind && (original.Kind == InodeKind.Folder || original.Size == copy.Size)
        && _known.AsSpan().BinarySearch(new Entry(original.Number, original.Changed, copy.Number, copy.Changed)) >= 0;

    public void Add(in InodeStatus original, in InodeStatus copy) =>
        _next?.Write(MemoryMarshal.AsBytes([new Entry(original.Number, original.Changed, copy.Number, copy.Changed)]));

    /// <summary>Flushes the copies, and only then lets the new entries count.</summary>
    public void Complete(Inode target)
    {
        _next?.Flush();
        target.FlushFileSystem();
        if (_next is null) return;
        const int Here = InodeCalls.AtWorkingFolder;
        InodeCalls.Check(InodeCalls.Rename(Here, Inode.Name(_path + ".next"), Here, Inode.Name(_path), 0));
    }

    public void Dispose()
    {
        try
        {
            _next?.Dispose();
        }
        catch (IOException)
        {
            // Only a pass that has failed leaves something to write, and its own error tells more.
        }
    }

    /// <summary>Inode numbers mean something only on one host, and a crash may have lost data whose inode was stored.</summary>
    private static byte[] ReadBoot() => Guid.Parse(File.ReadAllText("/proc/sys/kernel/random/boot_id")).ToByteArray();

    private static bool BeginsWith(FileStream file, byte[] boot)
    {
        var header = new byte[boot.Length];
        var length = file.ReadAtLeast(header, header.Length, throwOnEndOfStream: false);
        return header.AsSpan(0, length).SequenceEqual(boot);
    }

    private static Entry[] Load(string path, byte[] boot)
    {
        const int EntrySize = 32;
        if (!File.Exists(path)) return [];
        using var file = File.OpenRead(path);
        if (!BeginsWith(file, boot)) return [];
        var entries = new Entry[(file.Length - boot.Length) / EntrySize];
        file.ReadExactly(MemoryMarshal.AsBytes(entries.AsSpan()));
        entries.AsSpan().Sort();
        return entries;
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Entry(ulong Original, long OriginalChanged, ulong Copy, long CopyChanged) : IComparable<Entry>
    {
        public int CompareTo(Entry other) => (Original, OriginalChanged, Copy, CopyChanged)
            .CompareTo((other.Original, other.OriginalChanged, other.Copy, other.CopyChanged));
    }
}
