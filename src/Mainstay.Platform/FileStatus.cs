using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Platform;

/// <summary>
/// The type, owner and size of a file. It uses <c>statx</c>, whose structure is the same on all architectures.
/// </summary>
public readonly partial struct FileStatus
{
    private const int StructureSize = 256;
    private const int LinkCountOffset = 16;
    private const int OwnerOffset = 20;
    private const int GroupOffset = 24;
    private const int ModeOffset = 28;
    private const int InodeOffset = 32;
    private const int SizeOffset = 40;
    private const int BlocksOffset = 48;
    private const int ChangedOffset = 96;
    private const int ModifiedOffset = 112;
    private const int MajorOffset = 128;
    private const int MinorOffset = 132;
    private const int DeviceOffset = 136;
    private const int CurrentDirectory = -100;
    private const int NoFollow = 0x100;
    private const int EmptyPath = 0x1000;
    private const uint WantedFields = 0x7df;

    private const int KindMask = 0xf000;
    private const int Pipe = 0x1000;
    private const int Character = 0x2000;
    private const int Folder = 0x4000;
    private const int Block = 0x6000;
    private const int Regular = 0x8000;
    private const int Link = 0xa000;

    private readonly int _kind;

    private FileStatus(int kind, ulong size)
    {
        _kind = kind;
        Size = size;
    }

    /// <summary>The size in bytes.</summary>
    public ulong Size { get; }

    /// <summary>The user id of its owner.</summary>
    public uint Owner { get; private init; }

    /// <summary>The id of its group.</summary>
    public uint Group { get; private init; }

    /// <summary>Its permissions.</summary>
    public UnixFileMode Mode { get; private init; }

    /// <summary>The number of a character device as sysfs writes it ("10:130"), or null.</summary>
    public string? CharacterDevice { get; private init; }

    /// <summary>The number of a block device in the same form, or null.</summary>
    public string? BlockDevice { get; private init; }

    /// <summary>The number of the device that its file system lies on, in the same form.</summary>
    public string HostDevice => $"{(uint)Identity.Device}:{Identity.Device >> 32}";

    /// <summary>The bytes of the blocks that it has on the disk. A file with holes has fewer than its size.</summary>
    public ulong AllocatedBytes { get; private init; }

    /// <summary>The value that all names of one file have in common.</summary>
    public (ulong Device, ulong Inode) Identity { get; private init; }

    /// <summary>When its content was last written. A program can set this time.</summary>
    public DateTimeOffset Modified { get; private init; }

    /// <summary>When its content or its attributes last changed. Only the kernel sets this time.</summary>
    public DateTimeOffset Changed { get; private init; }

    /// <summary>Whether it is a symbolic link.</summary>
    public bool IsLink => _kind == Link;

    /// <summary>Whether it is a folder.</summary>
    public bool IsFolder => _kind == Folder;

    /// <summary>Whether it is a pipe.</summary>
    public bool IsPipe => _kind == Pipe;

    /// <summary>The number of hard links.</summary>
    public uint LinkCount { get; private init; }

    /// <summary>Whether it is neither a folder nor a pipe, socket or device.</summary>
    public bool IsRegular => _kind == Regular;

    /// <summary>The file type as text for messages.</summary>
    public string KindText => _kind switch
    {
        Pipe => "a named pipe",
        Character => "a character device",
        Folder => "a directory",
        Block => "a block device",
        Regular => "a regular file",
        0xc000 => "a socket",
        _ => "something of another kind",
    };

    /// <summary>Reads the status of a path. Symbolic links are followed.</summary>
    /// <exception cref="IOException">The file is missing or inaccessible. The message says which.</exception>
    public static FileStatus Of(string path) => Find(path) ?? throw LastError();

    /// <summary>Reads the status of a path. Returns null if the file is missing or inaccessible.</summary>
    public static FileStatus? Find(string path) => Read(CurrentDirectory, path, 0);

    /// <summary>Reads the status of a symbolic link itself.</summary>
    /// <exception cref="IOException">The link is missing or inaccessible. The message says which.</exception>
    public static FileStatus OfLink(string path) => FindLink(path) ?? throw LastError();

    /// <summary>Like <see cref="OfLink"/>, but returns null if the path is missing or inaccessible.</summary>
    public static FileStatus? FindLink(string path) => Read(CurrentDirectory, path, NoFollow);

    /// <summary>Reads the status of an open file.</summary>
    /// <exception cref="IOException">The system call failed. The message gives the reason.</exception>
    public static FileStatus Of(SafeFileHandle file) => Read((int)file.DangerousGetHandle(), string.Empty, EmptyPath) ?? throw LastError();

    private static IOException LastError() => new(Marshal.GetLastPInvokeErrorMessage());

    private static FileStatus? Read(int directory, string path, int flags)
    {
        Span<byte> status = stackalloc byte[StructureSize];
        if (GetStatus(directory, path, flags, WantedFields, status) != 0) return null;

        // The fields are in host byte order.
        var mode = MemoryMarshal.Read<ushort>(status[ModeOffset..]);
        var kind = mode & KindMask;
        var major = MemoryMarshal.Read<uint>(status[MajorOffset..]);
        var minor = MemoryMarshal.Read<uint>(status[MinorOffset..]);
        return new FileStatus(kind, MemoryMarshal.Read<ulong>(status[SizeOffset..]))
        {
            Mode = (UnixFileMode)(mode & ~KindMask),
            CharacterDevice = kind == Character ? $"{major}:{minor}" : null,
            BlockDevice = kind == Block ? $"{major}:{minor}" : null,
            AllocatedBytes = MemoryMarshal.Read<ulong>(status[BlocksOffset..]) * 512,
            Owner = MemoryMarshal.Read<uint>(status[OwnerOffset..]),
            Group = MemoryMarshal.Read<uint>(status[GroupOffset..]),
            Identity = (MemoryMarshal.Read<ulong>(status[DeviceOffset..]), MemoryMarshal.Read<ulong>(status[InodeOffset..])),
            LinkCount = MemoryMarshal.Read<uint>(status[LinkCountOffset..]),
            Modified = TimeOf(status[ModifiedOffset..]),
            Changed = TimeOf(status[ChangedOffset..]),
        };
    }

    private static DateTimeOffset TimeOf(ReadOnlySpan<byte> stamp)
    {
        var seconds = Math.Clamp(MemoryMarshal.Read<long>(stamp), int.MinValue, 32L * int.MaxValue);
        var nanoseconds = MemoryMarshal.Read<uint>(stamp[sizeof(long)..]);
        return DateTimeOffset.FromUnixTimeSeconds(seconds).AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);
    }

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetStatus(int directory, string path, int flags, uint wanted, Span<byte> status);
}
