using System.Runtime.InteropServices;

namespace Mainstay.Volumes.Folders;

/// <summary>The kinds of files that need their own treatment. The values are those in a mode.</summary>
internal enum InodeKind
{
    Folder = 0x4000,
    Regular = 0x8000,
    Link = 0xA000,
}

/// <summary>The result of statx(2), whose layout is the same on all architectures.</summary>
[StructLayout(LayoutKind.Explicit, Size = 256)]
internal readonly struct InodeStatus
{
    [FieldOffset(8)] public readonly ulong Attributes;
    [FieldOffset(16)] public readonly uint Links;
    [FieldOffset(20)] public readonly uint User;
    [FieldOffset(24)] public readonly uint Group;
    [FieldOffset(28)] public readonly ushort Mode;
    [FieldOffset(32)] public readonly ulong Number;
    [FieldOffset(40)] public readonly long Size;
    [FieldOffset(48)] public readonly long Sectors;
    [FieldOffset(64)] public readonly long AccessSeconds;
    [FieldOffset(72)] public readonly uint AccessNanoseconds;
    [FieldOffset(96)] public readonly long ChangeSeconds;
    [FieldOffset(104)] public readonly uint ChangeNanoseconds;
    [FieldOffset(112)] public readonly long WriteSeconds;
    [FieldOffset(120)] public readonly uint WriteNanoseconds;
    [FieldOffset(128)] public readonly uint NodeMajor;
    [FieldOffset(132)] public readonly uint NodeMinor;
    [FieldOffset(136)] public readonly ulong FileSystem;

    public InodeKind Kind => (InodeKind)(Mode & 0xF000);

    public uint Permissions => Mode & 0xFFFu;

    /// <summary>The time of the last change of any kind, in nanoseconds. No program can set it.</summary>
    public long Changed => (ChangeSeconds * 1_000_000_000) + ChangeNanoseconds;

    public (ulong FileSystem, ulong Number) Identity => (FileSystem, Number);

    /// <summary>The device that a device file stands for, as mknod(2) takes it.</summary>
    public uint Node => (NodeMinor & 0xFF) | (NodeMajor << 8) | ((NodeMinor & ~0xFFu) << 12);

    /// <summary>The bytes of a regular file without its holes. A file system that compresses makes that too low.</summary>
    public long DataBytes => Kind == InodeKind.Regular ? Math.Min(Size, Sectors * 512) : 0;

    /// <summary>Whether something is mounted here. Kernels before 5.8 do not tell.</summary>
    public bool IsMountRoot => (Attributes & 0x2000) != 0;

    /// <summary>A time in the unit of <see cref="Changed"/>.</summary>
    public static long TimeOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
}
