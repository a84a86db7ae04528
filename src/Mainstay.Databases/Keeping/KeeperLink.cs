namespace Mainstay.Databases.Keeping;

/// <summary>The record, the reports and the scores of one database, as the manager has them.</summary>
internal sealed class KeeperLink(string database, string? socketPath = null) : ManagerLink<DatabaseRecord, KeeperPeer>(
    database, DatabaseNames.Record(database), DatabaseNames.ReportAttribute(database), socketPath)
{
    private readonly string _readersName = DatabaseNames.ReadersAttribute(database);

    /// <summary>Returns whether the cluster has the report.</summary>
    public bool Publish(KeeperReport report, int? readersScore) =>
        Publish(report.Score?.ToString() ?? Never, DatabaseJson.Write(report), (_readersName, readersScore?.ToString() ?? Never));

    /// <summary>Tells the cluster that this node has no server. A manager that is down has dropped the attributes anyway.</summary>
    public void Withdraw() => Publish(score: null, DatabaseJson.Write(new KeeperReport(KeeperPhase.Stopped)), (_readersName, null));

    /// <summary>Replaces the record that the last refresh has read.</summary>
    public void Write(DatabaseRecord record) => WriteRecord(DatabaseJson.Write(record));

    /// <summary>Begins that write, and does not wait for the manager.</summary>
    public Task WriteAsync(DatabaseRecord record) => WriteRecordAsync(DatabaseJson.Write(record));

    protected override DatabaseRecord? ReadRecord(string? text) => DatabaseJson.ReadRecord(text);

    protected override KeeperPeer ReadPeer(string node, string? report, bool isDown) =>
        new(node, KeeperJson.TryRead(report, DatabaseJson.Default.KeeperReport), isDown);
}
