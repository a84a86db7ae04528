using System.Globalization;
using System.Text.Json;

namespace Mainstay.Databases.Storage;

/// <summary>What a host remembers of the data that it has run.</summary>
/// <param name="Note">The time of the <see cref="CopyNote"/>. Its change is a decision about the data, and ends the seal.</param>
/// <param name="Id">Tells this copy from those of other hosts.</param>
/// <param name="Serial">The least number that the data must have.</param>
internal sealed record SealNote(long Note, string Id, long Serial)
{
    /// <inheritdoc cref="KeeperView.StartsSinceRole"/>
    public int? StartsSinceRole { get; init; }

    /// <inheritdoc cref="KeeperView.MayHaveRunOutside"/>
    public bool MayHaveRunOutside { get; init; }

    /// <summary>The file that tells the server's last run as the primary from any later one.</summary>
    public RunMark? Run { get; init; }

    /// <summary>The folders outside the data folder that belong to this database, also after the links to them are gone.</summary>
    public IReadOnlyList<string>? Folders { get; init; }
}

/// <summary>A file, with its inode and the time of its birth.</summary>
internal sealed record RunMark(string File, string Birth);

/// <summary>
/// Reveals that the data was replaced. The data folder and the host each have a number, which grows while the server runs. A backup
/// brings an older number or none, whatever is written to it afterwards.
/// </summary>
internal sealed class DataSeal(LocalDatabase database)
{
    public const string FileName = "mainstay.seal";

    private static readonly TimeSpan s_stopLimit = TimeSpan.FromSeconds(2);

    private readonly Lock _writing = new();

    public IReadOnlyList<string> Folders => ReadAny()?.Folders ?? [];

    /// <summary>Outdates all backups of a server that has just been stopped. A failure or a hanging disk must not fail the stop.</summary>
    public static void RenewAfterStop(LocalDatabase database) => Task.WaitAny(
        [
            OwnThread.Run(() =>
            {
                var seal = new DataSeal(database);
                if (seal.Read() is { } note && seal.Fits(note)) seal.Renew(same => same);
            }),
        ],
        s_stopLimit);

    /// <summary>Returns null if the data has no seal, as after an adoption, a rebuild or an upgrade from 0.4.0.</summary>
    public SealNote? Read() => ReadAny() is { } seal && seal.Note == database.Note.Stamp ? seal : null;

    public bool Fits(SealNote seal) => SerialInData(seal.Id) >= seal.Serial;

    /// <summary>The data gets its number first, so an interruption cannot make it look older.</summary>
    public void Renew(Func<SealNote, SealNote> change)
    {
        var old = Read() ?? new SealNote(database.Note.Stamp, Guid.NewGuid().ToString("N"), Serial: 0) { Folders = Folders };
        var serial = Math.Max(old.Serial, SerialInData(old.Id) ?? 0) + 1;

        // A text of the same length in the same place needs no room, and is never half written.
        const string Script = """printf '%s\n' "$2" 1<>"$1/$3"; sync "$1/$3" "$1" """;
        var text = string.Create(CultureInfo.InvariantCulture, $"{old.Id} {serial:D19}");
        KeeperTool.Run(database.User.Script(Script, database.Server.DataFolder, text, FileName));
        lock (_writing) Write(change(old with { Serial = serial }));
    }

    /// <summary>Changes what the host remembers, if the data has a seal.</summary>
    public void Update(Func<SealNote, SealNote> change)
    {
        lock (_writing)
        {
            if (Read() is { } seal) Write(change(seal));
        }
    }

    /// <summary>Notes folders before a copy puts files there.</summary>
    public void Claim(IEnumerable<string> folders)
    {
        var seal = ReadAny() ?? new SealNote(Note: 0, Id: "", Serial: 0);
        Write(seal with { Folders = [.. (seal.Folders ?? []).Union(folders, StringComparer.Ordinal)] });
    }

    private static string? TextOf(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (IOException error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    private long? SerialInData(string id)
    {
        var path = database.InData(FileName);
        var text = FileStatus.FindLink(path) is { IsRegular: true, Size: < 4096 } ? TextOf(path) : null;
        return text?.Split(' ', '\n') is [var found, var number, ..] && found == id && long.TryParse(number, out var serial)
            ? serial
            : null;
    }

    private SealNote? ReadAny() => KeeperJson.TryRead(TextOf(database.Note.SealPath), LocalJson.Default.SealNote);

    private void Write(SealNote seal) =>
        DurableFile.Write(database.Note.SealPath, JsonSerializer.SerializeToUtf8Bytes(seal, LocalJson.Default.SealNote));
}
