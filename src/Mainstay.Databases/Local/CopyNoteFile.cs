using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Databases.Local;

/// <summary>What is in the data folder.</summary>
internal enum CopyStage
{
    Complete,
    Diverged,

    /// <summary>The folder has other data, or a part of the old data, which is to be moved aside.</summary>
    Outgoing,

    /// <summary>The folder has the remains of a rewind or a copy. Only these may be deleted without a decision.</summary>
    HalfBuilt,
}

/// <summary>What a host remembers about its copy. It lies outside the data folder, because a rewind replaces everything there.</summary>
internal sealed record CopyNote(int Format, ServerInstallation Server, CopyStage Stage)
{
    public const int CurrentFormat = 1;

    /// <summary>Whether the server may still run outside the cluster. The first start of the resource takes it over.</summary>
    public bool AwaitsAdoption { get; init; }

    /// <summary>The folder to which a part of the old data has been moved.</summary>
    public string? Aside { get; init; }

    /// <summary>Why the copy counts as diverged, if its position does not show that.</summary>
    public Message? Cause { get; init; }
}

/// <summary>Stores the <see cref="CopyNote"/> of a database.</summary>
internal sealed class CopyNoteFile(string database, string folder = CopyNoteFile.UsualFolder)
{
    private const string UsualFolder = "/var/lib/mainstay/databases";

    private readonly string _path = Path.Join(folder, $"{database}.json");

    /// <summary>The file of the <see cref="SealNote"/>.</summary>
    public string SealPath => Path.ChangeExtension(_path, "seal");

    /// <summary>A number that changes whenever any release writes the note.</summary>
    public long Stamp => File.GetLastWriteTimeUtc(_path).Ticks;

    /// <summary>Returns null if the host was not prepared.</summary>
    public CopyNote? Read()
    {
        try
        {
            return KeeperJson.TryRead(File.ReadAllText(_path), LocalJson.Default.CopyNote) is { Format: CopyNote.CurrentFormat } note
                ? note
                : throw new KeeperException(Message.Of(
                    "database-note-unreadable",
                    $"{_path:path} is damaged or comes from a later release: remove it, and rebuild this node"));
        }
        catch (IOException error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    public void Write(CopyNote note)
    {
        DurableFile.CreateDirectory(folder);
        DurableFile.Write(_path, JsonSerializer.SerializeToUtf8Bytes(note, LocalJson.Default.CopyNote));
    }

    public void Write(ServerInstallation server, CopyStage stage) => Write(new CopyNote(CopyNote.CurrentFormat, server, stage));

    public void Delete()
    {
        if (File.Exists(SealPath)) DurableFile.Delete(SealPath);
        DurableFile.Delete(_path);
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(CopyNote))]
[JsonSerializable(typeof(SealNote))]
[JsonSerializable(typeof(ServerInstallation))]
[JsonSerializable(typeof(FailedPromotions))]
[JsonSerializable(typeof(DatabasePolicy))]
[JsonSerializable(typeof(KeeperAnswer))]
internal sealed partial class LocalJson : JsonSerializerContext;
