using System.Text;
using Mainstay.Manager.Storage;

namespace Mainstay.Hosts;

/// <summary>The configuration on a host's disk, for programs that cannot ask the manager.</summary>
public static class StoredCib
{
    /// <summary>
    /// Returns the newest configuration as XML, or null if there is none. The manager's indented copy, <c>cib.xml</c>, follows
    /// a change only after a moment. Until then, and after a crash in that moment, the newest sound revision stands in for it.
    /// </summary>
    /// <exception cref="HostException">A file exists, but cannot be read.</exception>
    public static byte[]? Read(HostPaths paths)
    {
        var copy = HostFile.Read(Path.Combine(paths.CibDir, "cib.xml"));
        if (NewestRevision(paths.CibDir) is not { } revision) return copy;

        // The root element has the version and the time of the change.
        var rootTag = revision.AsSpan(0, revision.AsSpan().IndexOf((byte)'>') + 1);
        return copy is not null && copy.AsSpan().StartsWith(rootTag) ? copy : revision;
    }

    private static byte[]? NewestRevision(string folder)
    {
        if (!Directory.Exists(folder)) return null;
        var files = HostFile.Guarded("read", folder, () => Directory.GetFiles(folder, "revision-*.cib"));
        foreach (var path in files.OrderDescending(StringComparer.Ordinal))
        {
            if (RevisionFile.TryRead(HostFile.Read(path), out _) is { } revision) return Encoding.UTF8.GetBytes(revision.Xml);
        }

        return null;
    }
}
