using System.Runtime.InteropServices;

namespace Mainstay.Platform;

/// <summary>
/// Looks up users and groups with getpwuid_r(3) and related calls, like other programs on the host. This includes the
/// users of a directory service.
/// </summary>
public sealed unsafe partial class SystemUserDirectory : IUserDirectory
{
    private const int ErrorInterrupted = 4;
    private const int ErrorRange = 34;
    private const int BufferSizeMin = 4 * 1024;
    private const int BufferSizeMax = 64 * 1024 * 1024;
    private const int GroupsMin = 64;
    private const int GroupsMax = 1 << 20;

    // Besides an empty result, the C library can report "not found" as ENOENT, ESRCH, EBADF or EPERM.
    private static readonly int[] s_absent = [2, 3, 9, 1];

    private delegate int Lookup(Entry* entry, byte* buffer, nuint size, out Entry* found);

    private delegate T Reading<T>(in Entry entry);

    /// <inheritdoc/>
    public DirectoryUser? FindUser(uint id) => Find(
        $"user {id}", (Entry* entry, byte* buffer, nuint size, out Entry* found) => GetUser(id, entry, buffer, size, out found), ReadUser);

    /// <inheritdoc/>
    public DirectoryUser? FindUser(string name) => Find(
        $"user '{name}'",
        (Entry* entry, byte* buffer, nuint size, out Entry* found) => GetUser(name, entry, buffer, size, out found),
        ReadUser);

    /// <inheritdoc/>
    public string? FindGroupName(uint id) => Find(
        $"group {id}",
        (Entry* entry, byte* buffer, nuint size, out Entry* found) => GetGroup(id, entry, buffer, size, out found),
        ReadName);

    /// <summary>Finds a group by name. Returns null if there is none.</summary>
    public static DirectoryGroup? FindGroup(string name) => Find(
        $"group '{name}'",
        (Entry* entry, byte* buffer, nuint size, out Entry* found) => GetGroup(name, entry, buffer, size, out found),
        ReadGroup);

    /// <inheritdoc/>
    public IReadOnlyList<uint> GroupsOf(DirectoryUser user)
    {
        for (var room = GroupsMin; room <= GroupsMax; room *= 4)
        {
            var groups = new uint[room];
            var count = room;
            fixed (uint* first = groups)
            {
                if (GetGroups(user.Name, user.Group, first, &count) >= 0) return groups[..count];
            }
        }

        throw new IOException($"the groups of user '{user.Name}' cannot be looked up");
    }

    private static T? Find<T>(string what, Lookup lookup, Reading<T> read)
        where T : class
    {
        // A group with many members has a large entry.
        for (var size = BufferSizeMin; size <= BufferSizeMax; size *= 4)
        {
            var buffer = new byte[size];
            fixed (byte* bytes = buffer)
            {
                Entry entry;
                int error;
                Entry* found;
                do
                {
                    error = lookup(&entry, bytes, (nuint)size, out found);
                }
                while (error == ErrorInterrupted);

                if (error == 0) return found is null ? null : read(entry);
                if (s_absent.Contains(error)) return null;
                if (error != ErrorRange) throw new IOException($"{what} cannot be looked up: {Marshal.GetPInvokeErrorMessage(error)}");
            }
        }

        throw new IOException($"the entry of {what} is too large");
    }

    private static DirectoryUser ReadUser(in Entry entry) => new(entry.Number, ReadName(entry), entry.Group);

    private static DirectoryGroup ReadGroup(in Entry entry) => new(entry.Number, ReadName(entry));

    private static string ReadName(in Entry entry) => Marshal.PtrToStringUTF8((nint)entry.Name) ?? "";

    [LibraryImport("libc", EntryPoint = "getpwuid_r")]
    private static partial int GetUser(uint id, Entry* entry, byte* buffer, nuint size, out Entry* found);

    [LibraryImport("libc", EntryPoint = "getpwnam_r", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetUser(string name, Entry* entry, byte* buffer, nuint size, out Entry* found);

    [LibraryImport("libc", EntryPoint = "getgrgid_r")]
    private static partial int GetGroup(uint id, Entry* entry, byte* buffer, nuint size, out Entry* found);

    [LibraryImport("libc", EntryPoint = "getgrnam_r", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetGroup(string name, Entry* entry, byte* buffer, nuint size, out Entry* found);

    [LibraryImport("libc", EntryPoint = "getgrouplist", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetGroups(string user, uint group, uint* groups, int* count);

    /// <summary>
    /// The layout of <c>struct passwd</c>. It also serves for <c>struct group</c>, which is shorter and begins the same
    /// way.
    /// </summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Entry
    {
        public byte* Name;
        public byte* Password;
        public uint Number;
        public uint Group;
        public byte* Comment;
        public byte* Home;
        public byte* Shell;
    }
}
