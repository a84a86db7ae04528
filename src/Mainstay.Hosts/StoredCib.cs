using System.Text;

namespace Mainstay.Hosts;

/// <summary>The configuration on a host's disk, for programs that cannot ask the manager.</summary>
public static class StoredCib
{
    /// <summary>
    /// Returns the newest configuration as XML, or null if there is none. The manager's indented copy, <c>cib.xml</c>, follows
    /// a change only after a moment. Until then, and after a crash in that moment, the newest revision stands in for it.
    /// </summary>
    /// <exception cref="HostException">A file exists, but cannot be read.</exception>
    public static byte[]? Read(HostPaths paths)
    {
        var copy = HostFile.Read(Path.Combine(paths.CibDir, "cib.xml"));
        var revision = NewestRevision(paths.CibDir);
        return revision is null || IsCopyOf(revision, copy) ? copy : revision;
    }

    /// <summary>The root element has the version and the time of the change. A comment before it leaves the question open.</summary>
    private static bool IsCopyOf(ReadOnlySpan<byte> revision, ReadOnlySpan<byte> copy) =>
        revision.StartsWith("<cib "u8) && copy.StartsWith(revision[..(revision.IndexOf((byte)'>') + 1)]);

    /// <summary>Returns null if that revision is damaged, because an earlier one could be older than the copy.</summary>
    private static byte[]? NewestRevision(string folder)
    {
        if (!Directory.Exists(folder)) return null;
        var files = HostFile.Guarded("read", folder, () => Directory.GetFiles(folder, "revision-*.cib"));
        if (files.Max(StringComparer.Ordinal) is not { } newest) return null;
        return RevisionFile.TryRead(HostFile.Read(newest), out _) is { } revision ? Encoding.UTF8.GetBytes(revision.Xml) : null;
    }
}
