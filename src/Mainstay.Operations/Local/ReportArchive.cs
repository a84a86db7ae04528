using System.Formats.Tar;
using System.IO.Compression;
using ICSharpCode.SharpZipLib;
using ICSharpCode.SharpZipLib.BZip2;

namespace Mainstay.Operations.Local;

/// <summary>The archive of <c>mainstay report</c>: a tar file with a folder for each node (docs/operations/flight-recorder.md).</summary>
public static class ReportArchive
{
    /// <summary>A node's steps in words, in place of the recording that they were read from.</summary>
    public const string Steps = "steps.jsonl";

    /// <summary>The folder of a node's configurations, named <c>NUMBER-TIME.xml</c>.</summary>
    public const string Revisions = "revisions";

    private const long UnpackedSizeMax = 8L << 30;

    /// <summary>Packs files; by bzip2 where that is asked for, which is ten times slower than gzip.</summary>
    public static byte[] Pack(IEnumerable<KeyValuePair<string, byte[]>> files, bool isBzip2) =>
        ConfigurationBackup.Pack(files, isBzip2 ? null : archive => new GZipStream(archive, CompressionLevel.Fastest));

    /// <summary>The regular files of an archive of either kind; names that lead out of it are refused.</summary>
    /// <exception cref="CommandFailure">It is no such archive.</exception>
    public static List<KeyValuePair<string, byte[]>> Unpack(byte[] archive, string source)
    {
        var files = new List<KeyValuePair<string, byte[]>>();
        ReadFiles(archive, source, entry => files.Add(new(entry.Name, ConfigurationBackup.ContentOf(entry))));
        return files;
    }

    /// <summary>Unpacks a file into a folder of its own, without holding the unpacked data in memory.</summary>
    public static ScratchFolder Extract(string file)
    {
        var archive = InputFile.Read(file);
        var folder = new ScratchFolder();
        try
        {
            ReadFiles(archive, file, entry => Save(entry, folder));
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    private static void Save(TarEntry entry, ScratchFolder folder)
    {
        using var target = File.OpenWrite(folder.Write(entry.Name, []));
        entry.DataStream?.CopyTo(target);
        if (target.Length < entry.Length) throw new EndOfStreamException();
    }

    // The tar reader calls an oversized name an invalid operation. Any other IOException comes from the disk.
    private static bool IsDamage(Exception error) =>
        error is InvalidDataException or EndOfStreamException or SharpZipBaseException or FormatException
            or InvalidOperationException or NotSupportedException or OverflowException;

    private static void ReadFiles(byte[] archive, string source, Action<TarEntry> take)
    {
        try
        {
            var packed = new MemoryStream(archive);
            using var tar = new TarReader(
                archive is [(byte)'B', (byte)'Z', ..] ? new BZip2InputStream(packed) : new GZipStream(packed, CompressionMode.Decompress));
            for (long size = 0; tar.GetNextEntry() is { } entry;)
            {
                if (entry.EntryType is not (TarEntryType.RegularFile or TarEntryType.V7RegularFile)) continue;
                if (entry.Name is ['/', ..] || entry.Name.Split('/').Contains(".."))
                {
                    throw new InvalidDataException($"it has the name '{entry.Name}'");
                }

                if ((size += ConfigurationBackup.SizeOf(entry)) > UnpackedSizeMax || entry.Length > Array.MaxLength)
                {
                    throw new InvalidDataException($"it holds more than {UnpackedSizeMax >> 30} GiB, or a file of more than 2");
                }

                take(entry);
            }
        }
        catch (Exception error) when (IsDamage(error))
        {
            throw CommandFailure.Of(
                "report-archive-damaged",
                $"{source:file} is not an archive made by 'mainstay report', or it is damaged: {error.Message:reason}",
                exitCode: NativeExit.Data);
        }
    }
}
