using System.Security.Cryptography;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>The contents of files, each under its SHA-256 digest. Only root can enter the folder.</summary>
/// <remarks>A content is on disk for sure only after <see cref="Secure"/>, so each use checks its digest.</remarks>
internal sealed class BlobStore(string folder)
{
    public const UnixFileMode PrivateFolder = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    // The manager keeps the cluster's configuration on the same disk.
    private const long SpareBytes = 64 << 20;

    public bool Has(FileEntry file) => FileStatus.Find(PathOf(file.Content))?.Size == (ulong)file.Size;

    public bool IsIntact(FileEntry file)
    {
        if (!Has(file)) return false;
        using var content = Open(file.Content);
        return Convert.ToHexStringLower(SHA256.HashData(content)) == file.Content;
    }

    public FileStream Open(string digest) => File.OpenRead(PathOf(digest));

    /// <summary>Stores the present content of a file of this host.</summary>
    /// <exception cref="HostException">The file is no longer as the entry describes it.</exception>
    public void Keep(FileEntry file)
    {
        if (IsIntact(file)) return;
        using (var place = new LinkFreePath(file.Path))
        using (var source = new FileStream(place.Open(), FileAccess.Read))
        using (var copy = Create(file))
        {
            if (source.CanSeek && source.Length == file.Size) source.CopyTo(copy);
        }

        if (IsIntact(file)) return;
        throw new HostException(Message.Of("files-changed-meanwhile", $"{file.Path:path} has changed meanwhile: run the command again"));
    }

    /// <summary>Begins to store a content that arrives from elsewhere.</summary>
    public FileStream Create(FileEntry file)
    {
        DurableFile.CreateDirectory(folder, PrivateFolder);
        if (FileSystemStatus.Find(folder)?.FreeBytes < file.Size + SpareBytes)
        {
            throw new HostException(Message.Of("files-store-full", $"the disk of {folder:path} is nearly full: make room there"));
        }

        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, UnixCreateMode = HostFile.Private };
        return new FileStream(PathOf(file.Content), options);
    }

    /// <summary>Puts contents on disk, so that they are there after a power cut.</summary>
    public void Secure(IReadOnlyList<FileEntry> files)
    {
        foreach (var file in files)
        {
            using var content = Open(file.Content);
            DurableFile.Flush(content);
        }

        if (files.Count > 0) DurableFile.FlushDirectory(folder);
    }

    public void RemoveAllBut(HashSet<string> digests)
    {
        if (!Directory.Exists(folder)) return;
        foreach (var file in Directory.GetFiles(folder).Where(file => !digests.Contains(Path.GetFileName(file)))) File.Delete(file);
    }

    private string PathOf(string digest) => digest.Length == 2 * SHA256.HashSizeInBytes && digest.All(char.IsAsciiHexDigitLower)
        ? Path.Combine(folder, digest)
        : throw new IOException("a digest is malformed");
}
