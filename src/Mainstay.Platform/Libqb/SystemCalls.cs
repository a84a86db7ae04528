using System.Runtime.InteropServices;

namespace Mainstay.Platform.Libqb;

/// <summary>The calls for files in shared memory. None of them touches a mapped page from user space.</summary>
public static unsafe partial class SystemCalls
{
    private const string LibC = "libc";
    private const int OpenReadWrite = 2;
    private const int OpenCreateNew = 0x40 | 0x80;
    private const int OpenNonBlocking = 0x800;
    private const int OpenCloseOnExec = 0x80000;
    private const int OwnerReadsAndWrites = 0b110_000_000;
    private const int ProtectReadWrite = 3;
    private const int MapShared = 1;

    private static readonly int s_openNoFollow = RuntimeInformation.ProcessArchitecture == Architecture.Arm64
        ? 0x8000
        : 0x20000;

    /// <summary>Creates a file that must not exist yet. Returns its descriptor, or -1.</summary>
    public static int Create(string path) =>
        Open(path, OpenReadWrite | OpenCreateNew | OpenCloseOnExec, OwnerReadsAndWrites);

    /// <summary>Opens a file that a client has named, unless it is a link. Returns its descriptor, or -1.</summary>
    public static int OpenUntrusted(string path) =>
        Open(path, OpenReadWrite | OpenNonBlocking | OpenCloseOnExec | s_openNoFollow, 0);

    /// <summary>Whether all the bytes could be read.</summary>
    public static bool TryRead(int file, Span<byte> target, long offset)
    {
        fixed (byte* bytes = target) return ReadAt(file, bytes, (nuint)target.Length, offset) == target.Length;
    }

    /// <summary>Whether all the bytes could be written.</summary>
    public static bool TryWrite(int file, ReadOnlySpan<byte> source, long offset)
    {
        fixed (byte* bytes = source) return WriteAt(file, bytes, (nuint)source.Length, offset) == source.Length;
    }

    /// <summary>
    /// Reads a word byte by byte. <see cref="SharedWord"/> is for words that the client changes meanwhile.
    /// </summary>
    public static bool TryReadWord(int file, long offset, out uint word)
    {
        word = 0;
        return TryRead(file, MemoryMarshal.AsBytes(new Span<uint>(ref word)), offset);
    }

    /// <summary>Writes a word that the client does not use meanwhile.</summary>
    public static bool TryWriteWord(int file, long offset, uint word) =>
        TryWrite(file, MemoryMarshal.AsBytes(new ReadOnlySpan<uint>(in word)), offset);

    /// <summary>Removes the name of a file, if that is possible.</summary>
    public static void RemoveName(string path) => _ = Unlink(path);

    /// <summary>Maps the beginning of a file. Returns 0 if that fails.</summary>
    public static nint Map(int file, int size)
    {
        var address = MapFile(0, (nuint)size, ProtectReadWrite, MapShared, file, 0);
        return address == -1 ? 0 : address;
    }

    [LibraryImport(LibC, EntryPoint = "ftruncate", SetLastError = true)]
    internal static partial int Truncate(int file, long size);

    [LibraryImport(LibC, EntryPoint = "fchown", SetLastError = true)]
    internal static partial int ChangeOwner(int file, uint user, uint group);

    [LibraryImport(LibC, EntryPoint = "munmap")]
    internal static partial int Unmap(nint address, nuint size);

    [LibraryImport(LibC, EntryPoint = "unlink", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial int Unlink(string path);

    [LibraryImport(LibC, EntryPoint = "rmdir", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial int RemoveDirectory(string path);

    [LibraryImport(LibC, EntryPoint = "mkdir", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial int MakeDirectory(string path, uint mode);

    [LibraryImport(LibC, EntryPoint = "chmod", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial int ChangeMode(string path, uint mode);

    [LibraryImport(LibC, EntryPoint = "close", SetLastError = true)]
    internal static partial int Close(int file);

    [LibraryImport(LibC, EntryPoint = "getsockopt", SetLastError = true)]
    internal static partial int GetOption(int socket, int level, int name, void* value, uint* size);

    [LibraryImport(LibC, EntryPoint = "geteuid")]
    internal static partial uint EffectiveUser();

    [LibraryImport(LibC, EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags, int mode);

    [LibraryImport(LibC, EntryPoint = "pread")]
    private static partial nint ReadAt(int file, byte* target, nuint size, long offset);

    [LibraryImport(LibC, EntryPoint = "pwrite", SetLastError = true)]
    private static partial nint WriteAt(int file, byte* source, nuint size, long offset);

    [LibraryImport(LibC, EntryPoint = "mmap", SetLastError = true)]
    private static partial nint MapFile(nint address, nuint size, int protection, int flags, int file, long offset);
}
