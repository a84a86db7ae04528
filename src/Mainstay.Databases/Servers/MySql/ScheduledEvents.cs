using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>What a node knows about the events of its database.</summary>
/// <param name="Schedule">The last word of a primary.</param>
/// <param name="IsInherited">Whether that was another node, so that this server has yet to enable the events.</param>
internal sealed record EventNote(EventSchedule Schedule, bool IsInherited);

/// <summary>
/// Lets events run on whichever node is the primary. A standby marks each event that it receives as disabled, whether or not it is so
/// on the primary. The primary therefore reports the disabled ones, and each node remembers that on its disk.
/// </summary>
internal sealed class ScheduledEvents(LocalDatabase database, SqlSession session)
{
    /// <summary>A report must stay small.</summary>
    private const int DisabledMax = 500;
    private const int EnabledAtOnceMax = 50;

    /// <summary>A statement is counted before it takes effect, so the events are read for so long after a count has changed.</summary>
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(10);

    private readonly HashSet<string> _tried = new(StringComparer.Ordinal);
    private EventNote? _note = Read(database.Name);
    private (string Counts, long Time) _change = ("", 0);
    private string? _written;
    private long _lastRead;
    private bool? _wasRunning;

    public EventSchedule? Schedule => _note?.Schedule;

    public bool ShouldRun => _note is null ? database.Server.RunsEvents : _note.Schedule.Runs ?? IsConfigured;

    private bool IsConfigured => ServerOptions.Read(database.Server).FindLast(option => option.Name == "event_scheduler") is { } option
        ? SettingValue.AreEqual(option.Value ?? "ON", "ON")
        : database.Server.RunsEvents;

    public static void Forget(string database) => DurableFile.Delete(PathOf(database));

    public static string KeyOf(string schema, string name) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{schema}\0{name}")), 0, 4);

    /// <summary>Notes the word of the serving primary. A keeper of 0.4.0 has none.</summary>
    public void Follow(EventSchedule? schedule)
    {
        _wasRunning = null;
        _tried.Clear();
        Store(new EventNote(schedule ?? new EventSchedule(Schedule?.Runs, Disabled: null), IsInherited: true));
    }

    /// <summary>Enables the events that a new primary has inherited, and then watches what its administrator does.</summary>
    public void Lead(bool isRunning)
    {
        if (_note is { IsInherited: true, Schedule.Disabled: { } inherited } && !TryEnableAllBut(inherited)) return;
        var runs = Schedule?.Runs;
        if (isRunning != _wasRunning) runs = isRunning == IsConfigured ? null : isRunning;
        var disabled = MayHaveChanged() || _note is not { IsInherited: false } ? ReadDisabled() : _note.Schedule.Disabled;
        _wasRunning = isRunning;
        Store(new EventNote(new EventSchedule(runs, disabled), IsInherited: false));
    }

    private static string PathOf(string database) => $"/var/lib/mainstay/databases/{database}.events";

    private static EventNote? Read(string database) =>
        File.Exists(PathOf(database)) ? KeeperJson.TryRead(File.ReadAllText(PathOf(database)), MySqlJson.Default.EventNote) : null;

    private static string KeyOf(SqlRow row) => KeyOf(row["EVENT_SCHEMA"], row["EVENT_NAME"]);

    private void Store(EventNote note)
    {
        var text = JsonSerializer.Serialize(note, MySqlJson.Default.EventNote);
        _note = note;
        if (text == _written) return;
        DurableFile.Write(PathOf(database.Name), Encoding.UTF8.GetBytes(text));
        _written = text;
    }

    private bool MayHaveChanged()
    {
        var counts = string.Join(' ', session.Rows(@"SHOW GLOBAL STATUS LIKE 'Com\_%\_event'").Select(row => row["Value"]));
        if (counts != _change.Counts) _change = (counts, Stopwatch.GetTimestamp());
        return Stopwatch.GetElapsedTime(_change.Time) < s_settling || Stopwatch.GetElapsedTime(_lastRead) > s_interval;
    }

    private List<string>? ReadDisabled()
    {
        _lastRead = Stopwatch.GetTimestamp();
        var rows = session.Rows(
            $"SELECT EVENT_SCHEMA, EVENT_NAME FROM information_schema.EVENTS WHERE STATUS <> 'ENABLED' LIMIT {DisabledMax + 1}");
        return rows.Count > DisabledMax ? null : [.. rows.Select(KeyOf).Order(StringComparer.Ordinal)];
    }

    /// <summary>An event for one moment in the past stays disabled, because it may have run on the former primary.</summary>
    private bool TryEnableAllBut(IReadOnlyList<string> disabled)
    {
        var due = new List<SqlRow>();
        session.Read(
            """
            SELECT EVENT_SCHEMA, EVENT_NAME, DEFINER, CHARACTER_SET_CLIENT, COLLATION_CONNECTION FROM information_schema.EVENTS
            WHERE STATUS LIKE '%SIDE_DISABLED' AND (EXECUTE_AT IS NULL OR CONVERT_TZ(EXECUTE_AT, TIME_ZONE, '+00:00') > UTC_TIMESTAMP())
            """,
            SqlSession.UsualSeconds,
            row =>
            {
                var key = KeyOf(row);
                if (due.Count < EnabledAtOnceMax && !disabled.Contains(key, StringComparer.Ordinal) && !_tried.Contains(key)) due.Add(row);
            });
        foreach (var row in due) Enable(row);
        return due.Count < EnabledAtOnceMax;
    }

    /// <summary>The statement would give the event the keeper's account and character set.</summary>
    private void Enable(SqlRow row)
    {
        var definer = row["DEFINER"];
        var at = definer.LastIndexOf('@');
        var account = at < 0 || at == definer.Length - 1
            ? MySqlDialect.Quote(definer.TrimEnd('@'))
            : MySqlAccounts.NameOf(definer[..at], definer[(at + 1)..]);
        var name = $"{MySqlDialect.Identifier(row["EVENT_SCHEMA"])}.{MySqlDialect.Identifier(row["EVENT_NAME"])}";
        var statement = $"ALTER DEFINER = {account} EVENT {name} ENABLE";
        try
        {
            if (Ascii.IsValid(statement) || row["CHARACTER_SET_CLIENT"].StartsWith("utf8", StringComparison.Ordinal))
            {
                session.Run($"SET character_set_client = {MySqlDialect.Quote(row["CHARACTER_SET_CLIENT"])}, "
                    + $"collation_connection = {MySqlDialect.Quote(row["COLLATION_CONNECTION"])}");
            }

            session.Run($"{statement}; SET NAMES utf8mb4");
        }
        catch (MySqlConnector.MySqlException error) when (error.Number > 0 && !error.IsTransient)
        {
            new DatabaseJournal(database).Write($"The event {name} stays disabled: {error.Message}");
        }

        _tried.Add(KeyOf(row));
    }
}
