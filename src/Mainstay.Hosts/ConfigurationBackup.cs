using System.Formats.Tar;
using System.Text;
using ICSharpCode.SharpZipLib.BZip2;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts;

/// <summary>The archive of <c>config backup</c>: a tar file in bzip2 that pcs reads too (spec/pcsd-protocol.md section 3.3).</summary>
public static class ConfigurationBackup
{
    private const int UnpackedSizeMax = 256 << 20;
    private const int HeaderSize = 512;
    private const int FirstBufferSize = 1 << 20;
    private const int ShownFormatLength = 100;
    private const string Identities = "uidgid.d";

    /// <summary>Packs the configuration of a host.</summary>
    public static byte[] Create(HostPaths paths)
    {
        var files = new Dictionary<string, byte[]>(StringComparer.Ordinal) { ["version.txt"] = "1"u8.ToArray() };
        var identities = Directory.Exists(paths.BesideConf(Identities)) ? Directory.GetFiles(paths.BesideConf(Identities)) : [];
        foreach (var (name, path, _) in Places(paths, identities))
        {
            var newest = name == "cib.xml" ? StoredCib.Read(paths) : null;
            if ((newest ?? HostFile.Read(path)) is { } content) files[name] = content;
        }

        return Pack(Complete(files, "this host"));
    }

    /// <summary>Puts an archive's files in place of a stopped host's; those that it had are kept in its state directory.</summary>
    public static void Restore(LocalHost host, byte[] archive)
    {
        var files = Unpack(archive);
        if (host.Ring.IsRunning || host.Manager.IsRunning)
        {
            throw new HostException(Message.Of("restore-while-running", "the cluster is running here: stop it first"));
        }

        if (host.HasCib) host.SetAside();
        foreach (var (name, path, mode) in Places(host.Paths, files.Keys.Where(name => Path.GetDirectoryName(name) == Identities)))
        {
            if (files.TryGetValue(name, out var content)) HostFile.Write(path, content, mode);
        }
    }

    /// <summary>Packs any files; by bzip2, unless another compression is given.</summary>
    public static byte[] Pack(IEnumerable<KeyValuePair<string, byte[]>> files, Func<Stream, Stream>? compress = null)
    {
        using var archive = new MemoryStream();
        using (var tar = new TarWriter(compress?.Invoke(archive) ?? new BZip2OutputStream(archive)))
        {
            foreach (var (name, content) in files)
            {
                tar.WriteEntry(
                    new GnuTarEntry(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(content), Mode = HostFile.Private });
            }
        }

        return archive.ToArray();
    }

    /// <summary>The files of a backup, by name.</summary>
    public static IReadOnlyDictionary<string, byte[]> Unpack(byte[] archive)
    {
        var files = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        try
        {
            using var tar = new TarReader(new BZip2InputStream(new MemoryStream(archive)));
            for (long size = 0; tar.GetNextEntry() is { } entry;)
            {
                if ((size += SizeOf(entry)) > UnpackedSizeMax)
                {
                    throw new HostException(Message.Of(
                        "backup-too-large", $"the archive holds more than {UnpackedSizeMax >> 20:limit} MiB"));
                }

                if (entry.DataStream is not null) files[entry.Name] = ContentOf(entry);
            }
        }
        catch (Exception error) when (error is not HostException)
        {
            throw new HostException(Message.Of(
                "backup-damaged",
                $"this is not an archive made by 'config backup' (tar in bzip2), or it is damaged: {error.Message:reason}"));
        }

        var version = Encoding.UTF8.GetString(Complete(files, "the archive")["version.txt"]).Trim();
        if (version == "1") return files;
        var shown = version[..Math.Min(version.Length, ShownFormatLength)];
        throw new HostException(Message.Of(
            "backup-format-unknown", $"the backup has format '{shown:format}'; this version reads format 1"));
    }

    /// <summary>What an entry adds to the unpacked size of its archive. A long name lies outside the header.</summary>
    public static long SizeOf(TarEntry entry) => entry.Length + Math.Max(HeaderSize, entry.Name.Length);

    /// <summary>Reads an entry. The buffer grows with the data, because a header can claim any length.</summary>
    /// <exception cref="EndOfStreamException">The archive ends before the entry does.</exception>
    public static byte[] ContentOf(TarEntry entry)
    {
        var content = new byte[Math.Min(entry.Length, FirstBufferSize)];
        entry.DataStream?.ReadExactly(content);
        while (content.Length < entry.Length)
        {
            var filled = content.Length;
            Array.Resize(ref content, (int)Math.Min(entry.Length, 2L * filled));
            entry.DataStream?.ReadExactly(content.AsSpan(filled));
        }

        return content;
    }

    private static Dictionary<string, byte[]> Complete(Dictionary<string, byte[]> files, string source) =>
        Array.Find(["version.txt", "corosync.conf", "cib.xml"], name => !files.ContainsKey(name)) is { } missing
            ? throw new HostException(Message.Of(
                "backup-incomplete", $"{source:source} has no {missing:file}, which a backup needs"))
            : files;

    // Only these are ever written, whatever names an archive has. The manager takes restored.xml while it has no revision.
    private static IEnumerable<(string Name, string Path, UnixFileMode Mode)> Places(HostPaths paths, IEnumerable<string> identities) =>
    [
        ("cib.xml", Path.Combine(paths.CibDir, "restored.xml"), HostFile.Private),
        ("corosync_authkey", paths.RingKey, HostFile.Secret),
        ("pacemaker_authkey", paths.RemoteKey, HostFile.Secret),
        ("pcs_settings.conf", paths.OfAgent(HostPermissions.FileName), HostFile.Open),
        .. identities.Select(file => $"{Identities}/{Path.GetFileName(file)}")
        .Select(name => (name, paths.BesideConf(name), HostFile.Open)),
        ("corosync.conf", paths.CorosyncConf, HostFile.Open),
    ];
}
