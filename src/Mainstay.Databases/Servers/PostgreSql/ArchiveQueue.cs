using System.Text.RegularExpressions;
using Npgsql;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>The files of pg_wal that wait for the archive, and the means to archive one without the server's archiver.</summary>
internal sealed partial class ArchiveQueue(LocalDatabase database)
{
    private const int CommandSeconds = 120;

    [GeneratedRegex("%[pf%]")]
    private static partial Regex Placeholder { get; }

    /// <summary>The waiting files in the order of their names.</summary>
    public List<string> Waiting() =>
    [
        .. Directory.EnumerateFiles(database.InData("pg_wal/archive_status"), "*.ready")
            .Select(file => Path.GetFileNameWithoutExtension(file))
            .Where(name => name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '.'))
            .Order(StringComparer.Ordinal),
    ];

    public void Add(IEnumerable<string> files) => Mark("""for file; do : >"$file.ready"; rm -f "$file.done"; done""", files);

    public void Remove(string file) => Mark("""[ ! -e "$1.ready" ] || mv "$1.ready" "$1.done" """, [file]);

    /// <summary>Lets the server run its archive_command for a file, so that it has the same environment as for the archiver.</summary>
    public static bool TryArchive(SqlSession session, string file)
    {
        var pattern = session.Row("SHOW archive_command")["archive_command"];
        if (pattern is "" or "(disabled)") return false;
        var command = Placeholder.Replace(pattern, match => match.Value switch { "%p" => $"pg_wal/{file}", "%f" => file, _ => "%" });
        try
        {
            session.Run($"COPY (SELECT WHERE false) TO PROGRAM $mainstay${command} $mainstay$", CommandSeconds);
            return true;
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.ExternalRoutineException)
        {
            return false;
        }
    }

    private void Mark(string script, IEnumerable<string> files)
    {
        const int NamesAtOnce = 1000;
        foreach (var names in files.Chunk(NamesAtOnce))
        {
            KeeperTool.Run(database.User.Script(
                $"""umask 077; cd "$1"; shift; {script}; sync .""", [database.InData("pg_wal/archive_status"), .. names]));
        }
    }
}
