using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>
/// Keeps the archive whole when the primary moves. PostgreSQL takes all log that a standby has received for archived. So each standby
/// notes how far the primary's archiver has come, and archives the rest once it is promoted.
/// </summary>
internal sealed partial class ArchiveHandover(LocalDatabase database)
{
    /// <summary>The file in the data folder with the location from which the inherited log may be missing in the archive.</summary>
    public const string Note = "mainstay-unarchived";

    private const int FailuresOfDuplicate = 3;

    private static readonly TimeSpan s_retryPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_holeMemory = TimeSpan.FromHours(24);

    private readonly DataNote _note = new(database, Note);
    private readonly ArchiveQueue _queue = new(database);

    /// <summary>The inherited files that need nothing more, and the failures of the others. Only the running job changes them.</summary>
    private readonly HashSet<string> _settled = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _failures = new(StringComparer.Ordinal);
    private Task _job = Task.CompletedTask;
    private string _archivedAtLastTry = "";
    private (string File, long Time)? _stuck;
    private long? _holeSeen;

    /// <summary>These tools accept a file that their archive already has. Some of them work only for files in the server's queue.</summary>
    [GeneratedRegex("pgbackrest|wal-g|barman|pg_probackup")]
    private static partial Regex TolerantTool { get; }

    /// <summary>The location from which a primary has not archived its log. A replica may ask this.</summary>
    public static ulong FirstUnarchived(SqlSession primary, PostgreSqlSource source)
    {
        var row = primary.Row($$"""
            SELECT encode(pg_read_binary_file('{{Note}}', 0, 20, true), 'escape') AS inherited,
                (SELECT file FROM pg_ls_dir('pg_wal/archive_status', true, false) AS file WHERE file ~ '^[0-9A-F]{24}[.]ready$'
                    ORDER BY substr(file, 9) COLLATE "C" LIMIT 1) AS waiting
            """);
        var first = source.Flushed - (source.Flushed % source.SegmentBytes);
        if (row["waiting"].Length > 0) first = Math.Min(first, TimelineHistory.StartOfSegment(row["waiting"][..24], source.SegmentBytes));
        return row["inherited"].Length > 0 ? Math.Min(first, row.Number("inherited")) : first;
    }

    /// <summary>The complete files of earlier timelines from a location on, of those that a primary has.</summary>
    public static List<string> Inherited(IEnumerable<string> files, PostgreSqlSource own, ulong from) =>
    [
        .. files.Where(file => file.Length >= 16 && file[..8].All(char.IsAsciiHexDigit)).Where(file =>
        {
            var timeline = TimelineHistory.TimelineOfSegment(file);
            var end = timeline < own.History.Timeline ? own.History.EndOf(timeline) : 0;
            if (file[8..] == ".history") return end > 0 && own.History.StartOf(timeline) >= from;
            return TimelineHistory.IsSegment(file) && TimelineHistory.StartOfSegment(file, own.SegmentBytes) is var start
                && start >= from && start + own.SegmentBytes <= end;
        }).Order(StringComparer.Ordinal),
    ];

    /// <summary>A former primary is about to lose its log. It tries to archive what the new primary no longer has.</summary>
    public static void Rescue(LocalDatabase database, SqlSession session, PostgreSqlSource primary)
    {
        var queue = new ArchiveQueue(database);
        foreach (var file in Inherited(queue.Waiting(), primary, from: 0).Where(file => !primary.Holds(file)))
        {
            if (!ArchiveQueue.TryArchive(session, file)) return;
            queue.Remove(file);
        }
    }

    public IEnumerable<Message> OnPrimary(SqlSession session, bool mayRepair)
    {
        var archiver = session.Row("""
            SELECT archived_count, last_failed_wal, last_archived_time::text AS archived, current_setting('archive_command') AS command,
                current_setting('archive_library', true) AS library, pg_size_bytes(current_setting('wal_keep_size')) AS kept,
                last_failed_time > coalesce(last_archived_time, '-infinity') AS fails,
                greatest(last_archived_time, pg_postmaster_start_time(), (SELECT min(modification) FROM pg_ls_archive_statusdir()
                    WHERE name LIKE '%.ready')) < now() - interval '5 minutes' AS rests
            FROM pg_stat_archiver
            """);
        var waiting = _queue.Waiting();
        var own = PostgreSqlSource.Read(session);
        var fails = waiting.Count > 0 && (archiver.IsOn("fails") || archiver.IsOn("rests"));
        _stuck = null;
        if (mayRepair && _job.IsCompleted && ReadNote() is { } from) Inherit(from, own, archiver, fails);
        if (fails) yield return PostgreSqlConcerns.ArchiverFails(archiver.IsOn("fails") ? archiver["last_failed_wal"] : waiting[0]);
        else if ((ulong)waiting.Count * own.SegmentBytes > archiver.Number("kept")) yield return PostgreSqlConcerns.ArchiverBehind;
        if (_holeSeen is { } time && Stopwatch.GetElapsedTime(time) < s_holeMemory) yield return PostgreSqlConcerns.ArchiveHole;
    }

    /// <summary>Notes the primary's progress, and archives what is left from this node's own time as a primary.</summary>
    public void OnStandby(PostgreSqlSource primary, ulong firstUnarchived, bool archivesAlways)
    {
        if (!_job.IsCompleted) return;
        _settled.Clear();
        _failures.Clear();
        _archivedAtLastTry = "";
        if (ReadNote() != firstUnarchived) _note.WriteLines($"{firstUnarchived}");
        var left = archivesAlways ? [] : _queue.Waiting();
        if (left.Count == 0) _stuck = null;
        if (left.Count == 0 || (_stuck is { } stuck && Stopwatch.GetElapsedTime(stuck.Time) < s_retryPause)) return;
        Begin(session =>
        {
            // A file that stayed in the queue would be archived twice after the next promotion, which some commands refuse for good.
            var owed = Inherited(left, primary, firstUnarchived).ToHashSet(StringComparer.Ordinal);
            foreach (var file in left)
            {
                var isTakenOver = owed.Contains(file) && primary.Holds(file);
                if (!isTakenOver && !ArchiveQueue.TryArchive(session, file) && !primary.Holds(file))
                {
                    _stuck = (file, Stopwatch.GetTimestamp());
                    return;
                }

                _queue.Remove(file);
            }
        });
    }

    /// <summary>The trouble of a standby with the log that only it has.</summary>
    public Message? Leftover() => _job.IsCompleted && _stuck is var (file, _) ? PostgreSqlConcerns.ArchiveLeftover(file) : null;

    /// <summary>A note from before the archive was switched off would later look like a hole.</summary>
    public void Forget()
    {
        _note.Delete();
    }

    private ulong? ReadNote() => ulong.TryParse(_note.Read(), out var location) ? location : null;

    private void Inherit(ulong from, PostgreSqlSource own, SqlRow archiver, bool fails)
    {
        if (from < own.Oldest && _failures.Count + _settled.Count == 0) _holeSeen = Stopwatch.GetTimestamp();
        var present = Directory.EnumerateFiles(database.InData("pg_wal")).Select(file => Path.GetFileName(file));
        var owed = Inherited(present, own, from).FindAll(file => !_settled.Contains(file));

        // Only the server's queue keeps a file from being recycled.
        var isAtRisk = fails && own.Flushed - from > archiver.Number("kept") / 2;
        if (owed.Count == 0 || isAtRisk || archiver["library"].Length > 0 || TolerantTool.IsMatch(archiver["command"]))
        {
            _queue.Add(owed);
            _note.Delete();
            return;
        }

        // The former primary may have archived a file after the note, and many commands refuse a second copy. That would stop the
        // archiver for good, so the keeper tries those files. One that fails between successes of the archiver must be such a copy.
        if (fails || archiver["archived"].Length == 0 || archiver["archived"] == _archivedAtLastTry) return;
        Begin(session =>
        {
            foreach (var file in owed)
            {
                var failures = ArchiveQueue.TryArchive(session, file) ? 0 : _failures.GetValueOrDefault(file) + 1;
                if (failures is 0 or FailuresOfDuplicate) _settled.Add(file);
                _failures[file] = failures;
                if (failures == FailuresOfDuplicate) Log($"The archive works but refuses {file}, so the former primary has archived it");
            }

            _archivedAtLastTry = session.Row("SELECT last_archived_time::text AS archived FROM pg_stat_archiver")["archived"];
        });
    }

    /// <summary>A command can take longer than a survey may.</summary>
    private void Begin(Action<SqlSession> work) => _job = OwnThread.Run(() =>
    {
        try
        {
            using var session = PostgreSqlSessions.Local(database);
            work(session);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            Log($"The log of an earlier primary is not archived yet: {error.Message}");
        }
    });

    private void Log(string line) => new DatabaseJournal(database).Write(line);
}
