using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Volumes.Storage;

/// <summary>The system calls for storage that .NET lacks.</summary>
internal static partial class StorageCalls
{
    /// <summary>The extended attribute with the identity of the volume that a file was made for.</summary>
    private const string IdAttribute = "trusted.mainstay.volume";

    private const int ReadWrite = 2;
    private const int Exclusive = 0x80;
    private const int CloseOnExec = 0x80000;
    private const int Busy = 16;
    private const int PathMax = 4096;

    /// <summary>The path without symbolic links. Its missing end stays as it is.</summary>
    public static string Resolve(string path)
    {
        var buffer = new byte[PathMax];
        if (RealPath(path, buffer) != 0) return Encoding.UTF8.GetString(buffer, 0, Array.IndexOf(buffer, (byte)0));
        return Path.GetDirectoryName(path) is { Length: > 0 } parent ? Path.Join(Resolve(parent), Path.GetFileName(path)) : path;
    }

    /// <summary>Opens a block device. Returns null if it is mounted in any namespace, or has another exclusive user.</summary>
    public static SafeFileHandle? OpenExclusively(string device, bool writes)
    {
        var descriptor = Open(device, Exclusive | CloseOnExec | (writes ? ReadWrite : 0));
        if (descriptor >= 0) return new SafeFileHandle(descriptor, ownsHandle: true);
        return Marshal.GetLastPInvokeError() == Busy ? null : throw Failure(device, Marshal.GetLastPInvokeError());
    }

    /// <summary>Gives a file all its blocks, so that no later write can lack room.</summary>
    public static void Allocate(SafeFileHandle file, string path, long bytes)
    {
        var error = AllocateBlocks(file, 0, bytes);
        if (error != 0) throw Failure(path, error);
    }

    public static string? ReadId(string file)
    {
        var buffer = new byte[64];
        var length = GetAttribute(file, IdAttribute, buffer, buffer.Length);
        return length > 0 ? Encoding.ASCII.GetString(buffer, 0, (int)length) : null;
    }

    public static void WriteId(string path, string id)
    {
        var value = Encoding.ASCII.GetBytes(id);
        if (SetAttribute(path, IdAttribute, value, value.Length, 0) != 0) throw Failure(path, Marshal.GetLastPInvokeError());
    }

    private static IOException Failure(string path, int error) => new($"{path}: {Marshal.GetPInvokeErrorMessage(error)}");

    [LibraryImport("libc", EntryPoint = "realpath", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint RealPath(string path, Span<byte> resolved);

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "posix_fallocate")]
    private static partial int AllocateBlocks(SafeFileHandle file, long offset, long length);

    [LibraryImport("libc", EntryPoint = "lgetxattr", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint GetAttribute(string path, string name, Span<byte> value, nint size);

    [LibraryImport("libc", EntryPoint = "lsetxattr", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetAttribute(string path, string name, ReadOnlySpan<byte> value, nint size, int flags);
}
