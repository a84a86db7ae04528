using Mainstay.Client;
using Mainstay.Databases.Core;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Databases;

/// <summary>Reads and changes the record of a database beside its keepers.</summary>
internal sealed class DatabaseRecordStore(OperationContext context, string database)
{
    private static readonly TimeSpan s_roundLimit = TimeSpan.FromSeconds(10);

    public DurableRecord Read() =>
        LocalManager.Ask(context, (client, token) => client.GetRecordAsync(DatabaseNames.Record(database), token));

    /// <summary>Waits out a change of the membership.</summary>
    /// <exception cref="CommandFailure">Absent nodes may have a newer record.</exception>
    public DurableRecord ReadCurrent()
    {
        var record = Read();
        if (record.IsCurrent || context.Waiter.Until(s_roundLimit, () => (record = Read()).IsCurrent)) return record;
        throw CommandFailure.Of(
            "database-record-unavailable",
            "too few nodes can store the database's record: start all nodes, and upgrade those of an earlier release");
    }

    /// <summary>Changes the record, and begins again if a keeper was quicker. Null stands for a missing record.</summary>
    public void Change(Func<DatabaseRecord?, DatabaseRecord?> change) => CibSource.RetryOvertaken(
        attempt =>
        {
            var stored = ReadCurrent();
            var next = change(DatabaseJson.ReadRecord(stored.Value));
            var update = new DurableRecordUpdate(
                DatabaseNames.Record(database), stored.Version, next is null ? null : DatabaseJson.Write(next));
            LocalManager.Tell(context, (client, token) => client.SetRecordAsync(update, token));
            return attempt;
        },
        clock: context.Clock);
}
