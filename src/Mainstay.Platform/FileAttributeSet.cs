using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Platform;

/// <summary>The owner and the extended attributes of an open file. These hold its ACLs, its label and its capabilities.</summary>
public static partial class FileAttributeSet
{
    private const int SizeMax = 64 << 10;
    private const int NoSuchAttribute = 61;
    private const int NotSupported = 95;

    /// <summary>Reads all extended attributes. A file system without them gives none.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    public static SortedDictionary<string, byte[]> Read(SafeFileHandle file)
    {
        var attributes = new SortedDictionary<string, byte[]>(StringComparer.Ordinal);
        if (Checked(ListAttributes(file, names: null, 0), "list the attributes") <= 0) return attributes;
        var buffer = new byte[SizeMax];
        var length = Checked(ListAttributes(file, buffer, SizeMax), "list the attributes");
        foreach (var name in Encoding.UTF8.GetString(buffer, 0, Math.Max(0, length)).Split('\0', StringSplitOptions.RemoveEmptyEntries))
        {
            var size = Checked(GetAttribute(file, name, buffer, SizeMax), $"read the attribute {name}");
            if (size >= 0) attributes[name] = buffer[..size];
        }

        return attributes;
    }

    /// <summary>Sets an extended attribute. Returns false if the file system has no such attributes.</summary>
    /// <exception cref="IOException">It cannot be set for another reason.</exception>
    public static bool TrySet(SafeFileHandle file, string name, byte[] value) =>
        Checked(SetAttribute(file, name, value, (nuint)value.Length, flags: 0), $"set the attribute {name}") == 0;

    /// <summary>Removes an extended attribute, if the file has it.</summary>
    /// <exception cref="IOException">It cannot be removed.</exception>
    public static void Remove(SafeFileHandle file, string name) => Checked(RemoveAttribute(file, name), $"remove the attribute {name}");

    /// <summary>Sets the owner and the group. The kernel then clears the file's capabilities and its set-user-id bit.</summary>
    /// <exception cref="IOException">They cannot be set.</exception>
    public static void SetOwner(SafeFileHandle file, uint user, uint group) => Checked(ChangeOwner(file, user, group), "set the owner");

    private static int Checked(nint result, string action) =>
        result >= 0 || Marshal.GetLastPInvokeError() is NoSuchAttribute or NotSupported
            ? (int)result
            : throw new IOException($"cannot {action}: {Marshal.GetLastPInvokeErrorMessage()}");

    [LibraryImport("libc", EntryPoint = "flistxattr", SetLastError = true)]
    private static partial nint ListAttributes(SafeFileHandle file, [Out] byte[]? names, nuint size);

    [LibraryImport("libc", EntryPoint = "fgetxattr", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint GetAttribute(SafeFileHandle file, string name, [Out] byte[] value, nuint size);

    [LibraryImport("libc", EntryPoint = "fsetxattr", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetAttribute(SafeFileHandle file, string name, [In] byte[] value, nuint size, int flags);

    [LibraryImport("libc", EntryPoint = "fremovexattr", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int RemoveAttribute(SafeFileHandle file, string name);

    [LibraryImport("libc", EntryPoint = "fchown", SetLastError = true)]
    private static partial int ChangeOwner(SafeFileHandle file, uint user, uint group);
}
