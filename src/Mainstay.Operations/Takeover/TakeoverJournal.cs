namespace Mainstay.Operations.Takeover;

/// <summary>Keeps the record of a takeover on all nodes, so that any of them can go on with it.</summary>
internal sealed class TakeoverJournal(ITakeoverHosts hosts)
{
    /// <summary>The newest copy; null if the cluster has never had a takeover.</summary>
    public TakeoverRecord? Latest { get; private set; } =
        hosts.Nodes.Select(hosts.ReadRecord).OfType<TakeoverRecord>().MaxBy(record => record.Sequence);

    public TakeoverRecord Current => Latest ?? throw new InvalidOperationException("No takeover has begun.");

    public void Write(TakeoverRecord record)
    {
        var next = record with { Sequence = (Latest?.Sequence ?? 0) + 1 };
        foreach (var node in hosts.Nodes)
        {
            hosts.WriteRecord(node, next);
            Latest = next;
        }
    }
}
