using System.Globalization;
using System.Numerics;
using System.Text;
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
    /// <exception cref="IOException">The store cannot be read; so does <see cref="UnauthorizedAccessException"/>.</exception>
    public static IncidentBook Read(string stateDirectory, string? ownIncarnation = null)
    {
        var path = PathIn(stateDirectory);
        var book = new IncidentBook();
        var isDamaged = false;

        // A last line without its end is being written, or was cut by a crash.
        ReadOnlySpan<byte> rest = ReadBytes(path);
        while (rest.IndexOf((byte)'\n') is >= 0 and var length)
        {
            if (TryDecode(rest[..length]) is { } entry) book.Put(entry);
            else isDamaged = true;
            rest = rest[(length + 1)..];
        }

        if (book.Coverage is null) book = RecordingImport.Read(Path.Combine(stateDirectory, "flight"), ownIncarnation);
        if (isDamaged) book.NoteDamage(path);
        return book;
    }

    /// <summary>The lines of some entries.</summary>
    public static byte[] Encode(IEnumerable<IncidentEntry> entries)
    {
        using var lines = new MemoryStream();
        foreach (var entry in entries)
        {
            var json = ToJson(entry);
            lines.Write(PrefixOf(json));
            lines.Write(json);
            lines.WriteByte((byte)'\n');
        }

        return lines.ToArray();
    }

    internal static long SizeOf(IncidentEntry entry) => PrefixLength + ToJson(entry).Length + 1;

    private static byte[] ToJson(IncidentEntry entry) => JsonSerializer.SerializeToUtf8Bytes(entry, IncidentJson.Default.IncidentEntry);

    // File.Exists would take a failing disk for a missing store, which the manager would then replace.
    private static byte[] ReadBytes(string path)
    {
        try
        {
            return File.ReadAllBytes(path);
        }
        catch (IOException error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return [];
        }
    }

    private static IncidentEntry? TryDecode(ReadOnlySpan<byte> line)
    {
        if (line.Length <= PrefixLength || !line.StartsWith(PrefixOf(line[PrefixLength..]))) return null;
        try
        {
            return JsonSerializer.Deserialize(line[PrefixLength..], IncidentJson.Default.IncidentEntry);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static byte[] PrefixOf(ReadOnlySpan<byte> json)
    {
        var crc = uint.MaxValue;
        foreach (var value in json) crc = BitOperations.Crc32C(crc, value);
        return Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{~crc:x8} "));
    }
}

/// <summary>Serialises the entries without reflection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(IncidentEntry))]
internal sealed partial class IncidentJson : JsonSerializerContext;
