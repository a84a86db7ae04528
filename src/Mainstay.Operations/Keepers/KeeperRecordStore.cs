using Mainstay.Client;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Keepers;

/// <summary>Reads and changes the record of a database or a volume beside its keepers.</summary>
internal abstract class KeeperRecordStore<T>(OperationContext context, string key, Func<string?, T?> read, Func<T, string> write)
    where T : class
{
    private readonly TimeSpan _roundLimit = TimeSpan.FromSeconds(10);

    public DurableRecord Read() => LocalManager.Ask(context, (client, token) => client.GetRecordAsync(key, token));

    /// <summary>Waits out a change of the membership.</summary>
    /// <exception cref="CommandFailure">Absent nodes may have a newer record.</exception>
    public DurableRecord ReadCurrent()
    {
        var record = Read();
        if (record.IsCurrent || context.Waiter.Until(_roundLimit, () => (record = Read()).IsCurrent)) return record;
        throw Unavailable();
    }

    /// <summary>Changes the record, and begins again if a keeper was quicker. Null stands for a missing record.</summary>
    public void Change(Func<T?, T?> change) => CibSource.RetryOvertaken(
        attempt =>
        {
            var stored = ReadCurrent();
            var next = change(read(stored.Value));
            var update = new DurableRecordUpdate(key, stored.Version, next is null ? null : write(next));
            LocalManager.Tell(context, (client, token) => client.SetRecordAsync(update, token));
            return attempt;
        },
        clock: context.Clock);

    /// <summary>The failure for a record that too few nodes can confirm.</summary>
    protected abstract CommandFailure Unavailable();
}
