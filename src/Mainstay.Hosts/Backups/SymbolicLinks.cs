namespace Mainstay.Hosts.Backups;

/// <summary>Keeps the owner of a folder from redirecting what a backup reads or a restore writes as root.</summary>
internal static class SymbolicLinks
{
    /// <summary>Fails if one of the paths leads through a link that another user owns.</summary>
    public static void RequireTrusted(IEnumerable<string> paths)
    {
        var links = paths.SelectMany(WithParents)
            .Distinct(StringComparer.Ordinal)
            .Where(path => new FileInfo(path).LinkTarget is not null)
            .ToList();
        if (links.Count == 0) return;
        var ownId = new SystemUserDirectory().FindUser(Environment.UserName)?.Id;
        var foreign = links.Find(link => FileStatus.OfLink(link).Owner is not 0 and var owner && owner != ownId);
        if (foreign is null) return;
        throw new HostException(Message.Of(
            "host-image-foreign-link",
            $"the symbolic link {foreign:file} does not belong to root: remove it, or run 'chown -h root' on it"));
    }

    private static IEnumerable<string> WithParents(string path)
    {
        for (var part = Path.GetFullPath(path); part is not null; part = Path.GetDirectoryName(part)) yield return part;
    }
}
