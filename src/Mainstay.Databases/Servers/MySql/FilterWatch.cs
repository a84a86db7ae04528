namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Notices that a standby has applied changes under a filter that somebody has set by hand, or has skipped a change that failed.
/// Its position then counts changes which its data lacks, so the note on disk holds the copy until it is rebuilt.
/// </summary>
internal sealed class FilterWatch(Action<Message> hold)
{
    private LogPosition? _whole;
    private bool _hasRunFiltered;

    /// <summary>The position at which the applier has failed, until the keeper itself lets it try again.</summary>
    private LogPosition? _failedAt;

    /// <summary>Removes all filters from a server whose applier is stopped.</summary>
    public static void RemoveFilters(SqlSession session, MySqlDialect dialect)
    {
        if (!dialect.IsMariaDb)
        {
            string[] kinds = ["DO_DB", "IGNORE_DB", "DO_TABLE", "IGNORE_TABLE", "WILD_DO_TABLE", "WILD_IGNORE_TABLE", "REWRITE_DB"];
            session.Run($"CHANGE REPLICATION FILTER {string.Join(", ", kinds.Select(kind => $"REPLICATE_{kind} = ()"))}");
            return;
        }

        var rows = session.Rows("""
            SHOW GLOBAL VARIABLES
            WHERE Variable_name RLIKE '^replicate_.*(db|table)$|^sql_slave_skip_counter$' AND Value NOT IN ('', '0')
            """);
        foreach (var name in rows.Select(row => row["Variable_name"]))
        {
            session.Run($"SET GLOBAL {name} = {(KeptSettings.IsFilter(name) ? "''" : "0")}");
        }
    }

    public void Reset()
    {
        _whole = null;
        _hasRunFiltered = false;
        _failedAt = null;
    }

    /// <summary>The keeper starts the applier, and skips nothing.</summary>
    public void NoteRetry() => _failedAt = null;

    /// <summary>The position must have been read after the status.</summary>
    public void Observe(ReplicaStatus? status, LogPosition applied)
    {
        if (_failedAt?.Contains(applied) == false)
        {
            hold(Message.Of("mysql-change-skipped", "somebody has made it pass a change that it could not apply, so it may lack rows"));
        }

        if (status is { HasApplier: false, ApplierError: > 0 }) _failedAt = applied;
        var isFiltered = status?.Filter is not null;
        var mayHaveSkipped = _hasRunFiltered || (isFiltered && (status!.HasApplier || status.ApplierError > 0));
        _hasRunFiltered = isFiltered && mayHaveSkipped;
        if (!mayHaveSkipped) _whole = applied;
        if (_whole?.Contains(applied) == true) return;
        hold(Message.Of("mysql-applied-filtered", "it has applied changes under a replication filter, so its copy may lack rows"));
    }
}
