using static Mainstay.Volumes.Folders.InodeCalls;

namespace Mainstay.Volumes.Folders;

/// <summary>Makes the content of a file equal to another's. It keeps holes, writes only blocks that differ, and reads those back.</summary>
/// <param name="advanced">Gets the number of bytes that have been dealt with, and of those that were written.</param>
internal sealed class ContentCopier(Action<long, long> advanced)
{
    private const int BlockSize = 4096;
    private const int ChunkSize = 64 * BlockSize;

    private readonly byte[] _wanted = new byte[ChunkSize];
    private readonly byte[] _present = new byte[ChunkSize];

    public void Copy(Inode source, long size, Inode target)
    {
        var oldSize = target.Status.Size;
        for (long offset = 0; offset < size;)
        {
            var (start, end) = source.NextData(offset, size);
            MakeHole(target, offset, Math.Min(start, oldSize));
            for (offset = start; offset < end; offset += ChunkSize)
            {
                var wanted = source.Read(_wanted.AsSpan(0, (int)Math.Min(ChunkSize, end - offset)), offset);
                var written = Align(wanted, target, offset, isFresh: offset >= oldSize);
                advanced(wanted.Length, written);
            }

            offset = end;
        }

        if (target.Status.Size != size) Check(SetSize(target.Descriptor, size));
    }

    private static void MakeHole(Inode target, long start, long end)
    {
        const int PunchAndKeepSize = 3;
        if (start >= end || target.NextData(start, end).Start >= end) return;
        Check(Allocate(target.Descriptor, PunchAndKeepSize, start, end - start));
    }

    private static bool IsSameBlock(ReadOnlySpan<byte> wanted, ReadOnlySpan<byte> present, int start)
    {
        var end = Math.Min(start + BlockSize, wanted.Length);
        return end <= present.Length && wanted[start..end].SequenceEqual(present[start..end]);
    }

    /// <summary>Returns the number of bytes that had to be written.</summary>
    private int Align(ReadOnlySpan<byte> wanted, Inode target, long offset, bool isFresh)
    {
        var buffer = _present.AsSpan(0, wanted.Length);
        var present = isFresh ? [] : target.Read(buffer, offset);
        var written = 0;
        for (var start = 0; start < wanted.Length; start += BlockSize)
        {
            var end = start;
            while (end < wanted.Length && !IsSameBlock(wanted, present, end)) end = Math.Min(end + BlockSize, wanted.Length);
            target.Write(wanted[start..end], offset + start);
            written += end - start;
            start = end;
        }

        if (written == 0 || target.Read(buffer, offset).SequenceEqual(wanted)) return written;
        throw new IOException($"the copy differs from what was written at byte {offset}");
    }
}
