using Microsoft.Win32.SafeHandles;

namespace Mainstay.Volumes.Upkeep;

/// <summary>Copies a large file in several calls. Only the complete copy gets its name.</summary>
/// <param name="source">The file. It must not change meanwhile.</param>
/// <param name="partial">The copy while it is being written.</param>
/// <param name="target">The name of the complete copy.</param>
internal sealed class KeptFile(string source, string partial, string target)
{
    /// <summary>The copy is flushed after each such part, so a crash can damage only the last one.</summary>
    public long PartBytes { get; init; } = 128 << 20;

    /// <summary>Copies at least two parts, and more while it may. Returns whether the copy is complete.</summary>
    public bool Continue(Func<bool> goesOn)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate,
            Access = FileAccess.Write,
            Share = FileShare.None,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        };
        using var copy = new FileStream(partial, options);
        try
        {
            if (!Fill(copy.SafeFileHandle, goesOn)) return false;
        }
        catch (IOException)
        {
            // The part would leave the host's file system full.
            File.Delete(partial);
            throw;
        }

        File.Move(partial, target);
        DurableFile.FlushDirectory(Path.GetDirectoryName(target)!);
        return true;
    }

    private bool Fill(SafeFileHandle copy, Func<bool> goesOn)
    {
        using var original = File.OpenHandle(source, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var length = RandomAccess.GetLength(original);
        var first = Math.Max(0, Math.Min(RandomAccess.GetLength(copy), length) - 1) / PartBytes * PartBytes;
        RandomAccess.SetLength(copy, first);
        var buffer = new byte[Math.Min(PartBytes, 1 << 20)];
        for (var start = first; start < length; start += PartBytes)
        {
            if (start > first + PartBytes && !goesOn()) return false;
            var end = Math.Min(start + PartBytes, length);
            for (var offset = start; offset < end;)
            {
                var count = RandomAccess.Read(original, buffer.AsSpan(0, (int)Math.Min(buffer.Length, end - offset)), offset);
                if (count == 0) throw new EndOfStreamException($"{source} has shrunk");

                // The copy shares no blocks, so that the rewrite of the original cannot run out of room. Zeros stay holes.
                if (buffer.AsSpan(0, count).ContainsAnyExcept((byte)0)) RandomAccess.Write(copy, buffer.AsSpan(0, count), offset);
                offset += count;
            }

            RandomAccess.SetLength(copy, end);
            DurableFile.Flush(copy, partial);
        }

        return true;
    }
}
