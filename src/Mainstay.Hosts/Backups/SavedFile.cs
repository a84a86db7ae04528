namespace Mainstay.Hosts.Backups;

/// <summary>A file or a folder of a host.</summary>
/// <param name="Path">Its absolute path.</param>
/// <param name="Mode">Its permission bits.</param>
/// <param name="User">The name of its owner.</param>
/// <param name="Group">The name of its group.</param>
/// <param name="Modified">Seconds since 1970. Of two values of a secret, the cluster takes the later one.</param>
/// <param name="IsFolder">Whether it is a folder.</param>
/// <param name="Content">Empty for a folder.</param>
public sealed record SavedFile(
    string Path, UnixFileMode Mode, string User, string Group, long Modified, bool IsFolder, byte[] Content);
