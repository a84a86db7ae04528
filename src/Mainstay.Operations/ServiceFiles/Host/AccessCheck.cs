using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>A user of a service who is missing on a node, or who cannot read one of the service's files there.</summary>
/// <param name="User">The user's name.</param>
/// <param name="Path">The file, or null if the user is missing.</param>
public sealed record DeniedAccess(string User, string? Path)
{
    /// <summary>Whether the path is the folder of a log, to which the user cannot write.</summary>
    public bool IsWrite { get; init; }
}

/// <summary>
/// Finds the files that a service's users cannot read. Many are closed to them on purpose, so only a difference between nodes counts.
/// </summary>
internal static class AccessCheck
{
    public static List<DeniedAccess> Run(FileSnapshot snapshot)
    {
        var directory = new SystemUserDirectory();
        var denied = new List<DeniedAccess>();
        foreach (var name in snapshot.List.Users)
        {
            if (directory.FindUser(name) is not { } user)
            {
                denied.Add(new DeniedAccess(name, Path: null));
                continue;
            }

            var groups = directory.GroupsOf(user).Select(directory.FindGroupName).OfType<string>();
            var closed = ClosedTo(name, [with(StringComparer.Ordinal), .. groups], snapshot);
            denied.AddRange(closed.Select(path => new DeniedAccess(name, path)));
            var writer = new ProcessUser(user.Id, [.. directory.GroupsOf(user)]);
            var logs = snapshot.List.OfHost.Where(path => FileStatus.Find(path) is { IsFolder: true } folder && !writer.MayWrite(folder));
            denied.AddRange(logs.Select(path => new DeniedAccess(name, path) { IsWrite = true }));
        }

        return denied;
    }

    /// <summary>The files that a user cannot read, also because of a folder above them. An ACL is taken to allow it.</summary>
    public static IEnumerable<string> ClosedTo(string user, HashSet<string> groups, FileSnapshot snapshot)
    {
        var folders = snapshot.Entries.Concat(snapshot.Parents).Where(entry => entry.Kind == EntryKind.Folder);
        var closed = folders.Where(folder => !Allows(folder.Rights, UnixFileMode.OtherExecute))
            .Select(folder => folder.Path)
            .ToHashSet(StringComparer.Ordinal);
        return from file in snapshot.Entries
               where file.Kind == EntryKind.File
               where !Allows(file.Rights, UnixFileMode.OtherRead) || ServicePaths.SelfAndParents(file.Path).Any(closed.Contains)
               select file.Path;

        bool Allows(FileRights rights, UnixFileMode ofOthers)
        {
            const int BitsOfClass = 3;
            var shift = groups.Contains(rights.Group) ? BitsOfClass : 0;
            if (rights.Owner == user) shift = 2 * BitsOfClass;
            return rights.Attributes is not null || rights.Mode.HasFlag((UnixFileMode)((int)ofOthers << shift));
        }
    }
}
