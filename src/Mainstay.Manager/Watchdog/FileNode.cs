using System.Runtime.InteropServices;

namespace Mainstay.Manager.Watchdog;

/// <summary>The type of a file and its device number, which the framework does not report.</summary>
/// <param name="IsPipe">The file is a named pipe.</param>
/// <param name="CharacterDevice">The number of a character device as sysfs writes it ("10:130"), or null.</param>
internal sealed partial record FileNode(bool IsPipe, string? CharacterDevice)
{
    private const int CurrentDirectory = -100;
    private const uint WantsType = 1;

    // The layout of struct statx is the same on all architectures.
    private const int StatusSize = 256;
    private const int ModeOffset = 28;
    private const int MajorOffset = 128;
    private const int MinorOffset = 132;
    private const int TypeMask = 0xF000;
    private const int PipeType = 0x1000;
    private const int CharacterType = 0x2000;

    /// <summary>Follows symbolic links and opens nothing. The result is null if the file does not exist.</summary>
    public static FileNode? Read(string path)
    {
        Span<byte> status = stackalloc byte[StatusSize];
        if (Statx(CurrentDirectory, path, 0, WantsType, status) != 0) return null;
        var type = BitConverter.ToUInt16(status[ModeOffset..]) & TypeMask;
        var major = BitConverter.ToUInt32(status[MajorOffset..]);
        var minor = BitConverter.ToUInt32(status[MinorOffset..]);
        return new FileNode(type == PipeType, type == CharacterType ? $"{major}:{minor}" : null);
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Statx(int directory, string path, int flags, uint mask, Span<byte> status);
}
