using System.Globalization;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Folders;

/// <summary>Finds the processes that would still use a folder after its service has stopped.</summary>
internal static class FolderOutsiders
{
    /// <summary>Names them. Returns null if there are none.</summary>
    public static Message? Find(FindOutsiders request)
    {
        var outsiders = MountUsers.OfFolder(request.Folder).FindAll(pid => !IsCopier(pid) && !BelongsTo(pid, request.Units));
        return outsiders.Count == 0 ? null : MountUsers.Describe(outsiders);
    }

    // The copy of a command that was killed goes on.
    private static bool IsCopier(int pid) => Inode.TargetOf($"/proc/{pid}/exe") == Environment.ProcessPath;

    // PAM moves the worker of a server into a session of its own.
    private static bool BelongsTo(int pid, IReadOnlyList<string> units)
    {
        for (var seen = new HashSet<int>(); pid > 1 && seen.Add(pid); pid = ParentOf(pid))
        {
            if (MountUsers.Read($"/proc/{pid}/cgroup").Split('/', '\n').Intersect(units, StringComparer.Ordinal).Any()) return true;
        }

        return false;
    }

    private static int ParentOf(int pid)
    {
        const string Key = "PPid:";
        var line = Array.Find(MountUsers.Read($"/proc/{pid}/status").Split('\n'), line => line.StartsWith(Key, StringComparison.Ordinal));
        return line is null ? 0 : int.Parse(line.AsSpan(Key.Length), CultureInfo.InvariantCulture);
    }
}
