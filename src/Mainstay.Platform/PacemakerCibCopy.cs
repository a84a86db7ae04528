namespace Mainstay.Platform;

/// <summary>
/// The copy of the configuration at Pacemaker's path, where guides and other tools read it. It has no signature file, because
/// that marks a file of Pacemaker.
/// </summary>
/// <param name="path">The path of the copy.</param>
/// <param name="original">The manager's own <c>cib.xml</c>.</param>
public sealed class PacemakerCibCopy(string path, string original)
{
    /// <summary>Where Pacemaker keeps its configuration.</summary>
    public const string UsualPath = "/var/lib/pacemaker/cib/cib.xml";

    /// <summary>Whether the file equals the original, so that nothing is lost with it.</summary>
    public bool IsCurrent => FileStatus.Find(path) is { IsRegular: true } copy
        && FileStatus.Find(original)?.Size == copy.Size
        && File.ReadAllBytes(path).AsSpan().SequenceEqual(File.ReadAllBytes(original));

    /// <summary>Replaces the copy, and keeps the file that was there before Mainstay. The original must not have changed yet.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Write(byte[] content)
    {
        if (!Directory.Exists(Path.GetDirectoryName(path))) return;
        var kept = path + ".before-mainstay";
        var isSigned = File.Exists(path + ".sig");
        if (isSigned || (!File.Exists(kept) && !IsCurrent)) SetAside(path, kept);
        if (isSigned) SetAside(path + ".sig", kept + ".sig");

        // The folder belongs to hacluster, so root must not follow a link in it.
        DurableFile.Write(path, content, FileWriteOptions.Secret);
    }

    private static void SetAside(string file, string kept)
    {
        if (FileStatus.Find(file) is not { IsRegular: true }) return;
        DurableFile.Write(kept, File.ReadAllBytes(file), FileWriteOptions.Secret);
        DurableFile.Delete(file);
    }
}
