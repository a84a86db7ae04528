using System.Diagnostics;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Takes back the transaction ids that FLUSH, ANALYZE and OPTIMIZE get on a standby. They change no row, but would make the copy look
/// diverged, and would stop MariaDB's applier. Only a new binary log can forget an id.
/// </summary>
internal sealed class HarmlessStatements(LocalDatabase database, MySqlDialect dialect, SqlSession session)
{
    private const int SlowSeconds = 10;
    private const ulong OutOfOrder = 1950;
    private const ulong FirstOffset = 4;

    private static readonly TimeSpan s_markInterval = TimeSpan.FromSeconds(5);

    /// <summary>A place in the binary log, and the server's own transactions before it.</summary>
    private (string File, ulong Offset, LogPosition Own, long Time)? _mark;
    private (ulong Id, string Uuid)? _identity;
    private bool _hasTakenBack;

    /// <summary>Whether an applier may have stopped because of a harmless statement. Further ones move the position too.</summary>
    public static bool MayExplain(ReplicaStatus? status) => status?.ApplierError == OutOfOrder;

    /// <summary>Whether an applier has stopped only because of an id that is gone now.</summary>
    public bool Explains(ReplicaStatus status) => _hasTakenBack && status.ApplierError == OutOfOrder;

    /// <summary>The server has been a primary or has a new log, so its next position counts as it is.</summary>
    public void Reset()
    {
        _mark = null;
        _identity = null;
        _hasTakenBack = false;
    }

    /// <summary>Whether the server has new transactions of its own, all of them harmless. Any other stays in the position.</summary>
    public bool AreDue(ReplicaStatus? status, LogPosition applied)
    {
        var own = OwnPart(applied);
        _hasTakenBack &= status is { HasApplier: false };
        if (_mark is { } mark && !mark.Own.Contains(own))
        {
            // A former primary gets its own transactions back from its source.
            var isLocal = status is null || !status.Retrieved.Union(mark.Own).Contains(own);
            if (isLocal && database.Note.Read() is { Stage: CopyStage.Complete } && AreHarmless(applied)) return true;
            Reset();
        }

        if (_mark is null || Stopwatch.GetElapsedTime(_mark.Value.Time) > s_markInterval) Mark(own);
        return false;
    }

    public void TakeBack(ReplicaStatus? status)
    {
        try
        {
            // The receiver goes on, so the standby still acknowledges.
            if (status is not null) session.Run("STOP REPLICA SQL_THREAD", SlowSeconds);

            // Nothing may commit between the last look and the reset. MySQL refuses that lock here, but has super_read_only.
            session.Run(dialect.IsMariaDb ? "FLUSH LOCAL TABLES WITH READ LOCK" : "SET GLOBAL super_read_only = 1", SlowSeconds);
            var applied = dialect.Applied(session, isPrimary: false);
            if (!AreHarmless(applied)) return;
            var own = _mark!.Value.Own;
            RestartLog(own.Union(new LogPosition(applied.Ranges.Where(range => !IsOwn(range)))));
            _mark = (session.Rows("SHOW BINARY LOGS")[0]["Log_name"], FirstOffset, own, Stopwatch.GetTimestamp());
            _hasTakenBack = true;
            new DatabaseJournal(database).Write("The binary log begins anew, because FLUSH, ANALYZE or OPTIMIZE has taken a GTID here");
        }
        finally
        {
            session.Run("UNLOCK TABLES");
            if (status is { HasApplier: true } or { ApplierError: OutOfOrder }) Resume();
        }
    }

    private void Mark(LogPosition own)
    {
        if (dialect.LogStatus(session) is not [var end]) return;
        var isUnchanged = own.Contains(OwnPart(dialect.Applied(session, isPrimary: false)));
        if (isUnchanged) _mark = (end["File"], end.Number("Position"), own, Stopwatch.GetTimestamp());
    }

    private LogPosition OwnPart(LogPosition position) => new(position.Ranges.Where(IsOwn));

    private bool IsOwn(LogRange range)
    {
        if (_identity is null)
        {
            var row = session.Row($"SELECT @@global.server_id AS id, {(dialect.IsMariaDb ? "''" : "@@server_uuid")} AS uuid");
            _identity = (row.Number("id"), row["uuid"]);
        }

        var (id, uuid) = _identity.Value;
        return dialect.IsMariaDb ? range.Origin.EndsWith($"-{id}", StringComparison.Ordinal) : range.Origin == uuid;
    }

    private bool AreHarmless(LogPosition applied)
    {
        var mark = _mark!.Value;
        var events = new OwnEvents(_identity!.Value.Id);
        var files = session.Rows("SHOW BINARY LOGS").Select(row => row["Log_name"]).SkipWhile(file => file != mark.File);
        foreach (var file in files)
        {
            var statement = $"SHOW BINLOG EVENTS IN {MySqlDialect.Quote(file)}{(file == mark.File ? $" FROM {mark.Offset}" : "")}";
            session.Read(statement, SlowSeconds, row => events.Take(row.Number("Server_id"), row["Event_type"], row["Info"]));
        }

        return events.AreHarmless && mark.Own.Union(events.Ids).Contains(OwnPart(applied));
    }

    /// <summary>A crash in the middle would leave a server without its position, so the note holds the copy meanwhile.</summary>
    private void RestartLog(LogPosition position)
    {
        var note = database.Note.Read()!;
        if (database.Server.LogMegabytes is null) BinaryLogRestart.Save(database, session, "previous-log");
        database.Note.Write(note with { Stage = CopyStage.Diverged, Cause = BinaryLogRestart.Interrupted });
        try
        {
            BinaryLogRestart.Run(session, dialect, position);
        }
        finally
        {
            if (dialect.Applied(session, isPrimary: false).Contains(position)) database.Note.Write(note);
        }
    }

    /// <summary>Without a receiver, MariaDB would drop its relay log. The keeper then starts the applier in its own way.</summary>
    private void Resume()
    {
        if (!dialect.IsMariaDb || dialect.StatusOf(session) is { HasReceiver: true }) session.Run("START REPLICA SQL_THREAD", SlowSeconds);
    }
}
