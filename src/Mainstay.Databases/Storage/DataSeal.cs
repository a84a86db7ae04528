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
/// brings an older number or none, whatever is written to it afterwards. A snapshot of the host turns both back, so the record has the
/// primary's number too.
/// </summary>
internal sealed class DataSeal(LocalDatabase database)
{
    public const string FileName = "mainstay.seal";

    /// <summary>Each start and stop also adds one. A host that was turned back must not catch up with the record that way.</summary>
    private const long StepOfPrimary = 1000;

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

    public bool Fits(SealNote seal) => ReadInData() is var (id, serial) && id == seal.Id && serial >= seal.Serial;

    /// <summary>Whether the data has at least some number, under this seal or an earlier one.</summary>
    public bool Reaches(long serial) => ReadInData()?.Serial >= serial;

    /// <summary>Lets only data with at least some number fit from now on.</summary>
    public void Demand(long serial)
    {
        lock (_writing)
        {
            var seal = Read() ?? new SealNote(database.Note.Stamp, ReadInData()?.Id ?? "", Serial: 0) { Folders = Folders };
            if (seal.Serial < serial) Write(seal with { Serial = serial });
        }
    }

    /// <summary>The data gets its number first, so an interruption cannot make it look older.</summary>
    /// <returns>The new number. It exceeds those of earlier seals too, because the record may still have one of them.</returns>
    public long Renew(Func<SealNote, SealNote> change, bool isServing = false)
    {
        var old = Read() ?? new SealNote(database.Note.Stamp, Guid.NewGuid().ToString("N"), Serial: 0) { Folders = Folders };
        var serial = Math.Max(ReadAny()?.Serial ?? 0, ReadInData()?.Serial ?? 0) + (isServing ? StepOfPrimary : 1);

        // A text of the same length in the same place needs no room, and is never half written.
        const string Script = """printf '%s\n' "$2" 1<>"$1/$3"; sync "$1/$3" "$1" """;
        var text = string.Create(CultureInfo.InvariantCulture, $"{old.Id} {serial:D19}");
        KeeperTool.Run(database.User.Script(Script, database.Server.DataFolder, text, FileName));
        lock (_writing) Write(change(old with { Serial = serial }));
        return serial;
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

    private (string Id, long Serial)? ReadInData()
    {
        var path = database.InData(FileName);
        var text = FileStatus.FindLink(path) is { IsRegular: true, Size: < 4096 } ? TextOf(path) : null;
        return text?.Split(' ', '\n') is [var id, var number, ..] && long.TryParse(number, out var serial) ? (id, serial) : null;
    }

    private SealNote? ReadAny() => KeeperJson.TryRead(TextOf(database.Note.SealPath), LocalJson.Default.SealNote);

    private void Write(SealNote seal) =>
        DurableFile.Write(database.Note.SealPath, JsonSerializer.SerializeToUtf8Bytes(seal, LocalJson.Default.SealNote));
}
