using System.Runtime.InteropServices;

namespace Mainstay.Platform;

/// <summary>The pages of this process that come from its program file.</summary>
public static unsafe partial class ProgramPages
{
    // The numbers of getauxval(3), elf(5) and madvise(2).
    private const int HeadersAddress = 3;
    private const int HeadersCount = 5;
    private const uint LoadedSegment = 1;
    private const uint HeadersSegment = 6;
    private const uint OnlyReadable = 4;
    private const int NotNeeded = 4;

    /// <summary>
    /// Gives up the constant data that the runtime has read before <c>Main</c>. Most of it is the packed form of the
    /// type tables, a sixth of the program, which is never read again. A daemon calls this before it locks its memory.
    /// The kernel maps a page again when it is used.
    /// </summary>
    public static void ReleaseStartupData()
    {
        var address = ReadAuxiliary(HeadersAddress);
        var segments = new ReadOnlySpan<Segment>((void*)address, (int)ReadAuxiliary(HeadersCount));
        if (segments is not [{ Kind: HeadersSegment } headers, ..]) return;
        var origin = address - headers.Address;
        var pageMask = (nuint)Environment.SystemPageSize - 1;
        foreach (var segment in segments)
        {
            // A segment that was ever writable may differ from the file, and so may a page that two segments share.
            if (segment is not { Kind: LoadedSegment, Access: OnlyReadable }) continue;
            var first = (origin + segment.Address + pageMask) & ~pageMask;
            var end = (origin + segment.Address + segment.FileSize) & ~pageMask;
            if (first < end) _ = Advise(first, end - first, NotNeeded);
        }
    }

    [LibraryImport("libc", EntryPoint = "getauxval")]
    private static partial nuint ReadAuxiliary(nuint kind);

    [LibraryImport("libc", EntryPoint = "madvise")]
    private static partial int Advise(nuint address, nuint length, int advice);

    /// <summary>An <c>Elf64_Phdr</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Segment(
        uint Kind, uint Access, nuint Offset, nuint Address, nuint Physical, nuint FileSize, nuint Size, nuint Alignment);
}
