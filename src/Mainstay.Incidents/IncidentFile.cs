using System.Buffers.Binary;
using System.Globalization;
using System.Numerics;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Incidents;

/// <summary>
/// The store on disk. Each line has a CRC-32C in hexadecimal, a blank, and an <see cref="IncidentEntry"/> as JSON, so damage costs
/// only the lines that it touches. The version of the format is in the file's name, so no release overwrites a later format.
/// </summary>
public static class IncidentFile
{
    private const int PrefixLength = 9;

    /// <summary>The file in a manager's state directory.</summary>
    public static string PathIn(string stateDirectory) => Path.Combine(stateDirectory, "incidents", "entries.v1");

    /// <summary>Reads the store. Until a manager has written one, the entries come from the flight recording.</summary>
    /// <param name="stateDirectory">The manager's state directory.</param>
    /// <param name="ownIncarnation">A manager whose recording is left out, because it reports its events itself.</param>
    /// <param name="selection">The entries that the book must have; by default all.</param>
    /// <exception cref="IOException">The store cannot be read; so does <see cref="UnauthorizedAccessException"/>.</exception>
    public static IncidentBook Read(string stateDirectory, string? ownIncarnation = null, IncidentSelection? selection = null)
    {
        var path = PathIn(stateDirectory);
        var reading = new IncidentReading(selection ?? IncidentSelection.All);
        using (var file = Open(path)) reading.Read(file);
        var book = reading.Book;
        if (book.Coverage is null) book = RecordingImport.Read(Path.Combine(stateDirectory, "flight"), ownIncarnation);
        if (reading.IsDamaged) book.NoteDamage(path);
        return book;
    }

    /// <summary>The lines of some entries.</summary>
    public static byte[] Encode(IEnumerable<IncidentEntry> entries)
    {
        using var lines = new MemoryStream();
        var prefix = new byte[PrefixLength];
        foreach (var entry in entries)
        {
            var json = ToJson(entry);
            WritePrefix(json, prefix);
            lines.Write(prefix);
            lines.Write(json);
            lines.WriteByte((byte)'\n');
        }

        return lines.ToArray();
    }

    internal static long SizeOf(IncidentEntry entry) => PrefixLength + ToJson(entry).Length + 1;

    private static byte[] ToJson(IncidentEntry entry) => JsonSerializer.SerializeToUtf8Bytes(entry, IncidentJson.Default.IncidentEntry);

    // File.Exists would take a failing disk for a missing store, which the manager would then replace.
    private static Stream Open(string path)
    {
        try
        {
            return new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);
        }
        catch (IOException error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return Stream.Null;
        }
    }

    internal static IncidentEntry? TryDecode(ReadOnlySpan<byte> json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, IncidentJson.Default.IncidentEntry);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>The JSON of a line. It is empty if the checksum does not match.</summary>
    internal static ReadOnlySpan<byte> CheckedJson(ReadOnlySpan<byte> line)
    {
        if (line.Length <= PrefixLength) return [];
        Span<byte> expected = stackalloc byte[PrefixLength];
        WritePrefix(line[PrefixLength..], expected);
        return line.StartsWith(expected) ? line[PrefixLength..] : [];
    }

    private static void WritePrefix(ReadOnlySpan<byte> json, Span<byte> prefix)
    {
        var crc = uint.MaxValue;
        for (; json.Length >= sizeof(ulong); json = json[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(json));
        }

        foreach (var value in json) crc = BitOperations.Crc32C(crc, value);
        _ = (~crc).TryFormat(prefix, out _, "x8", CultureInfo.InvariantCulture);
        prefix[^1] = (byte)' ';
    }
}

/// <summary>Serialises the entries without reflection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(IncidentEntry))]
internal sealed partial class IncidentJson : JsonSerializerContext;
