using Mainstay.Databases.Core;
using Mainstay.Operations.Keepers;

namespace Mainstay.Operations.Databases;

/// <summary>The record of a database.</summary>
internal sealed class DatabaseRecordStore(OperationContext context, string database)
    : KeeperRecordStore<DatabaseRecord>(context, DatabaseNames.Record(database), DatabaseJson.ReadRecord, DatabaseJson.Write)
{
    protected override CommandFailure Unavailable() => CommandFailure.Of(
        "database-record-unavailable",
        "too few nodes can store the database's record: start all nodes, and upgrade those of an earlier release");
}
