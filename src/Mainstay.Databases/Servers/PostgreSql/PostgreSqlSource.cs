namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>What a standby reads of the primary's log.</summary>
/// <param name="History">The history of its timeline.</param>
/// <param name="Flushed">The end of its log.</param>
/// <param name="Oldest">The beginning of the log that it still has.</param>
/// <param name="SegmentBytes">The size of a file of the log.</param>
/// <param name="HasCheckpoint">Whether it has written a checkpoint since its promotion.</param>
internal sealed record PostgreSqlSource(TimelineHistory History, ulong Flushed, ulong Oldest, ulong SegmentBytes, bool HasCheckpoint)
{
    public static PostgreSqlSource Read(SqlSession session)
    {
        var row = session.Row("""
            SELECT pg_current_wal_flush_lsn()::text AS flushed, pg_walfile_name(pg_current_wal_flush_lsn()) AS segment,
                (SELECT system_identifier FROM pg_control_system())::text AS system,
                (SELECT timeline_id FROM pg_control_checkpoint()) AS checkpointed,
                (SELECT bytes_per_wal_segment FROM pg_control_init()) AS bytes,
                (SELECT file FROM pg_ls_dir('pg_wal', true, false) AS file WHERE file ~ '^[0-9A-F]{24}$'
                    ORDER BY substr(file, 9) COLLATE "C" LIMIT 1) AS oldest
            """);
        var timeline = TimelineHistory.TimelineOfSegment(row["segment"]);
        var file = TimelineHistory.FileName(timeline);
        var text = session.Row($"SELECT encode(pg_read_binary_file('{file}', 0, 16000000, true), 'escape') AS history")["history"];
        return new PostgreSqlSource(
            new TimelineHistory(row["system"], timeline, text),
            TimelineHistory.ParseLocation(row["flushed"]),
            TimelineHistory.StartOfSegment(row["oldest"], row.Number("bytes")),
            row.Number("bytes"),
            HasCheckpoint: row.Number("checkpointed") == timeline);
    }

    /// <summary>Whether a file of pg_wal from its history is recent enough to be there.</summary>
    public bool Holds(string file) => !TimelineHistory.IsSegment(file) || TimelineHistory.StartOfSegment(file, SegmentBytes) >= Oldest;

    public CopyRelation RelationOf(LogPosition own)
    {
        if (!History.At(Flushed).Contains(own)) return CopyRelation.HasSurplus;
        return own.Count < Oldest ? CopyRelation.LogGone : CopyRelation.Contained;
    }
}
